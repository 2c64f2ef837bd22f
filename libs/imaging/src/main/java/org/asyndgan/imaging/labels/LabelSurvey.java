package org.asyndgan.imaging.labels;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.asyndgan.imaging.image.RawImage;

/**
 * Detects label values that are not classes: interpolated edges, JPEG artefacts and instance ids.
 *
 * <p>A value is soft (interpolated) if most of its pixels have both a smaller and a larger 8-neighbour, or are specks
 * among other values. Values are
 * instance ids if they run from 1 without gaps, their count varies between images, and each forms a compact region.
 */
public final class LabelSurvey {

    /** The minimum number of soft values to report. Fewer may be real classes that form thin rings. */
    private static final int SOFT_VALUES = 3;

    private static final double SOFT_SHARE = 0.6;
    private static final int NUMBERED = 8;
    private static final int MANY = 20;
    private static final double COMPACT = 0.3;

    /** The largest pixel error that high-quality JPEG compression introduces. */
    private static final int NEAR = 32;

    private static final double ALL_ALONG = 0.95;

    /** The value with which PASCAL VOC marks pixels that are not to be judged. */
    private static final int VOID = 255;

    /** Compression noise and the overshoot of interpolation stay within this fraction of the largest value. */
    private static final double NOISE = 0.1;

    private static final double OVERSHOOT = 1.3;

    private final SortedSet<Integer> values = new TreeSet<>();
    private final SortedMap<Integer, Softness> softness = new TreeMap<>();
    private final SortedSet<Integer> highest = new TreeSet<>();
    private boolean isWithoutGaps = true;
    private long spots;
    private long compactSpots;
    private boolean hasOneBesideLargest;
    private int framed;
    private boolean hasVoid;

    public void add(RawImage label) {
        int[] histogram = label.histogram();
        List<Integer> found = IntStream.range(0, histogram.length)
                .filter(value -> histogram[value] > 0)
                .boxed()
                .toList();
        values.addAll(found);
        hasOneBesideLargest |= found.contains(1) && found.contains(255);
        List<Integer> marks = found.get(0) == 0 ? found.subList(1, found.size()) : found;
        if (marks.isEmpty()) {
            return;
        }
        framed += found.size() == 2 && marks.size() == 1 && isFramed(label) ? 1 : 0;
        highest.add(marks.getLast());
        isWithoutGaps &= marks.get(0) == 1 && marks.getLast() == marks.size();
        if (found.size() > SOFT_VALUES + 1) {
            countSoft(label, NOISE * marks.getLast());
        }
        countSpots(label, histogram);
        hasVoid |= marks.get(0) < NEAR && marks.getLast() == VOID;
    }

    /** Adds all labels of another survey. */
    public void addAll(LabelSurvey other) {
        values.addAll(other.values);
        other.softness.forEach((value, counts) -> softness.merge(value, counts, Softness::plus));
        highest.addAll(other.highest);
        isWithoutGaps &= other.isWithoutGaps;
        spots += other.spots;
        compactSpots += other.compactSpots;
        hasOneBesideLargest |= other.hasOneBesideLargest;
        framed += other.framed;
        hasVoid |= other.hasVoid;
    }

    private static boolean isFramed(RawImage label) {
        int marked = 0;
        int edge = 0;
        for (int y = 0; y < label.height(); y++) {
            boolean isRow = y == 0 || y == label.height() - 1;
            for (int x = 0; x < label.width(); x += isRow ? 1 : Math.max(1, label.width() - 1)) {
                marked += label.at(y * label.width() + x) > 0 ? 1 : 0;
                edge++;
            }
        }
        return marked >= ALL_ALONG * edge;
    }

    private void countSoft(RawImage label, double noise) {
        for (int y = 1; y < label.height() - 1; y++) {
            for (int x = 1; x < label.width() - 1; x++) {
                int position = y * label.width() + x;
                if (label.at(position) > 0) {
                    softness.merge(label.at(position), Softness.at(label, position, noise), Softness::plus);
                }
            }
        }
    }

    private void countSpots(RawImage label, int[] histogram) {
        int[] top = new int[histogram.length];
        int[] bottom = new int[histogram.length];
        int[] left = new int[histogram.length];
        int[] right = new int[histogram.length];
        Arrays.fill(top, -1);
        int position = 0;
        for (int y = 0; y < label.height(); y++) {
            for (int x = 0; x < label.width(); x++) {
                int value = label.at(position++);
                if (top[value] < 0) {
                    top[value] = y;
                    left[value] = x;
                }
                bottom[value] = y;
                left[value] = Math.min(left[value], x);
                right[value] = Math.max(right[value], x);
            }
        }
        for (int value = 1; value < histogram.length; value++) {
            if (histogram[value] > 0) {
                double area = (bottom[value] - top[value] + 1.0) * (right[value] - left[value] + 1.0);
                spots++;
                compactSpots += histogram[value] >= COMPACT * area ? 1 : 0;
            }
        }
    }

