package org.asyndgan.cli.run;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.asyndgan.imaging.labels.LabelMapping;
import org.asyndgan.runs.dataset.SyntheticFolder;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.runs.report.HealthyPatients;
import org.asyndgan.runs.report.ScoreColumns;
import org.asyndgan.segmentation.algorithm.DatasetValidation;
import org.asyndgan.segmentation.evaluation.TextTable;
import org.asyndgan.segmentation.evaluation.Utility;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.TrainingSet.Kind;
import org.asyndgan.unet.UNetScore;
import org.asyndgan.unet.dice.Estimate;
import org.asyndgan.unet.dice.SurfaceScore;

/**
 * What a local run prints last, in about 15 lines: the scores, the files, and what to try next.
 *
 * @param scores starting with that of the U-Net on the synthetic images
 * @param warnings the number of warnings that were printed before
 */
public record RunOutcome(RunFolder folder, List<UNetScore> scores, int warnings, DatasetValidation validation) {

    /** Returns the lines, with a last suggestion that suits the command. */
    List<String> lines(boolean isDemo) {
        List<String> lines = new ArrayList<>(scoreLines());
        new HealthyPatients(scores).summary().ifPresent(lines::add);
        var dataset = new RunDataset(folder);
        String verdict = dataset.hasCopies() ? "The data set is withheld." : verdict();
        String counted = warnings == 1 ? "warning" : warnings + " warnings";
        lines.add(warnings == 0 ? verdict : verdict + " Read the " + counted + " above.");
        if (dataset.hasCopies()) {
            lines.add("The report, with pictures, is " + shown(folder.report()));
            return lines;
        }
        SyntheticFolder synthetic = dataset.current();
        lines.add("The synthetic data set is in " + shown(synthetic.path()));
        lines.add("The report, with pictures, is " + shown(folder.report()));
        lines.add("What to try next:");
        // Without a final model, evaluate trains the synthetic U-Net itself.
        boolean hasFinalModel =
                scores.stream().anyMatch(score -> score.trainedOn().equals(TrainingSet.FINAL));
        lines.add(row(
                "get a hospital's model",
                "./asyndgan evaluate --synthetic " + shown(synthetic.path())
                        + (hasFinalModel ? " --weights " + shown(folder.path()) : "") + " \\"));
        lines.add(
                row("", "  --data " + (isDemo ? "samples/nuclei/tissue" : "SITE" + labelMap()) + " --out evaluation"));
        lines.add(row("segment with it", "./asyndgan segment --weights evaluation --predict DIR --out masks"));
        if (validation.isPoor()) {
            lines.add("The data set is poor for most sites, so do not train another network on it alone.");
        } else if (isDemo) {
            lines.add(row("train on your images", "./asyndgan train --data DIR --run first (docs/tutorial.md)"));
        } else {
            lines.add(row("train nnU-Net", synthetic.nnUNet(synthetic.run())));
            if (synthetic.run().image().sliceSpacing() > 0) {
                lines.add(row("", "A 3-D network may learn less, and always needs -tr nnUNetTrainerNoMirroring."));
            }
        }
        return lines;
    }

    private String verdict() {
        return switch (validation.verdict()) {
            case VALIDATED ->
                "The sites have validated the data set" + (validation.isValidated() ? "." : " only in part.");
            case UNVALIDATED -> "The data set is UNVALIDATED.";
            case POOR -> "The data set is POOR.";
        };
    }

    /** The run's label map, or a placeholder if it depends on the site. */
    private String labelMap() {
        LabelMapping mapping = LabelMapping.parse(folder.local().labelMap());
        if (mapping.equals(LabelMapping.NONE)) {
            return "";
        }
        return " --label-map " + (mapping.sites().isEmpty() ? mapping : "RULES_OF_THAT_SITE");
    }

    private List<String> scoreLines() {
        Utility utility = Utility.of(scores);
        List<String> lines = new ArrayList<>();
        lines.add(
                "Scores on " + utility.patients() + " real test " + (utility.patients() == 1 ? "patient." : "patients.")
                        + " Dice is the overlap (1 is perfect), and HD95 the outline's error.");
        lines.add(columns(
                "U-Net trained on",
                "Dice (95 % interval)",
                "surface Dice",
                ScoreColumns.of(scores).hd95Header(),
                ""));
        for (UNetScore uNet : scores) {
            if (uNet.trainedOn().equals(TrainingSet.FINAL)) {
                lines.add(scoreRow("synthetic, then FedAvg", uNet, "the final model, more steps"));
            } else if (!uNet.trainedOn().kind().isPerSite()) {
                boolean isSynthetic = uNet.trainedOn().equals(TrainingSet.ASYNDGAN);
                lines.add(scoreRow(isSynthetic ? "synthetic images only" : "all real images", uNet, ""));
            }
        }
        List<UNetScore> own = scores.stream()
                .filter(score -> score.trainedOn().kind() == Kind.OWN)
                .toList();
        DoubleSummaryStatistics single =
                own.stream().mapToDouble(UNetScore::dice).summaryStatistics();
        if (single.getCount() == 1) {
            lines.add(scoreRow("the site's real images", own.getFirst(), ""));
        } else if (single.getCount() > 1) {
            lines.add(row(
                    "one site's real images",
                    decimal(single.getMin()) + " to " + decimal(single.getMax()) + ", depending on the site"));
            lines.addAll(onOwnPatients(utility));
        }
        return lines;
    }

    /** The comparison that favours a single site, which its score on all sites' patients would hide. */
    private static List<String> onOwnPatients(Utility utility) {
        List<Utility.Choice> tested = utility.sites().stream()
                .map(Utility.Site::ownPatients)
                .filter(choice -> !Double.isNaN(choice.syntheticMinusOwn().value()))
                .toList();
        if (tested.isEmpty()) {
            return List.of();
        }
        return List.of("On a site's own patients, its real images give " + mean(tested, Utility.Choice::own)
                + " on average, and the synthetic ones " + mean(tested, Utility.Choice::synthetic) + ".");
    }

    private static String mean(List<Utility.Choice> sites, Function<Utility.Choice, Estimate> dice) {
        return decimal(sites.stream().map(dice).mapToDouble(Estimate::value).sum() / sites.size());
    }

    private String scoreRow(String name, UNetScore uNet, String remark) {
        Optional<SurfaceScore> surface = uNet.score().surface();
        return columns(
                name,
                Utility.diceOf(uNet.trainedOn(), scores).text(3),
                ScoreColumns.surfaceDice(surface),
                ScoreColumns.hd95(surface),
                remark);
    }

    private static String columns(String name, String dice, String surfaceDice, String hd95, String remark) {
        return row(name, String.format(Locale.ROOT, "%-24s%-14s%-7s%s", dice, surfaceDice, hd95, remark))
                .stripTrailing();
    }

    private static String decimal(double dice) {
        return TextTable.decimal(dice, 3);
    }

    private static String row(String name, String value) {
        return String.format(Locale.ROOT, "  %-24s%s", name, value);
    }

    /** Returns a path as one word of a shell command, relative to the working directory if it lies within that. */
    public static String shown(Path path) {
        Path here = Path.of("").toAbsolutePath();
        String text = (path.startsWith(here) && !path.equals(here) ? here.relativize(path) : path).toString();
        return text.matches("[\\w/.-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
