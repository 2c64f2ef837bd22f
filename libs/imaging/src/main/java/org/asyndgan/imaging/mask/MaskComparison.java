package org.asyndgan.imaging.mask;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.LabelMap;

/** Compares new masks with real ones, one row per foreground class. It is published, and holds only rounded means. */
public record MaskComparison(List<Row> rows) {

    public static final MaskComparison NONE = new MaskComparison(List.of());

    private static final double MAX_RATIO = 1.5;
    private static final double MAX_DIFFERENCE = 0.15;

    /** A class in a smaller fraction of the cases often differs by chance, and is only reported if it is lost. */
    private static final double MIN_PRESENT = 0.1;

    public MaskComparison {
        rows = List.copyOf(rows);
    }

    /** Compares masks of one size and class count, on a sample of their slices. The lists may read from disk. */
    public static MaskComparison of(List<CaseMask> real, List<CaseMask> generated) {
        if (real.isEmpty() || generated.isEmpty()) {
            return NONE;
        }
        double[] inReal = present(real);
        double[] inGenerated = present(generated);
        Topology normal = Topology.of(real);
        Topology found = Topology.of(generated);
        return new MaskComparison(IntStream.range(1, inReal.length)
                .filter(k -> inReal[k] + inGenerated[k] > 0)
                .mapToObj(
                        k -> new Row(k, normal.summary(k, inReal[k], normal), found.summary(k, inGenerated[k], normal)))
                .toList());
    }

    /** The fraction of the cases that has each class. All are read, so that no rare class is missed. */
    private static double[] present(List<CaseMask> cases) {
        double[] present = new double[cases.get(0).slice(0).classes()];
        for (CaseMask mask : cases) {
            Arrays.setAll(present, k -> present[k] + (mask.contains(k) ? 1.0 / cases.size() : 0));
        }
        return present;
    }

    /** Returns one message for each class that differs much. */
    public List<String> warnings(IntFunction<String> className) {
        return rows.stream()
                .filter(row -> !row.differences().isEmpty())
                .map(row -> "Warning: in the new masks, class " + className.apply(row.classIndex) + " "
                        + String.join(" and ", row.differences())
                        + ". Look at the masks before you use the data set; see “New masks” in docs/data.md.")
                .toList();
    }

    /** Renders a table; empty if there are no rows. */
    public String markdown(IntFunction<String> className) {
        var table = new StringBuilder("| class | masks | cases | pixels per slice | in pieces | with a hole"
                + " | unusual contact | from the left |\n" + "| --- ".repeat(8) + "|\n");
        for (Row row : rows) {
            table.append(row.real.line(className.apply(row.classIndex), "real"));
            table.append(row.generated.line(className.apply(row.classIndex), "new"));
        }
        return rows.isEmpty() ? "" : table.toString();
    }

    private static String percent(double fraction) {
        return Math.round(100 * fraction) + " %";
    }

    /** One class in the real and in the new masks. */
    public record Row(int classIndex, Summary real, Summary generated) {

        public Row {
            if (classIndex < 1 || classIndex >= LabelMap.MAX_CLASSES) {
                throw new IllegalArgumentException(classIndex + " is not the index of a foreground class");
            }
        }

        private List<String> differences() {
            if (real.present > 0 && generated.present == 0) {
                return List.of(describe("is lost: it occurs in", Summary::present, "cases"));
            }
            List<String> found = new ArrayList<>();
            if (Math.max(real.present, generated.present) < MIN_PRESENT) {
                return found;
            }
            if (differ(real.present, generated.present)) {
                found.add(describe("occurs in", Summary::present, "cases"));
            }
            if (differ(real.size, generated.size)) {
                found.add("covers " + Math.round(generated.size) + " pixels per slice (real: " + Math.round(real.size)
                        + ")");
            }
            if (real.split < Topology.RARE && generated.split > real.split + MAX_DIFFERENCE) {
                found.add(describe("is in several pieces in", Summary::split, "slices"));
            }
            if (real.holes < Topology.RARE && generated.holes > real.holes + MAX_DIFFERENCE) {
                found.add(describe("has a hole in", Summary::holes, "slices"));
            }
            if (generated.unusualContact > real.unusualContact + MAX_DIFFERENCE) {
                found.add(describe("has an unusual neighbour in", Summary::unusualContact, "slices"));
            }
            if (Math.abs(generated.side - real.side) > MAX_DIFFERENCE) {
                found.add(describe("lies at", Summary::side, "width"));
            }
            return found;
        }

        private String describe(String verb, ToDoubleFunction<Summary> fraction, String whole) {
            return verb + " " + percent(fraction.applyAsDouble(generated)) + " of the " + whole + " (real: "
                    + percent(fraction.applyAsDouble(real)) + ")";
        }

        private static boolean differ(double one, double other) {
            return Math.max(one, other) > MAX_RATIO * Math.min(one, other);
        }
    }

    /**
     * One class in a set of masks. Pieces, holes and contacts count from three pixels on.
     *
     * @param present the fraction of the cases that have it
     * @param size its mean number of pixels in the slices that have it
     * @param split the fraction of those slices in which it has several pieces
     * @param holes the fraction in which it encloses another class
     * @param unusualContact the fraction in which it touches a class that it rarely touches in real masks, as the blood
     *     does where a heart's wall is open
     * @param side its mean horizontal position, from 0 to 1
     */
    public record Summary(double present, double size, double split, double holes, double unusualContact, double side) {

        public Summary {
            for (double value : new double[] {present, size, split, holes, unusualContact, side}) {
                if (!Double.isFinite(value) || value < 0) {
                    throw new IllegalArgumentException(
                            "A mask statistic must be finite and at least 0, but is " + value);
                }
            }
        }

        private String line(String name, String masks) {
            String pixels = Long.toString(Math.round(size));
            List<String> cells = List.of(
                    name,
                    masks,
                    percent(present),
                    pixels,
                    percent(split),
                    percent(holes),
                    percent(unusualContact),
                    percent(side));
            return "| " + String.join(" | ", cells) + " |\n";
        }
    }
}
