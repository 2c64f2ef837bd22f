package org.asyndgan.lab.bench;

import java.util.Collections;
import java.util.SplittableRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.SliceContext;
import org.asyndgan.lab.bench.Setting.Size;
import org.asyndgan.nn.diffusion.BodyMeans;
import org.asyndgan.nn.diffusion.Denoiser;
import org.asyndgan.nn.diffusion.DenoiserTrainer;
import org.asyndgan.nn.diffusion.DenoisingNetwork;
import org.asyndgan.nn.diffusion.Diffusion;
import org.asyndgan.nn.diffusion.NoiseSchedule;
import org.asyndgan.nn.diffusion.NoisyBatch;

/** The denoiser's work on the current engine, with five mask classes. */
final class DenoiserSteps {

    private static final int CLASSES = 5;

    private final SplittableRandom random = new SplittableRandom(1);
    private final float[] classWeights = Diffusion.classWeights(new long[] {16, 8, 4, 2, 1});
    private final DenoisingNetwork network;
    private final DenoiserTrainer trainer;
    private final FloatTensor images;
    private final FloatTensor masks;
    private final BodyMeans means;
    private final int[] styles;

    DenoiserSteps(Size size) {
        int side = size.side();
        network = new DenoisingNetwork(new Denoiser(size.channels(), CLASSES - 1, 1), 1);
        trainer = new DenoiserTrainer(network, DenoiserTrainer.Rates.FINE_TUNING);
        images = Diffusion.noise(random, size.batch(), size.channels(), side, side)
                .clipped();
        masks = EngineSteps.masks(size, CLASSES);
        means = new BodyMeans(
                FloatTensor.zeros(BodyMeans.REGIONS, size.channels()),
                /* hasBodies= */ false,
                /* isOutsideConstant= */ false);
        styles = new int[size.batch()];
    }

    void train() {
        float[] sigmas = Diffusion.trainingLevels(random, styles.length);
        FloatTensor noisy = Diffusion.addNoise(images, sigmas, noise());
        network.accumulateGradients(
                conditions().with(noisy, sigmas), images, Diffusion.pixelWeights(masks, classWeights));
        trainer.step(0);
    }

    void sample() {
        NoiseSchedule.DEFAULT.sample(network::denoise, conditions(), level -> noise());
    }

    private NoisyBatch conditions() {
        FloatTensor context = FloatTensor.stack(Collections.nCopies(styles.length, SliceContext.none(masks.dim(2))));
        return NoisyBatch.ofMeans(masks, context, styles, means);
    }

    private FloatTensor noise() {
        return Diffusion.noise(random, images.shape());
    }
}
