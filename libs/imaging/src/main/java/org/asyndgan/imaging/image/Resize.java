package org.asyndgan.imaging.image;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;

/**
 * Resamples images and labels.
 *
 * <p>Unless a {@link Resampling} is given, images are downsampled by area averaging and upsampled bilinearly. Labels are upsampled by nearest neighbour. A
 * downsampled label pixel takes the largest foreground class if at least half of its area is foreground. An object that
 * would vanish keeps the one pixel that it covers most, if its area is at least a quarter of a pixel or its class
 * would vanish with it. This preserves
 * small nuclei and tumours.
 *
 * @param height rows of the result
 * @param width columns of the result
 */
public record Resize(int height, int width) {

    /** Limits the slices that a wrong or hostile spacing can create. */
    public static final int MAX_STRETCH = 16;

    private static final int MAX_GAP = 20;

    /** Objects smaller than this fraction of an output pixel are treated as noise. */
    private static final double MIN_OBJECT = 0.25;

    public Resize {
        if (height < 1 || width < 1) {
            throw new IllegalArgumentException(
                    "An image cannot be resized to " + height + " x " + width + "; it needs at least one pixel");
        }
    }

    /** Resamples a volume from one slice spacing to another, by taking the nearest slices. A single slice is kept. */
    public static <T> List<T> slices(List<T> slices, double from, double to) {
        int depth = slices.size();
        int count = depth == 1 ? 1 : (int) Math.max(1, Math.round(depth * Math.min(MAX_STRETCH, from / to)));
        return new LazyList<>(count, z -> slices.get((int) ((z + 0.5) * depth / count)));
    }

    /**
     * Like {@link #slices(List, double, double)}, but a lesion that lies only on dropped slices replaces a nearby slice.
     * A lesion is a run of consecutive slices that contain a class.
     *
     * @param classesOf the classes in a slice; called only if slices are dropped
     */
    public static <T> List<T> slices(List<T> slices, double from, double to, Function<T, BitSet> classesOf) {
        int depth = slices.size();
        List<Integer> chosen = new ArrayList<>(slices(new LazyList<>(depth, z -> z), from, to));
        if (chosen.size() < depth) {
            BitSet needed = new BitSet();
            for (int[] run : runs(slices.stream().map(classesOf).toList())) {
                int middle = (run[0] + run[1]) / 2;
                ToIntFunction<Integer> distance = z -> Math.abs(chosen.get(z) - middle);
                // A replaced slice stays near its place, and a site could make a search of all take hours.
                int place = (int) ((long) middle * chosen.size() / depth);
                List<Integer> nearest = IntStream.range(Math.max(0, place - 3), Math.min(chosen.size(), place + 4))
                        .boxed()
                        .sorted(Comparator.comparingInt(distance))
                        .limit(2)
                        .toList();
                Optional<Integer> inside = nearest.stream()
                        .filter(z -> chosen.get(z) >= run[0] && chosen.get(z) <= run[1])
                        .findFirst();
                inside.or(() -> nearest.stream().filter(z -> !needed.get(z)).findFirst())
                        .ifPresent(z -> {
                            chosen.set(z, inside.isPresent() ? chosen.get(z) : middle);
                            needed.set(z);
                        });
            }
        }
        return new LazyList<>(chosen.size(), z -> slices.get(chosen.get(z)));
    }

    /** The first and last slice of each run of a class above 0, the shortest run first. */
    private static List<int[]> runs(List<BitSet> classes) {
        List<int[]> runs = new ArrayList<>();
        for (int z = 0; z < classes.size(); z++) {
            for (int k : classes.get(z).stream().toArray()) {
                if (k > 0 && (z == 0 || !classes.get(z - 1).get(k))) {
                    int last = z;
                    while (last + 1 < classes.size() && classes.get(last + 1).get(k)) {
                        last++;
                    }
                    runs.add(new int[] {z, last});
                }
            }
        }
        runs.sort(Comparator.comparingInt(run -> run[1] - run[0]));
        return runs;
    }

    /** Lists numbered slices in order, with each gap in the numbers filled by the nearest slice. Very long gaps are shortened. */
    public static <T> List<T> withoutGaps(Map<Integer, T> byNumber) {
        List<T> slices = new ArrayList<>();
        int last = 0;
        for (Map.Entry<Integer, T> slice : new TreeMap<>(byNumber).entrySet()) {
            if (!slices.isEmpty()) {
                int gap = Math.min(MAX_GAP, slice.getKey() - last - 1);
                slices.addAll(Collections.nCopies(gap / 2, slices.getLast()));
                slices.addAll(Collections.nCopies(gap - gap / 2, slice.getValue()));
            }
            slices.add(slice.getValue());
            last = slice.getKey();
        }
        return slices;
    }

