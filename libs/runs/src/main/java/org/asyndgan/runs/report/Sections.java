package org.asyndgan.runs.report;

import java.util.List;
import java.util.function.IntUnaryOperator;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;

/** Cuts a case in its three planes, through its slice with most labels, and the fullest row and column of that slice. */
public final class Sections {

    /** Limits the height of a side view, whatever the spacing. */
    private static final int MAX_ROWS = 512;

    /** Limits the time and the memory for a deep volume. */
    private static final int MAX_SLICES = 64;

    private Sections() {}

    /**
     * Returns one slice, and for a volume also two side views, which have the last slice at the top.
     *
     * @param slices square and of one size; only the {@value #MAX_SLICES} around the cut are read, once and in order
     * @param masks those of the slices, which may be cheaper to read
     * @param pixelsPerSlice the distance between the slices, in pixels of a slice
     */
    public static List<TrainingSample> of(List<TrainingSample> slices, List<LabelMap> masks, double pixelsPerSlice) {
        int cut = fullest(masks.stream()
                .mapToInt(mask -> Math.toIntExact(mask.size() - mask.histogram()[0]))
                .toArray());
        int first = Math.max(0, Math.min(slices.size() - MAX_SLICES, cut - MAX_SLICES / 2));
        List<TrainingSample> volume = List.copyOf(slices.subList(first, Math.min(slices.size(), first + MAX_SLICES)));
        if (volume.size() == 1) {
            return volume;
        }
        LabelMap mask = masks.get(cut);
        int side = mask.width();
        int[] byRow = new int[side];
        int[] byColumn = new int[side];
        for (int p = 0; p < mask.size(); p++) {
            if (mask.at(p) > 0) {
                byRow[p / side]++;
                byColumn[p % side]++;
            }
        }
        int row = fullest(byRow);
        int column = fullest(byColumn);
        int height = Math.clamp(Math.round(volume.size() * pixelsPerSlice), 1, MAX_ROWS);
        List<TrainingSample> downwards =
                new LazyList<>(height, y -> volume.get(volume.size() - 1 - y * volume.size() / height));
        return List.of(
                volume.get(cut - first),
                sideView(downwards, x -> row * side + x),
                sideView(downwards, y -> y * side + column));
    }

    /** The index of the highest count, or the middle if there are no labels. */
    private static int fullest(int[] counts) {
        int best = counts.length / 2;
        for (int i = 0; i < counts.length; i++) {
            best = counts[i] > counts[best] ? i : best;
        }
        return best;
    }

    /** Takes one line of each slice; {@code position} gives the line's pixels. */
    private static TrainingSample sideView(List<TrainingSample> slices, IntUnaryOperator position) {
        TrainingSample first = slices.get(0);
        int side = first.labels().width();
        int plane = slices.size() * side;
        return new TrainingSample(
                FloatTensor.generate(
                        i -> slices.get(i % plane / side)
                                .image()
                                .at(i / plane * side * side + position.applyAsInt(i % side)),
                        first.image().dim(0),
                        slices.size(),
                        side),
                LabelMap.generate(
                        slices.size(),
                        side,
                        first.labels().classes(),
                        p -> slices.get(p / side).labels().at(position.applyAsInt(p % side))));
    }
}
