package org.asyndgan.discriminator.page;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Named series of values over the steps of a run, downsampled to a bounded number of equally wide buckets.
 *
 * <p>Each bucket keeps its minimum, maximum and last value, so downsampling hides no outlier. When a step falls beyond
 * the last bucket, the bucket width doubles. For values that are not finite as floats, only the step is recorded. Not
 * thread-safe.
 */
final class Series {

    private static final int MAX_NOT_FINITE = 100;

    private final int buckets;
    private final TreeMap<String, Columns> byName = new TreeMap<>();
    private long width = 1;
    private long[] times;
    private int used;

    /** Creates series of up to {@code buckets} points each; {@code buckets} must be even. */
    Series(int buckets) {
        this.buckets = buckets;
        this.times = new long[buckets];
    }

    /** Adds a value for a non-negative step, at a time in epoch milliseconds. */
    void put(String name, long step, long at, double value) {
        while (step / width >= buckets) {
            halve();
        }
        int bucket = (int) (step / width);
        used = Math.max(used, bucket + 1);
        times[bucket] = Math.max(times[bucket], at);
        Columns columns = byName.computeIfAbsent(name, _ -> new Columns(buckets));
        float kept = (float) value;
        if (Float.isFinite(kept)) {
            columns.put(bucket, kept);
        } else if (columns.notFinite.size() < MAX_NOT_FINITE) {
            columns.notFinite.add(step);
        }
    }

    private void halve() {
        width *= 2;
        byName.values().forEach(Columns::halve);
        long[] wider = new long[buckets];
        for (int i = 0; i < buckets; i++) {
            wider[i / 2] = Math.max(wider[i / 2], times[i]);
        }
        times = wider;
        used = (used + 1) / 2;
    }

    /** Returns a copy of all series. */
    Table table() {
        List<Long> steps = new ArrayList<>(used);
        List<Long> at = new ArrayList<>(used);
        for (int i = 0; i < used; i++) {
            steps.add(i * width);
            at.add(times[i]);
        }
        Map<String, Column> columns = new TreeMap<>();
        byName.forEach((name, found) -> columns.put(name, found.copy(used)));
        return new Table(steps, at, columns);
    }

    /** Returns the names in sorted order. */
    List<String> names() {
        return List.copyOf(byName.keySet());
    }

    /**
     * Several series on a common grid of buckets.
     *
     * @param steps first step of each bucket
     * @param times time of the latest value in each bucket, in epoch milliseconds; 0 for an empty bucket
     */
    public record Table(List<Long> steps, List<Long> times, Map<String, Column> series) {}

    /**
     * One series; null where a bucket has no finite value.
     *
     * @param notFinite the first steps at which the value was NaN or infinite
     */
    public record Column(List<Float> min, List<Float> max, List<Float> last, List<Long> notFinite) {}

    private static final class Columns {

        private final List<Long> notFinite = new ArrayList<>();
        private float[] min;
        private float[] max;
        private float[] last;

        Columns(int buckets) {
            min = empty(buckets);
            max = empty(buckets);
            last = empty(buckets);
        }

        private static float[] empty(int buckets) {
            float[] values = new float[buckets];
            Arrays.fill(values, Float.NaN);
            return values;
        }

        void put(int bucket, float value) {
            min[bucket] = Float.isNaN(min[bucket]) ? value : Math.min(min[bucket], value);
            max[bucket] = Float.isNaN(max[bucket]) ? value : Math.max(max[bucket], value);
            last[bucket] = value;
        }

        void halve() {
            Columns wider = new Columns(min.length);
            for (int i = 0; i < min.length; i++) {
                if (!Float.isNaN(last[i])) {
                    wider.put(i / 2, min[i]);
                    wider.put(i / 2, max[i]);
                    wider.last[i / 2] = last[i];
                }
            }
            min = wider.min;
            max = wider.max;
            last = wider.last;
        }

        Column copy(int used) {
            return new Column(list(min, used), list(max, used), list(last, used), List.copyOf(notFinite));
        }

        private static List<Float> list(float[] values, int used) {
            List<Float> list = new ArrayList<>(used);
            for (int i = 0; i < used; i++) {
                list.add(Float.isNaN(values[i]) ? null : (Float) values[i]);
            }
            return list;
        }
    }
}