    /**
     * Resizes an image.
     *
     * @param image [C, H, W]; the result is [C, height, width]
     */
    public FloatTensor of(FloatTensor image) {
        return of(image, Resampling.LINEAR);
    }

    FloatTensor of(FloatTensor image, Resampling resampling) {
        if (image.dim(1) == height && image.dim(2) == width) {
            return image;
        }
        int plane = image.dim(1) * image.dim(2);
        return FloatTensor.concatRows(IntStream.range(0, image.dim(0))
                .mapToObj(c -> of(image.dim(1), image.dim(2), p -> image.at(c * plane + p), resampling))
                .toList());
    }

    /**
     * Resizes one channel without a full-size copy of it.
     *
     * @param pixels the value at each row-major position
     * @return [1, height, width]
     */
    public FloatTensor of(int oldHeight, int oldWidth, IntToDoubleFunction pixels) {
        return of(oldHeight, oldWidth, pixels, Resampling.LINEAR);
    }

    /** Like {@link #of(int, int, IntToDoubleFunction)}. A cubic result can overshoot the range of the pixels. */
    public FloatTensor of(int oldHeight, int oldWidth, IntToDoubleFunction pixels, Resampling resampling) {
        if (oldHeight == height && oldWidth == width) {
            return FloatTensor.generate(p -> (float) pixels.applyAsDouble(p), 1, height, width);
        }
        Axis rows = Axis.between(oldHeight, height, resampling);
        Axis columns = Axis.between(oldWidth, width, resampling);
        float[] row = new float[oldWidth];
        float[] narrow = new float[oldHeight * width];
        for (int y = 0; y < oldHeight; y++) {
            for (int x = 0; x < oldWidth; x++) {
                row[x] = (float) pixels.applyAsDouble(y * oldWidth + x);
            }
            for (int x = 0; x < width; x++) {
                narrow[y * width + x] = columns.mean(row, x);
            }
        }
        float[] result = new float[height * width];
        for (int y = 0; y < height; y++) {
            rows.meanOfRows(narrow, y, width, result, y * width);
        }
        return FloatTensor.adopt(result, 1, height, width);
    }

    public LabelMap of(LabelMap labels) {
        if (labels.height() == height && labels.width() == width) {
            return labels;
        }
        byte[] result = vote(labels);
        keepSmallObjects(labels, result);
        return LabelMap.adopt(height, width, labels.classes(), result);
    }

    /**
     * Resizes each class's map and takes the highest, which gives smooth outlines. It holds only one resized map at a time.
     *
     * @param probabilities of a class, [1, H, W]
     */
    public LabelMap mostLikely(int classes, IntFunction<FloatTensor> probabilities) {
        byte[] labels = new byte[height * width];
        float[] best = new float[labels.length];
        for (int k = 0; k < classes; k++) {
            FloatTensor ofClass = of(probabilities.apply(k));
            for (int p = 0; p < labels.length; p++) {
                if (ofClass.at(p) > best[p]) {
                    best[p] = ofClass.at(p);
                    labels[p] = (byte) k;
                }
            }
        }
        return LabelMap.adopt(height, width, classes, labels);
    }

    /** Resizes labels with smooth outlines. An object that this would tear or erase, such as a thin vessel, keeps its nearest pixels. */
    public LabelMap smoothly(LabelMap labels) {
        if (labels.height() == height && labels.width() == width) {
            return labels;
        }
        FloatTensor oneHot = labels.oneHot();
        LabelMap smooth = mostLikely(labels.classes(), k -> oneHot.rows(k, k + 1));
        IntPredicate isDamaged = damage(labels, smooth);
        byte[] result = smooth.toArray();
        Resize back = new Resize(labels.height(), labels.width());
        for (int p = 0; p < result.length; p++) {
            int source = back.target(smooth, p);
            result[p] = isDamaged.test(source) ? (byte) labels.at(source) : result[p];
        }
        // Shrinking skips some source pixels, which may be the links of a line.
        IntStream.range(0, labels.size())
                .filter(isDamaged)
                .forEach(p -> result[target(labels, p)] = (byte) labels.at(p));
        return LabelMap.adopt(height, width, labels.classes(), result);
    }

