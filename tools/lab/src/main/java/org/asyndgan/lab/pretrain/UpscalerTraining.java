package org.asyndgan.lab.pretrain;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Progress;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.nn.architecture.Upscaler;
import org.asyndgan.nn.network.LearningRate;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.Optimizer;

/** Trains the {@link Upscaler} to restore {@link DrawnImage}s that were shrunk as a site shrinks its images, with the L1 loss. */
final class UpscalerTraining {

    private static final int BATCH_SIZE = 8;
    private static final LearningRate RATE = new LearningRate(1e-3, 0.5);
    private static final Resize SHRINK = new Resize(Shapes.SIDE / Upscaler.FACTOR, Shapes.SIDE / Upscaler.FACTOR);

    private UpscalerTraining() {}

    /** Returns the weights after this many steps. They take only minutes, and so have no checkpoints. */
    static float[] train(Seed seed, long steps) {
        var architecture = new Upscaler();
        try (Network network = architecture.open(seed.value())) {
            Optimizer optimizer = architecture.optimizer(network.parameters());
            SplittableRandom random = seed.random();
            for (long step = 0; step < steps; step++) {
                List<FloatTensor> large = Stream.generate(() -> new DrawnImage(random.split(), 1).image())
                        .limit(BATCH_SIZE)
                        .toList();
                FloatTensor small =
                        FloatTensor.stack(large.stream().map(SHRINK::of).toList());
                FloatTensor error = network.forward(small).plus(-1, FloatTensor.stack(large));
                network.parameters().zeroGradients();
                network.accumulateGradients(
                        FloatTensor.generate(i -> Math.signum(error.at(i)) / error.size(), error.shape()));
                optimizer.step(RATE.at(step, steps));
                Progress.report("upscaler steps", step + 1, steps);
            }
            return network.parameters().values();
        }
    }
}
