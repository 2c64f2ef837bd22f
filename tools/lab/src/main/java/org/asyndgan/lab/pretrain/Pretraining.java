package org.asyndgan.lab.pretrain;

import java.io.IOException;
import java.nio.FloatBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.asyndgan.base.AtomicFile;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.nn.diffusion.Denoiser;
import org.asyndgan.nn.diffusion.DenoiserTrainer;
import org.asyndgan.nn.diffusion.DenoisingNetwork;
import org.asyndgan.nn.diffusion.Diffusion;
import org.asyndgan.nn.diffusion.NoisyBatch;
import org.asyndgan.nn.diffusion.PretrainedWeights;
import org.asyndgan.nn.network.SafeTensors;

/**
 * Trains the {@link PretrainedWeights} on new {@link DrawnImage}s in every step.
 *
 * <p>Each step chooses a number of channels, and computes the gradient with the same part of the weights that a site with
 * these channels starts from. A step depends only on the seed and on its number, so a restored training continues exactly.
 */
final class Pretraining implements AutoCloseable {

    private static final int BATCH_SIZE = 8;
    private static final int STEPS_PER_UPSCALER_STEP = 12;

    /** One of these is chosen in each step. Most data has one to four channels. */
    private static final int[] CHANNELS = {
        1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3, 3, 3, 4, 4, 4, 4, 6, 8
    };

    private static final String STEPS = "steps";

    private final Seed seed;
    private final long maxSteps;
    private final DenoisingNetwork whole;
    private final DenoiserTrainer trainer;
    private final Map<Integer, Part> partsByChannels = new HashMap<>();

    Pretraining(Seed seed, long maxSteps) {
        this.seed = seed;
        this.maxSteps = maxSteps;
        this.whole = new DenoisingNetwork(
                PretrainedWeights.ARCHITECTURE, seed.at("weights").value());
        this.trainer = new DenoiserTrainer(whole, DenoiserTrainer.Rates.PRETRAINING);
    }

    long steps() {
        return trainer.steps();
    }

    /** Takes one step, and returns its loss. */
    double step() {
        SplittableRandom random = seed.at(steps()).random();
        int channels = CHANNELS[random.nextInt(CHANNELS.length)];
        List<DrawnImage> drawn = Stream.generate(() -> new DrawnImage(random.split(), channels))
                .limit(BATCH_SIZE)
                .toList();
        double loss = partsByChannels.computeIfAbsent(channels, Part::new).learn(drawn, random);
        if (!Double.isFinite(trainer.step((double) steps() / maxSteps))) {
            throw new IllegalStateException(
                    "The pre-training has diverged at step " + steps() + "; start again with another --seed");
        }
        return loss;
    }

    /** Trains the upscaler, and returns it with the average of the denoiser's latest weights. */
    PretrainedWeights finish() {
        float[] denoiser = trainer.averagedWeights();
        float[] upscaler = UpscalerTraining.train(seed.at("upscaler"), Math.max(1, maxSteps / STEPS_PER_UPSCALER_STEP));
        return new PretrainedWeights(FloatBuffer.allocate(denoiser.length + upscaler.length)
                .put(denoiser)
                .put(upscaler)
                .array());
    }

    void save(Path file) throws IOException {
        Map<String, FloatTensor> tensors = new TreeMap<>();
        trainer.state().forEach((name, values) -> tensors.put(name, FloatTensor.adopt(values, values.length)));
        AtomicFile.write(file, written -> SafeTensors.write(written, tensors, Map.of(STEPS, Long.toString(steps()))));
    }

    void restore(Path file) throws IOException {
        Map<String, FloatTensor> tensors = SafeTensors.read(file);
        long steps = Long.parseLong(SafeTensors.open(file).metadata().get(STEPS));
        trainer.restore(steps, name -> tensors.get(name).toArray());
    }

    @Override
    public void close() {
        partsByChannels.values().forEach(part -> part.network.close());
        whole.close();
    }

    /** The network for one number of channels. */
    private final class Part {

        private final DenoisingNetwork network;
        private final int[] positions;

        Part(int channels) {
            var architecture = new Denoiser(channels, PretrainedWeights.ARCHITECTURE.labels(), 1);
            this.network = new DenoisingNetwork(architecture, 0);
            this.positions = PretrainedWeights.positionsOf(architecture);
        }

        /** Sets the gradient of the whole network, and returns the loss. */
        double learn(List<DrawnImage> drawn, SplittableRandom random) {
            float[] weights = whole.parameters().values();
            float[] ownWeights = new float[positions.length];
            for (int i = 0; i < positions.length; i++) {
                ownWeights[i] = weights[positions[i]];
            }
            network.parameters().assign(ownWeights);
            network.parameters().zeroGradients();
            double loss = accumulateGradients(drawn, random);

            float[] ownGradients = network.parameters().gradients();
            float[] gradients = new float[weights.length];
            for (int i = 0; i < positions.length; i++) {
                gradients[positions[i]] = ownGradients[i];
            }
            whole.parameters().assignGradients(gradients);
            return loss;
        }

        private double accumulateGradients(List<DrawnImage> drawn, SplittableRandom random) {
            FloatTensor clean =
                    FloatTensor.stack(drawn.stream().map(DrawnImage::image).toList());
            NoisyBatch conditions = NoisyBatch.ofMeans(
                    FloatTensor.stack(
                            drawn.stream().map(one -> one.mask().oneHot()).toList()),
                    FloatTensor.stack(drawn.stream().map(DrawnImage::context).toList()),
                    new int[drawn.size()],
                    drawn.stream().map(DrawnImage::means).toList());
            float[] sigmas = Diffusion.trainingLevels(random, drawn.size());
            FloatTensor noisy = Diffusion.addNoise(clean, sigmas, Diffusion.noise(random, clean.shape()));
            FloatTensor fixed = conditions.fixed();
            FloatTensor weights = FloatTensor.generate(i -> 1 - fixed.at(i), fixed.shape());
            return network.accumulateGradients(conditions.with(noisy, sigmas), clean, weights);
        }
    }
}
