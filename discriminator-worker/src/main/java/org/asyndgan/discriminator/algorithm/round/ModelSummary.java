package org.asyndgan.discriminator.algorithm.round;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.asyndgan.base.PatientMinimum;
import org.asyndgan.unet.ModelFiles;
import org.asyndgan.unet.dice.Estimate;
import org.asyndgan.unet.dice.PatientBootstrap;

/** The text that tells a site's staff how its U-Nets have scored, and which one to use. */
record ModelSummary(FinalScores scores) {

    private static final List<Model> MODELS = List.of(
            new Model(ModelFiles.FINAL, "the final model"),
            new Model(ModelFiles.NETWORK, "the U-Net from synthetic images only"),
            new Model(ModelFiles.OWN, "the U-Net from this site's own images"));

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("The final model of run " + scores.run() + " is in " + scores.folder() + ". The centre says that "
                + (scores.isFineTuned()
                        ? "sites have fine-tuned it (FedAvg from a synthetic start)."
                        : "no site has fine-tuned it, so it has seen only synthetic images."));
        List<Model> scored = scored();
        String obstacle = scores.hasImages()
                ? "the site has no test patient with foreground."
                : "approved files are missing or have changed. `asyndgan evaluate` scores it on the files as they are now.";
        lines.addAll(scored.isEmpty() ? List.of("It has NO SCORE here, because " + obstacle) : scoreLines(scored));
        lines.add("To segment new scans with the final model: " + command(MODELS.get(0)));
        lines.addAll(warnings());
        return lines;
    }

    private List<Model> scored() {
        return MODELS.stream()
                .filter(model -> scores.byFile().containsKey(model.file()))
                .toList();
    }

    /** One line for each U-Net that is better than the final model. */
    List<String> warnings() {
        List<String> lines = new ArrayList<>();
        for (Model other : scored()) {
            Estimate gain = dice(MODELS.get(0)).minus(dice(other)).estimate();
            if (gain.showsLoss()) {
                lines.add("The final model is WORSE on the site's test patients than " + other.label()
                        + ". The difference in Dice is " + gain.text(3)
                        + (gain.hasInterval() ? "" : ", which may be chance with so few patients")
                        + ". Adapt the final model with `asyndgan evaluate`, or use the other U-Net: "
                        + command(other));
            }
        }
        return lines;
    }

    private List<String> scoreLines(List<Model> scored) {
        int patients = scores.byFile().get(ModelFiles.FINAL).size();
        List<String> lines = new ArrayList<>();
        lines.add("Dice on this site's " + patients + (patients == 1 ? " test patient" : " test patients")
                + (PatientMinimum.isMetBy(patients) ? ":" : ", too few for a reliable comparison:"));
        scored.forEach(model -> lines.add(
                String.format(Locale.ROOT, "  %.3f  %s", dice(model).estimate().value(), model.label())));
        if (scores.borrowedPatients() > 0) {
            lines.add("The own U-Net lacks " + scores.borrowedPatients()
                    + " of the training patients, who were needed to score the data set.");
        }
        return lines;
    }

    private String command(Model model) {
        Path weights = scores.folder().resolve(model.file());
        return "asyndgan segment --predict DIR --weights '" + weights + "' --out masks";
    }

    private PatientBootstrap dice(Model model) {
        return PatientBootstrap.ofDice(scores.byFile().get(model.file()));
    }

    private record Model(String file, String label) {}
}
