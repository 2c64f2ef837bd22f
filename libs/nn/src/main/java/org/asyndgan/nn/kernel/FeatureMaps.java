package org.asyndgan.nn.kernel;

import java.util.Arrays;

/**
 * A batch of feature maps [B, C, H, W] on the heap, row-major, reused from pass to pass.
 *
 * <p>It is mutable, shared by the layers it connects, and internal to the engine. One map (b, c) is a row of
 * {@link #plane()} elements, and there are {@link #planes()} of them.
 */
public final class FeatureMaps {

    private final float[] values;
    private final int batch;
    private final int channels;
    private final int height;
    private final int width;

    /** Allocates the maps, unless {@code isMeasured} is set for a memory estimate. */
    FeatureMaps(int batch, int channels, int height, int width, boolean isMeasured) {
        this.batch = batch;
        this.channels = channels;
        this.height = height;
        this.width = width;
        int size = Workspace.arrayLength((double) batch * channels * height * width);
        this.values = new float[isMeasured ? 0 : size];
    }

    /** The backing array, not a copy. */
    public float[] values() {
        return values;
    }

    public int batch() {
        return batch;
    }

    public int channels() {
        return channels;
    }

    public int height() {
        return height;
    }

    public int width() {
        return width;
    }

    public int size() {
        return planes() * plane();
    }

    /** Elements of one feature map, H · W. */
    public int plane() {
        return height * width;
    }

    /** Number of feature maps, B · C. */
    public int planes() {
        return batch * channels;
    }

    /** Copies {@code count} channels of every sample, from {@code from} on, into the target's from {@code to} on. */
    public void copyChannels(int from, FeatureMaps target, int to, int count) {
        int plane = plane();
        ParallelFor.share(batch, (long) batch * count * plane, (first, end) -> {
            for (int row = first; row < end; row++) {
                int at = (row * target.channels + to) * plane;
                System.arraycopy(values, (row * channels + from) * plane, target.values, at, count * plane);
            }
        });
    }

    /** Like {@link #copyChannels}, but adds to the target's values. */
    public void addChannels(int from, FeatureMaps target, int to, int count) {
        int length = count * plane();
        ParallelFor.share(batch, (long) batch * length, (first, end) -> {
            for (int row = first; row < end; row++) {
                int at = (row * target.channels + to) * plane();
                add(values, (row * channels + from) * plane(), target.values, at, length);
            }
        });
    }

    private static void add(float[] terms, int from, float[] sums, int at, int length) {
        int shift = from - at;
        for (int i = at; i < at + length; i++) {
            sums[i] += terms[i + shift];
        }
    }

    /** Adds a number to every pixel of one of the {@link #planes()} maps. */
    public void addToMap(int map, float term) {
        int end = (map + 1) * plane();
        for (int i = map * plane(); i < end; i++) {
            values[i] += term;
        }
    }

    /** Adds these maps to a target of the same shape, or replaces its values. */
    public void writeTo(FeatureMaps target, boolean accumulates) {
        if (accumulates) {
            float[] sums = target.values;
            ParallelFor.share(sums.length, sums.length, (from, to) -> {
                for (int i = from; i < to; i++) {
                    sums[i] += values[i];
                }
            });
        } else if (target != this) {
            copyChannels(0, target, 0, channels);
        }
    }

    public int[] shape() {
        return new int[] {batch, channels, height, width};
    }

    @Override
    public String toString() {
        return "maps" + Arrays.toString(shape());
    }
}
