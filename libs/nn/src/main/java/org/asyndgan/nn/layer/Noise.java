package org.asyndgan.nn.layer;

import java.util.Arrays;
import org.asyndgan.nn.kernel.CounterRandom;
import org.asyndgan.nn.kernel.FeatureMaps;
import org.asyndgan.nn.kernel.Workspace;

/**
 * Appends channels of standard normal noise to its input: [B, C, H, W] → [B, C + Z, H, W].
 *
 * <p>The noise of a sample depends on its seed and this layer's number alone. Without seeds, the noise is 0.
 *
 * @param maps the number of noise channels Z, at least 1
 * @param number this layer's identifier, unique within its network
 */
public record Noise(int maps, int number) implements Layer {

    public Noise {
        if (maps < 1) {
            throw new IllegalArgumentException("A noise layer needs at least 1 map, not " + maps);
        }
    }

    /**
     * Writes the noise of one sample, [Z, H, W].
     *
     * @param length Z · H · W
     */
    public void sample(long sampleSeed, int length, float[] target, int at) {
        var random = new CounterRandom(sampleSeed, number);
        for (int i = 0; i < length; i++) {
            target[at + i] = (float) random.gaussian(i);
        }
    }

    @Override
    public int outputChannels(int inputChannels) {
        return inputChannels + maps;
    }

    @Override
    public Stage bind(Workspace workspace, Signal input) {
        FeatureMaps x = input.value();
        return new Bound(
                this, input, Signal.allocate(workspace, x.batch(), x.channels() + maps, x.height(), x.width()));
    }

    private record Bound(Noise layer, Signal input, Signal output) implements Stage {

        @Override
        public void forward(long[] sampleSeeds) {
            FeatureMaps x = input.value();
            FeatureMaps y = output.value();
            int given = x.channels() * x.plane();
            int noiseSize = layer.maps * x.plane();
            for (int row = 0; row < x.batch(); row++) {
                int at = row * (given + noiseSize);
                System.arraycopy(x.values(), row * given, y.values(), at, given);
                if (sampleSeeds.length == 0) {
                    Arrays.fill(y.values(), at + given, at + given + noiseSize, 0);
                } else {
                    layer.sample(sampleSeeds[row], noiseSize, y.values(), at + given);
                }
            }
        }

        @Override
        public void backward(Wanted wanted) {
            output.gradient()
                    .copyChannels(0, input.gradient(), 0, input.gradient().channels());
        }
    }
}
