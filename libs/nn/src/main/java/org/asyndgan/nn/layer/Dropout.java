package org.asyndgan.nn.layer;

import org.asyndgan.base.CounterRandom;
import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.ParallelFor;
import org.asyndgan.nn.kernel.Workspace;

/**
 * Sets elements to 0 with probability p and multiplies the others by 1 / (1 − p) (Srivastava et al. 2014), in place.
 *
 * <p>A sample's mask depends only on its seed and this layer's number, not on the batch or the thread count.
 *
 * @param rate p in [0, 1), a multiple of 2⁻¹⁶ after rounding
 * @param number this layer's identifier, unique within its network
 */
public record Dropout(double rate, int number) implements Layer {

    private static final int LANES = 4;
    private static final int LANE_BITS = 16;
    private static final int LANE = (1 << LANE_BITS) - 1;

    public Dropout {
        if (!(rate >= 0 && rate < 1)) {
            throw new IllegalArgumentException("A dropout rate of " + rate + " is not in [0, 1)");
        }
    }

    /**
     * Writes the scaled dropout mask of a batch.
     *
     * @param sampleSeeds one per sample
     * @param factors [B, C, H, W]
     */
    public void sampleMask(long[] sampleSeeds, int channels, int plane, float[] factors) {
        ParallelFor.share(sampleSeeds.length * channels, 8L * factors.length, (from, to) -> {
            for (int p = from; p < to; p++) {
                sampleMask(sampleSeeds[p / channels], p % channels * plane, plane, factors, p * plane);
            }
        });
    }

    /** An element is dropped if its 16 random bits are below this value. */
    public int threshold() {
        return (int) Math.round(rate * (LANE + 1));
    }

    /** The scale of kept elements, 1 / (1 − p). */
    public float kept() {
        return (float) (1 / (1 - rate));
    }

    /**
     * Writes the dropout factors of elements {@code first} to {@code first + length} of one sample.
     *
     * <p>Each 64-bit random word serves four elements. An element is kept if its 16 bits are at least p · 2¹⁶.
     */
    private void sampleMask(long sampleSeed, int first, int length, float[] factors, int at) {
        var random = new CounterRandom(sampleSeed, number);
        int threshold = threshold();
        float kept = kept();
        long bits = 0;
        for (int i = 0; i < length; i++) {
            int position = first + i;
            if (i == 0 || position % LANES == 0) {
                bits = random.bits(position / LANES);
            }
            int lane = (int) (bits >>> (position % LANES * LANE_BITS)) & LANE;
            factors[at + i] = lane >= threshold ? kept : 0;
        }
    }

    @Override
    public boolean keepsSigns() {
        return true;
    }

    @Override
    public boolean worksInPlace() {
        return true;
    }

    @Override
    public Stage bind(Workspace workspace, Signal input) {
        return new Bound(workspace, input);
    }

    private final class Bound implements Stage {

        private final Signal output;
        private final FeatureMaps mask;
        private boolean active;

        Bound(Workspace workspace, Signal input) {
            this.output = input;
            this.mask = workspace.like(input.value());
        }

        @Override
        public Signal output() {
            return output;
        }

        @Override
        public void forward(long[] sampleSeeds) {
            active = sampleSeeds.length > 0;
            if (active) {
                FeatureMaps y = output.value();
                sampleMask(sampleSeeds, y.channels(), y.plane(), mask.values());
                applyMask(y.values());
            }
        }

        @Override
        public void backward(Wanted wanted) {
            if (active) {
                applyMask(output.gradient().values());
            }
        }

        private void applyMask(float[] values) {
            float[] factors = mask.values();
            ParallelFor.share(values.length, values.length, (from, to) -> {
                for (int i = from; i < to; i++) {
                    values[i] *= factors[i];
                }
            });
        }
    }
}