    /** All values that occur, ascending. */
    public SortedSet<Integer> values() {
        return values;
    }

    /** Whether the background value 0 is absent from all labels. */
    public boolean lacksBackground() {
        return !values.isEmpty() && !values.contains(0);
    }

    /** Whether all labels are background only. */
    public boolean isEmpty() {
        return marks() == 0;
    }

    /** Whether the foreground is 1 in some labels and 255 in the others. */
    public boolean hasTwoConventions() {
        return values.contains(1) && values.contains(255) && marks() == 2 && !hasOneBesideLargest;
    }

    /** Whether the labels look like masks that were resized with interpolation, anti-aliased or JPEG-compressed. */
    public boolean isBlurred() {
        long soft = softness.values().stream()
                .filter(counts -> counts.soft() >= SOFT_SHARE * counts.pixels())
                .count();
        return (soft >= SOFT_VALUES && soft * 2 >= marks() && !isCounted()) || (looksLikeJpeg() && !looksLikeObjects());
    }

    /** Whether values cluster near 0 and 255, as in a binary mask after JPEG compression. */
    private boolean looksLikeJpeg() {
        return values.contains(0)
                && values.contains(255)
                && values.last() == 255
                && !values.subSet(1, NEAR).isEmpty()
                && !values.subSet(256 - NEAR, 255).isEmpty();
    }

    /** The class values above 0 that blurred labels had, ascending: those that fill areas more than any similar value. */
    public List<Integer> valuesBeforeBlur() {
        int near = (int) (NOISE * values.last());
        List<Integer> found = new ArrayList<>();
        softness.tailMap(near + 1).forEach((value, counts) -> {
            boolean isPeak = softness.subMap(value - near, value + near + 1).values().stream()
                    .allMatch(other -> other.flat() <= counts.flat());
            if (isPeak && 4 * counts.flat() >= counts.pixels() && (found.isEmpty() || value > found.getLast() + near)) {
                found.add(value);
            }
        });
        // A thin structure fills no area.
        if (found.isEmpty() || values.last() > OVERSHOOT * found.getLast()) {
            found.add(values.last());
        }
        return found;
    }

    /** The mapping that rounds each value to 0 or to the nearest of {@link #valuesBeforeBlur}. */
    public LabelMapping thresholds() {
        List<LabelMapping.Rule> rules = new ArrayList<>();
        int from = 1;
        int previous = 0;
        for (int value : valuesBeforeBlur()) {
            int middle = (previous + value + 1) / 2;
            if (from < middle) {
                rules.add(new LabelMapping.Rule("", from, middle - 1, previous));
            }
            from = middle;
            previous = value;
        }
        rules.add(new LabelMapping.Rule("", from, values.last() > 255 ? Character.MAX_VALUE : 255, previous));
        return new LabelMapping(rules, List.of());
    }

    /** Whether 255 occurs in the same labels as small class numbers, as VOC's "do not judge" does. */
    public boolean looksLikeVoid() {
        return hasVoid && !isBlurred() && !looksLikeObjects();
    }

    /** The number of binary labels whose border is foreground; they may be inverted. */
    public int framed() {
        return framed;
    }

    /** Whether the values look like instance ids. */
    public boolean looksLikeObjects() {
        return isCounted() || (marks() >= MANY && compactSpots >= 0.9 * spots);
    }

    private boolean isCounted() {
        return isWithoutGaps && highest.size() > 1 && marks() >= NUMBERED && compactSpots >= 0.8 * spots;
    }

    private int marks() {
        return values.contains(0) ? values.size() - 1 : values.size();
    }

    /** Counts the pixels of one value: all, the soft ones, and those whose neighbours differ by no more than noise. */
    record Softness(long pixels, long soft, long flat) {

        static Softness at(RawImage label, int position, double noise) {
            int value = label.at(position);
            int min = value;
            int max = value;
            int equal = 0;
            int marked = 0;
            for (int dy = -label.width(); dy <= label.width(); dy += label.width()) {
                for (int dx = -1; dx <= 1; dx++) {
                    int neighbour = label.at(position + dy + dx);
                    min = Math.min(min, neighbour);
                    max = Math.max(max, neighbour);
                    equal += neighbour == value ? 1 : 0;
                    marked += neighbour > 0 ? 1 : 0;
                }
            }
            boolean isSoft = (min < value && value < max) || (equal <= 2 && marked > equal);
            return new Softness(1, isSoft ? 1 : 0, max - min <= noise ? 1 : 0);
        }

        Softness plus(Softness other) {
            return new Softness(pixels + other.pixels, soft + other.soft, flat + other.flat);
        }
    }
}
