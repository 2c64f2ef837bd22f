package org.asyndgan.imaging.mask;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import org.asyndgan.imaging.image.LabelMap;

/**
 * Compares new masks with real ones. It is published, and holds only rounded means.
 *
 * @param rows one for each foreground class that enough patients have
 * @param areCombined whether the real cases were partly annotated, and were completed with structures of other patients
 */
public record MaskComparison(List<Row> rows, boolean areCombined) {

    public static final MaskComparison NONE = new MaskComparison(List.of(), false);

    public MaskComparison {
        rows = List.copyOf(rows);
    }

    /** Renders a table; empty if there are no rows. */
    public String markdown(IntFunction<String> className) {
        var table = new StringBuilder("| class | masks | cases | pieces per case | voxels per piece"
                + " | thickness in pixels |\n" + "| --- ".repeat(6) + "|\n");
        for (Row row : rows) {
            table.append(row.real.line(className.apply(row.classIndex), "real"));
            table.append(row.generated.line(className.apply(row.classIndex), row.origin()));
        }
        return rows.isEmpty() ? "" : table.toString();
    }

    private static BigDecimal twoDigits(double value) {
        return BigDecimal.valueOf(value).round(new MathContext(2)).stripTrailingZeros();
    }

    /**
     * One class in the real and in the new masks.
     *
     * @param isOrgan whether it comes from the atlas; otherwise it is placed as a lesion
     * @param score the distance of new masks from the nearest real one, over that of real masks; 0 for the body, which has none
     */
    public record Row(int classIndex, Summary real, Summary generated, boolean isOrgan, double score) {
        public Row {
            if (!Double.isFinite(score) || score < 0) {
                throw new IllegalArgumentException("A mask score must be finite and at least 0, but is " + score);
            }
            if (classIndex < 1 || classIndex >= LabelMap.MAX_CLASSES) {
                throw new IllegalArgumentException(classIndex + " is not the index of a foreground class");
            }
        }

        private String origin() {
            return score == 0
                    ? "new"
                    : String.format(Locale.ROOT, "new, as %s, score %.2f", isOrgan ? "an organ" : "a lesion", score);
        }
    }

    /**
     * One class in a set of masks, as {@link MaskMeasures} defines its pieces and thickness.
     *
     * @param present the fraction of the cases that have it
     * @param pieces its mean number of pieces in those cases
     * @param size the geometric mean of the number of voxels in a piece
     * @param thickness its mean thickness in those cases, in pixels
     */
    public record Summary(double present, double pieces, double size, double thickness) {

        public Summary {
            for (double value : new double[] {present, pieces, size, thickness}) {
                if (!Double.isFinite(value) || value < 0) {
                    throw new IllegalArgumentException(
                            "A mask statistic must be finite and at least 0, but is " + value);
                }
            }
        }

        Summary rounded() {
            return new Summary(
                    twoDigits(present).doubleValue(),
                    twoDigits(pieces).doubleValue(),
                    twoDigits(size).doubleValue(),
                    twoDigits(thickness).doubleValue());
        }

        private String line(String name, String masks) {
            List<String> cells = List.of(
                    name,
                    masks,
                    twoDigits(100 * present).toPlainString() + " %",
                    twoDigits(pieces).toPlainString(),
                    twoDigits(size).toPlainString(),
                    twoDigits(thickness).toPlainString());
            return "| " + String.join(" | ", cells) + " |\n";
        }
    }
}
