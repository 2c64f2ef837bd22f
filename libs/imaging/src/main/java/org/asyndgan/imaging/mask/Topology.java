package org.asyndgan.imaging.mask;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.ConnectedComponents;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.PackedLabels;

/** Counts, slice by slice, the pieces and holes of each class and the classes that it touches. */
public final class Topology {

    /** Smaller pieces, holes and contacts are artefacts of the pixel grid. */
    private static final int MIN_PIXELS = 3;

    /** What occurs in a smaller fraction of the real slices is unusual. */
    public static final double RARE = 0.25;

    private static final int MAX_CASES = 1000;
    private static final int MAX_SLICES = 4000;
    private static final long MAX_PIXELS = 1 << 26;

    private final List<List<Section>> byClass = new ArrayList<>();
    private final int[][] contacts;
    private final int[][] together;

    /** Measures evenly spaced slices of this size and class count. */
    public Topology(List<PackedLabels> slices) {
        LabelMap first = slices.get(0).unpack();
        this.contacts = new int[first.classes()][first.classes()];
        this.together = new int[first.classes()][first.classes()];
        for (int k = 0; k < first.classes(); k++) {
            byClass.add(new ArrayList<>());
        }
        EvenlySpaced.of(slices, (int) Math.max(1, MAX_PIXELS / first.size() / (1 + first.classes() / 8)))
                .forEach(slice -> add(slice.unpack()));
    }

    /** Measures random slices of evenly spaced cases. Evenly spaced slices would miss the ends, where organs are open. */
    public static Topology of(List<CaseMask> cases) {
        List<Integer> chosen =
                EvenlySpaced.of(IntStream.range(0, cases.size()).boxed().toList(), MAX_CASES);
        List<PackedLabels> slices = new ArrayList<>();
        for (int index : chosen) {
            CaseMask mask = cases.get(index);
            IntStream.of(new Seed(index).permutation(mask.depth()))
                    .limit(MAX_SLICES / chosen.size())
                    .forEach(z -> slices.add(mask.packed().get(z)));
        }
        return new Topology(slices);
    }

    private void add(LabelMap slice) {
        int width = slice.width();
        Extent[] bounds = new Extent[slice.classes()];
        Arrays.setAll(bounds, k -> new Extent());
        for (int p = 0; p < slice.size(); p++) {
            if (slice.at(p) > 0) {
                bounds[slice.at(p)].add(0, p / width, p % width);
            }
        }
        for (int k = 1; k < bounds.length; k++) {
            if (bounds[k].count() > 0) {
                Section section = measure(slice, k, bounds[k]);
                byClass.get(k).add(section);
                for (int other = 0; other < bounds.length; other++) {
                    contacts[k][other] += section.touches.get(other) ? 1 : 0;
                    together[k][other] += other == 0 || bounds[other].count() > 0 ? 1 : 0;
                }
            }
        }
    }

    private static Section measure(LabelMap slice, int k, Extent box) {
        int width = box.length(2) + 2;
        int height = box.length(1) + 2;
        // The bounding box with a margin; -1 is beyond the image.
        byte[] crop = new byte[height * width];
        for (int p = 0; p < crop.length; p++) {
            int y = box.min(1) - 1 + p / width;
            int x = box.min(2) - 1 + p % width;
            boolean isInside = y >= 0 && y < slice.height() && x >= 0 && x < slice.width();
            crop[p] = (byte) (isInside ? slice.at(y * slice.width() + x) : -1);
        }
        int[] neighbours = new int[slice.classes()];
        BitSet touches = new BitSet();
        int[] steps = {-width, -1, 1, width};
        for (int p = 0; p < crop.length; p++) {
            for (int i = 0; i < steps.length && crop[p] != k && crop[p] >= 0; i++) {
                if (p + steps[i] >= 0 && p + steps[i] < crop.length && crop[p + steps[i]] == k) {
                    touches.set(crop[p], ++neighbours[crop[p]] >= MIN_PIXELS);
                    break;
                }
            }
        }
        var parts = new ConnectedComponents(LabelMap.generate(height, width, 3, p -> crop[p] == k ? 1 : 2));
        int[] pieces = new int[3];
        for (int part = 1; part <= parts.count(); part++) {
            pieces[parts.classOf(part)] += parts.area(part) >= MIN_PIXELS ? 1 : 0;
        }
        return new Section(box.count(), box.centre(2) / slice.width(), pieces[1] > 1, pieces[2] > 1, touches);
    }

    /** Whether class {@code k} rarely touches the other in slices that have both. */
    boolean isUnusual(int k, int other) {
        return contacts[k][other] < RARE * together[k][other];
    }

    /** Summarises a class that a fraction {@code present} of the cases have; {@code real} defines unusual contacts. */
    public MaskComparison.Summary summary(int k, double present, Topology real) {
        return new MaskComparison.Summary(
                rounded(present),
                Math.rint(mean(k, Section::area)),
                mean(k, one -> one.isSplit ? 1 : 0),
                mean(k, one -> one.hasHole ? 1 : 0),
                mean(k, one -> one.touches.stream().anyMatch(other -> real.isUnusual(k, other)) ? 1 : 0),
                mean(k, Section::side));
    }

    private double mean(int k, ToDoubleFunction<Section> measure) {
        return rounded(byClass.get(k).stream().mapToDouble(measure).average().orElse(0));
    }

    /** Rounds to hundredths, but never to 0. */
    private static double rounded(double value) {
        return value == 0 ? 0 : Math.max(1, Math.rint(100 * value)) / 100;
    }

    /** One class in one slice. */
    private record Section(int area, double side, boolean isSplit, boolean hasHole, BitSet touches) {}
}
