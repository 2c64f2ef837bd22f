package org.asyndgan.runs.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.asyndgan.base.LazyList;
import org.asyndgan.imaging.image.VoxelCentres.LengthUnit;
import org.asyndgan.runtime.page.ClassColours;
import org.asyndgan.segmentation.evaluation.TextTable;
import org.asyndgan.segmentation.evaluation.Utility;
import org.asyndgan.unet.UNetScore;
import org.asyndgan.unet.dice.SegmentationScore;
import org.asyndgan.unet.dice.SurfaceScore;

/** The Dice, surface Dice and HD95 of U-Nets on all test patients: as means over the classes, and for each class. */
public record ScoreTables(List<UNetScore> scores) {

    private static final String TRAINED_ON = "U-Net trained on";

    private static final String LEGEND = "Each row is the same U-Net with different training data, scored on the"
            + " real test patients of all sites. A final model has taken more steps than the others, also on real images."
            + " In brackets is the 95 % interval, if there are enough patients. The means leave out classes that appear in no"
            + " test image, and regions that join several classes.";

    /** A longer table of classes is folded, or it would fill many screens of a phone. */
    private static final int MAX_OPEN_ROWS = 24;

    String html() {
        String means = Html.table(means()) + Html.note(LEGEND) + Html.note(String.join(" ", terms()));
        if (targets().size() < 2) {
            return means;
        }
        TextTable classes = classes();
        return means
                + (classes.rows().size() > MAX_OPEN_ROWS
                        ? Html.details("The scores of each class", Html.table(classes))
                        : Html.table(classes));
    }

    /** Returns the table of the classes and its legend, for a console. */
    public List<String> lines() {
        return LazyList.concat(List.of(classes().aligned(), terms()));
    }

    private TextTable means() {
        return table(
                List.of(TRAINED_ON, "Dice"),
                scores.stream()
                        .map(uNet -> row(
                                List.of(
                                        uNet.trainedOn().label(),
                                        Utility.diceOf(uNet.trainedOn(), scores).text(3)),
                                uNet.score().surface())));
    }

    /** A single U-Net is not named, since it may be any file. */
    private TextTable classes() {
        return table(
                List.of("class", TRAINED_ON, "Dice"),
                targets().stream()
                        .flatMap(name -> scores.stream().map(uNet -> {
                            SegmentationScore score = uNet.score().classes().get(name);
                            return row(
                                    List.of(
                                            ClassColours.displayName(name)
                                                    + (score.patients() == 0 ? " (in no test image)" : ""),
                                            scores.size() > 1 ? uNet.trainedOn().label() : "-",
                                            TextTable.decimal(score.dice(), 3)),
                                    score.surface());
                        })));
    }

    private Set<String> targets() {
        return scores.getFirst().score().classes().keySet();
    }

    private TextTable table(List<String> first, Stream<List<String>> rows) {
        return new TextTable(
                        LazyList.concat(List.of(first, ScoreColumns.of(scores).header())), rows.toList())
                .withoutEmptyColumns();
    }

    private static List<String> row(List<String> first, Optional<SurfaceScore> surface) {
        return LazyList.concat(List.of(first, ScoreColumns.cells(surface)));
    }

    /** Explains the columns that the tables have, one sentence per line. */
    private List<String> terms() {
        List<SurfaceScore> all = scores.stream()
                .flatMap(uNet -> uNet.score().classes().values().stream())
                .flatMap(target -> target.surface().stream())
                .toList();
        List<String> terms = new ArrayList<>();
        if (all.isEmpty()) {
            return terms;
        }
        ScoreColumns columns = ScoreColumns.of(scores);
        terms.add("Surface Dice is the fraction of the true and the predicted surface within " + columns.tolerance()
                + " of the other.");
        terms.add("HD95 is the distance within which 95 % of each surface lies from the other; lower is better.");
        if (columns.unit() == LengthUnit.PIXELS) {
            terms.add("Distances are in pixels, because pictures are read without a spacing.");
        }
        if (all.stream().anyMatch(one -> one.missed() + one.spurious() > 0)) {
            terms.add(
                    "“Missed” counts a patient's classes that were not predicted, and “spurious” those only predicted.");
            terms.add("Each stays in the means, with a surface Dice of 0 and the image's diagonal as its HD95.");
        }
        return terms;
    }
}