    /** Tests whether a source pixel belongs to an object that has become several, or none. */
    private IntPredicate damage(LabelMap labels, LabelMap resized) {
        ConnectedComponents objects = new ConnectedComponents(labels);
        ConnectedComponents parts = new ConnectedComponents(resized);
        int[] firstPart = new int[objects.count() + 1];
        boolean[] isTorn = new boolean[firstPart.length];
        for (int p = 0; p < labels.size(); p++) {
            int object = objects.at(p);
            int target = target(labels, p);
            if (resized.at(target) == labels.at(p)) {
                firstPart[object] = firstPart[object] == 0 ? parts.at(target) : firstPart[object];
                isTorn[object] |= firstPart[object] != parts.at(target);
            }
        }
        return p -> objects.at(p) > 0 && (isTorn[objects.at(p)] || firstPart[objects.at(p)] == 0);
    }

    private byte[] vote(LabelMap labels) {
        Axis rows = Axis.shares(labels.height(), height);
        Axis columns = Axis.shares(labels.width(), width);
        byte[] result = new byte[height * width];
        for (int y = 0; y < height; y++) {
            for (int x = 0; x < width; x++) {
                result[y * width + x] = (byte) winner(shares(labels, rows, y, columns, x));
            }
        }
        return result;
    }

    private static double[] shares(LabelMap labels, Axis rows, int y, Axis columns, int x) {
        double[] shares = new double[labels.classes()];
        float[] down = rows.weights[y];
        float[] across = columns.weights[x];
        for (int i = 0; i < down.length; i++) {
            int row = (rows.first[y] + i) * labels.width() + columns.first[x];
            for (int j = 0; j < across.length; j++) {
                shares[labels.at(row + j)] += (double) down[i] * across[j];
            }
        }
        return shares;
    }

    private static int winner(double[] shares) {
        int best = 1;
        double foreground = 0;
        for (int k = 1; k < shares.length; k++) {
            foreground += shares[k];
            if (shares[k] > shares[best]) {
                best = k;
            }
        }
        return foreground >= shares[0] ? best : 0;
    }

    private void keepSmallObjects(LabelMap labels, byte[] result) {
        double pixelArea = (double) labels.height() / height * labels.width() / width;
        if (labels.height() <= height && labels.width() <= width) {
            return;
        }
        ConnectedComponents objects = new ConnectedComponents(labels);
        boolean[] kept = new boolean[objects.count() + 1];
        for (int p = 0; p < labels.size(); p++) {
            int object = objects.at(p);
            kept[object] = kept[object] || result[target(labels, p)] == labels.at(p);
        }
        int[] areas = new int[labels.classes()];
        for (byte k : result) {
            areas[k]++;
        }
        Map<Integer, Map<Integer, Integer>> lost = new HashMap<>();
        for (int p = 0; p < labels.size(); p++) {
            int object = objects.at(p);
            if (object > 0
                    && !kept[object]
                    && (objects.area(object) >= MIN_OBJECT * pixelArea || areas[labels.at(p)] == 0)) {
                lost.computeIfAbsent(object, none -> new HashMap<>()).merge(target(labels, p), 1, Integer::sum);
            }
        }
        Comparator<Integer> largestFirst = Comparator.comparingInt(object -> -objects.area(object));
        for (int object : lost.keySet().stream().sorted().sorted(largestFirst).toList()) {
            int k = objects.classOf(object);
            int pixel = mostCovered(lost.get(object));
            boolean isLastOfItsClass = result[pixel] > 0 && areas[result[pixel]] == 1;
            if (!isLastOfItsClass && (areas[k] == 0 || objects.area(object) >= MIN_OBJECT * pixelArea)) {
                areas[result[pixel]]--;
                areas[k]++;
                result[pixel] = (byte) k;
            }
        }
    }

    /** The output pixel that contains the centre of a source pixel. */
    private int target(LabelMap labels, int position) {
        int row = position / labels.width();
        int column = position % labels.width();
        int y = (int) ((row + 0.5) * height / labels.height());
        int x = (int) ((column + 0.5) * width / labels.width());
        return y * width + x;
    }

    /** The pixel that an object covers most; the first of equals. */
    private static int mostCovered(Map<Integer, Integer> cover) {
        return Collections.max(new TreeSet<>(cover.keySet()), Comparator.comparing(cover::get));
    }
}
