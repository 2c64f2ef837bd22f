package org.asyndgan.imaging.dataset;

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
 * <p>A value is soft (interpolated) if most of its pixels have both a smaller and a larger 8-neighbour. Values are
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

    /** The maximum width of a void rim in pixels. VOC's rims are about 5 wide. */
    private static final int MAX_RIM = 8;

    private final SortedSet<Integer> values = new TreeSet<>();
    private final SortedMap<Integer, long[]> softness = new TreeMap<>();
    private final SortedSet<Integer> highest = new TreeSet<>();
    private boolean isWithoutGaps = true;
    private long spots;
    private long compactSpots;
    private boolean hasOneBesideLargest;
    private int framed;
    private long voidPixels;
    private long rimPixels;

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
        highest.add(marks.get(marks.size() - 1));
        isWithoutGaps &= marks.get(0) == 1 && marks.get(marks.size() - 1) == marks.size();
        if (found.size() > SOFT_VALUES + 1) {
            countSoft(label);
        }
        countSpots(label, histogram);
        if (marks.get(0) < NEAR && marks.get(marks.size() - 1) == VOID) {
            voidPixels += histogram[VOID];
            rimPixels += IntStream.range(0, label.size())
                    .filter(p -> label.at(p) == VOID
                            && (separates(label, p, 1, label.width())
                                    || separates(label, p, label.width(), label.height())))
                    .count();
        }
    }

    /** Adds all labels of another survey. */
    public void addAll(LabelSurvey other) {
        values.addAll(other.values);
        other.softness.forEach((value, counts) ->
                softness.merge(value, counts.clone(), (a, b) -> new long[] {a[0] + b[0], a[1] + b[1]}));
        highest.addAll(other.highest);
        isWithoutGaps &= other.isWithoutGaps;
        spots += other.spots;
        compactSpots += other.compactSpots;
        hasOneBesideLargest |= other.hasOneBesideLargest;
        framed += other.framed;
        voidPixels += other.voidPixels;
        rimPixels += other.rimPixels;
    }

    /** Whether a void pixel is in a short run along one axis that has different values at its two ends. */
    private static boolean separates(RawImage label, int position, int stride, int length) {
        int index = position / stride % length;
        int before = 0;
        int after = 0;
        while (before < Math.min(index, MAX_RIM) && label.at(position - before * stride) == VOID) {
            before++;
        }
        while (after < Math.min(length - 1 - index, MAX_RIM) && label.at(position + after * stride) == VOID) {
            after++;
        }
        int first = label.at(position - before * stride);
        int last = label.at(position + after * stride);
        return before + after - 1 <= MAX_RIM && first != last && first != VOID && last != VOID;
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

    private void countSoft(RawImage label) {
        for (int y = 1; y < label.height() - 1; y++) {
            for (int x = 1; x < label.width() - 1; x++) {
                int position = y * label.width() + x;
                int value = label.at(position);
                if (value > 0) {
                    long[] counts = softness.computeIfAbsent(value, none -> new long[2]);
                    counts[0]++;
                    counts[1] += isBetween(label, position, value) ? 1 : 0;
                }
            }
        }
    }

    private static boolean isBetween(RawImage label, int position, int value) {
        boolean hasSmaller = false;
        boolean hasLarger = false;
        for (int dy = -label.width(); dy <= label.width(); dy += label.width()) {
            for (int dx = -1; dx <= 1; dx++) {
                int neighbour = label.at(position + dy + dx);
                hasSmaller |= neighbour < value;
                hasLarger |= neighbour > value;
            }
        }
        return hasSmaller && hasLarger;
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

    /** Values that look like the interpolated edges of a resized mask; empty if there are only a few. */
    public List<Integer> softValues() {
        List<Integer> soft = new ArrayList<>();
        softness.forEach((value, counts) -> {
            if (counts[1] >= SOFT_SHARE * counts[0]) {
                soft.add(value);
            }
        });
        return soft.size() >= SOFT_VALUES && soft.size() * 2 >= marks() ? soft : List.of();
    }

    /** Whether values cluster near 0 and 255, as in a binary mask after JPEG compression. */
    public boolean looksLikeJpeg() {
        return values.contains(0)
                && values.contains(255)
                && values.last() == 255
                && !values.subSet(1, NEAR).isEmpty()
                && !values.subSet(256 - NEAR, 255).isEmpty();
    }

    /** Whether 255 occurs in the same labels as small class numbers, as VOC's "do not judge" does. */
    public boolean looksLikeVoid() {
        return voidPixels > 0 && !looksLikeJpeg();
    }

    /** Whether, in those labels, 255 mostly forms a thin rim between two other values. */
    public boolean hasVoidRim() {
        return 2 * rimPixels > voidPixels;
    }

    /** The number of binary labels whose border is foreground; they may be inverted. */
    public int framed() {
        return framed;
    }

    /** Whether the values look like instance ids. */
    public boolean looksLikeObjects() {
        double compact = spots == 0 ? 0 : (double) compactSpots / spots;
        boolean isCounted = isWithoutGaps && highest.size() > 1 && marks() >= NUMBERED && compact >= 0.8;
        return isCounted || (marks() >= MANY && compact >= 0.9);
    }

    private int marks() {
        return values.contains(0) ? values.size() - 1 : values.size();
    }
}
