package org.asyndgan.nn.layer;

import java.util.Arrays;
import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.ParallelFor;
import org.asyndgan.nn.kernel.Workspace;

/**
 * 2 × 2 max pooling: [B, C, H, W] → [B, C, H/2, W/2]. On ties, the first element in row-major order gets the gradient,
 * as in PyTorch.
 */
public record MaxPool() implements Layer {

    @Override
    public Stage bind(Workspace workspace, Signal input) {
        FeatureMaps x = input.value();
        requireEvenSides(x);
        Signal output = Signal.allocate(workspace, x.batch(), x.channels(), x.height() / 2, x.width() / 2);
        return new Bound(input, output, new int[output.value().values().length]);
    }

    static void requireEvenSides(FeatureMaps x) {
        if (x.height() % 2 != 0 || x.width() % 2 != 0) {
            throw new IllegalArgumentException("A map of " + x.height() + " × " + x.width()
                    + " pixels cannot be halved; height and width must be divisible by 2 at every level");
        }
    }

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Bound(Signal input, Signal output, int[] chosen) implements Stage {

        @Override
        public void forward(long[] sampleSeeds) {
            FeatureMaps y = output.value();
            ParallelFor.share(y.planes() * y.height(), 8L * y.size(), (from, to) -> {
                for (int line = from; line < to; line++) {
                    choose(line);
                }
            });
        }

        /** Pools input lines 2n and 2n + 1 into output line n. */
        private void choose(int line) {
            float[] x = input.value().values();
            float[] y = output.value().values();
            int width = input.value().width();
            for (int i = 0; i < width / 2; i++) {
                int best = 2 * line * width + 2 * i;
                int topLeft = best;
                best = x[topLeft + 1] > x[best] ? topLeft + 1 : best;
                best = x[topLeft + width] > x[best] ? topLeft + width : best;
                best = x[topLeft + width + 1] > x[best] ? topLeft + width + 1 : best;
                int to = line * (width / 2) + i;
                chosen[to] = best;
                y[to] = x[best];
            }
        }

        @Override
        public void backward(Wanted wanted) {
            if (!wanted.input()) {
                return;
            }
            float[] dy = output.gradient().values();
            float[] dx = input.gradient().values();
            int maps = output.value().planes();
            int small = output.value().plane();
            ParallelFor.share(maps, 4L * dx.length, (from, to) -> {
                Arrays.fill(dx, from * 4 * small, to * 4 * small, 0);
                for (int i = from * small; i < to * small; i++) {
                    dx[chosen[i]] = dy[i];
                }
            });
        }
    }
}
