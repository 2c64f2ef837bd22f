package org.asyndgan.discriminator.algorithm.round;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.asyndgan.base.PatientMinimum;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.unet.ModelFiles;
import org.asyndgan.unet.dice.SegmentationScore;

/**
 * The text that tells a site's staff how its U-Nets have scored, and which one to use.
 *
 * @param scores on the site's test patients, by the name of the U-Net's file in the folder
 */
record ModelSummary(
        RunSettings run, RoundData data, Path folder, boolean isFineTuned, Map<String, SegmentationScore> scores) {

    /** Another U-Net is recommended if its Dice exceeds the final model's by this much. */
    private static final double CLEAR_GAIN = 0.02;

    private static final List<Model> MODELS = List.of(
            new Model(ModelFiles.FINAL, "the final model"),
            new Model(ModelFiles.NETWORK, "the U-Net from synthetic images only"),
            new Model(ModelFiles.OWN, "the U-Net from this site's own images"));

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("The final model of run " + run.name() + " is in " + folder + ". The centre says that "
                + (isFineTuned
                        ? "sites have fine-tuned it (FedAvg from a synthetic start)."
                        : "no site has fine-tuned it, so it has seen only synthetic images."));
        List<Model> scored = MODELS.stream()
                .filter(model -> scores.containsKey(model.file()))
                .toList();
        String obstacle = data.equals(RoundData.NONE)
                ? "approved files are missing or have changed. `asyndgan evaluate` scores it on the files as they are now."
                : "the site has no test patient with foreground.";
        lines.addAll(scored.isEmpty() ? List.of("It has NO SCORE here, because " + obstacle) : scoreLines(scored));
        Model recommended = MODELS.get(0);
        for (Model model : scored) {
            recommended = dice(model) > dice(recommended) + CLEAR_GAIN ? model : recommended;
        }
        lines.add("To segment new scans with the final model: " + command(MODELS.get(0)));
        if (!recommended.equals(MODELS.get(0))) {
            lines.add("On these patients, " + recommended.label() + " is BETTER: " + command(recommended));
        }
        return lines;
    }

    private List<String> scoreLines(List<Model> scored) {
        int patients = scores.get(ModelFiles.FINAL).patients();
        List<String> lines = new ArrayList<>();
        lines.add("Dice on this site's " + patients + (patients == 1 ? " test patient" : " test patients")
                + (PatientMinimum.isMetBy(patients) ? ":" : ", too few for a reliable comparison:"));
        scored.forEach(model -> lines.add(String.format(Locale.ROOT, "  %.3f  %s", dice(model), model.label())));
        if (!data.borrowed().isEmpty()) {
            lines.add("The own U-Net lacks " + data.borrowed().size()
                    + " of the training patients, who were needed to score the data set.");
        }
        return lines;
    }

    private String command(Model model) {
        return "asyndgan segment --predict DIR --weights '" + folder.resolve(model.file()) + "' --out masks";
    }

    private double dice(Model model) {
        return scores.get(model.file()).dice();
    }

    private record Model(String file, String label) {}
}
