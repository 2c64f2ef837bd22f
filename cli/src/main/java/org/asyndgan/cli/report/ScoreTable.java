package org.asyndgan.cli.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import org.asyndgan.runtime.page.ClassColours;
import org.asyndgan.segmentation.evaluation.TextTable;
import org.asyndgan.unet.UNetScore;
import org.asyndgan.unet.dice.SegmentationScore;

/** The scores of one or more U-Nets on the same test set, with one row per training set. */
public record ScoreTable(List<UNetScore> scores) {

    private static final List<ScoreColumn> MEASURES = List.of(
            new ScoreColumn("Dice", 3, SegmentationScore::dice),
            new ScoreColumn("pooled Dice", 3, SegmentationScore::pooledDice),
            new ScoreColumn("sensitivity", 3, SegmentationScore::sensitivity),
            new ScoreColumn("specificity", 3, SegmentationScore::specificity),
            new ScoreColumn("HD95", 1, SegmentationScore::hd95));

    private static final Map<String, String> TERMS = Map.of(
            "Dice",
                    "Twice the overlap of predicted and true mask, divided by the sum of their sizes, for each patient. 1 is perfect.",
            "pooled Dice", "Dice over the pixels of all patients together, so that large structures count more.",
            "sensitivity", "The fraction of a class’s pixels that the U-Net finds.",
            "specificity", "The fraction of all other pixels that it rightly leaves out.",
            "HD95",
                    "The distance between predicted and true outline, without the worst 5 % (Hausdorff distance). It is in mm for volumes and in pixels for pictures; lower is better.");

    /** Returns each metric that was measured, averaged over the classes. */
    public TextTable overall() {
        return table(MEASURES).withoutEmptyColumns();
    }

    /** Returns the Dice of each class and region. */
    public TextTable byClass() {
        Set<String> names = scores.get(0).score().classes().keySet();
        return table(names.stream().map(ScoreColumn::diceOf).toList());
    }

    /** Renders the table with its terms and, if there are several classes, per-class Dice. */
    String html() {
        SegmentationScore first = scores.get(0).score();
        TextTable overall = overall();
        String all = Html.note(
                        "Every row is the same U-Net with the same settings, scored on the original label files of the same "
                                + first.patients() + " test patients. Scores are averaged over patients and classes.")
                + Html.table(overall)
                + Html.terms(overall.header().stream()
                        .filter(TERMS::containsKey)
                        .map(title -> Map.entry(title, TERMS.get(title)))
                        .toList());
        if (first.classes().size() <= 1) {
            return all;
        }
        return all
                + Html.table(byClass())
                + Html.note(
                        "Each column is one class, or a region that joins several classes; the mean above leaves regions out."
                                + " A dash marks a class that appears in no test image; it is left out too.");
    }

    private TextTable table(List<ScoreColumn> columns) {
        List<String> header = new ArrayList<>(List.of("U-Net trained on"));
        columns.forEach(column -> header.add(column.title));
        List<List<String>> rows = new ArrayList<>();
        for (UNetScore uNet : scores) {
            List<String> row = new ArrayList<>(List.of(uNet.trainedOn().label()));
            columns.forEach(column -> row.add(column.cell(uNet)));
            rows.add(row);
        }
        return new TextTable(header, rows);
    }

    private record ScoreColumn(String title, int places, ToDoubleFunction<SegmentationScore> measure) {

        static ScoreColumn diceOf(String className) {
            String title = "Dice of " + ClassColours.displayName(className);
            return new ScoreColumn(
                    title, 3, score -> score.of(List.of(className)).dice());
        }

        String cell(UNetScore uNet) {
            return TextTable.decimal(measure.applyAsDouble(uNet.score()), places);
        }
    }
}
