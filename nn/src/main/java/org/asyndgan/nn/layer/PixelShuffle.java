package org.asyndgan.nn.layer;

import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.ParallelFor;
import org.asyndgan.nn.kernel.Workspace;

/**
 * Pixel shuffle with factor 2: y[b, c, 2i + u, 2j + v] = x[b, 4c + 2u + v, i, j], [B, 4C, H, W] → [B, C, 2H, 2W] (Shi
 * et al. 2016, PyTorch's order).
 */
public record PixelShuffle() implements Layer {

    private static final int MAPS = 4;

    @Override
    public int outputChannels(int inputChannels) {
        return inputChannels / MAPS;
    }

    @Override
    public Stage bind(Workspace workspace, Signal input) {
        FeatureMaps x = input.value();
        if (x.channels() % MAPS != 0) {
            throw new IllegalArgumentException("Pixel shuffle needs a multiple of 4 channels, but was given " + x);
        }
        return new Bound(
                input, Signal.allocate(workspace, x.batch(), x.channels() / MAPS, 2 * x.height(), 2 * x.width()));
    }

    private record Bound(Signal input, Signal output) implements Stage {

        @Override
        public void forward(long[] sampleSeeds) {
            move(input.value().values(), output.value().values(), true);
        }

        @Override
        public void backward(Wanted wanted) {
            if (wanted.input()) {
                move(input.gradient().values(), output.gradient().values(), false);
            }
        }

        private void move(float[] maps, float[] shuffled, boolean forwards) {
            int plane = input.value().plane();
            int width = input.value().width();
            ParallelFor.share(input.value().planes(), maps.length, (from, to) -> {
                for (int map = from; map < to; map++) {
                    int corner = map / MAPS * MAPS * plane + map % MAPS / 2 * 2 * width + map % 2;
                    for (int line = 0; line < plane; line += width) {
                        int at = corner + 4 * line;
                        int own = map * plane + line;
                        for (int i = 0; i < width; i++) {
                            if (forwards) {
                                shuffled[at + 2 * i] = maps[own + i];
                            } else {
                                maps[own + i] = shuffled[at + 2 * i];
                            }
                        }
                    }
                }
            });
        }
    }
}
