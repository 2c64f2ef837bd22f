package org.asyndgan.lab.experiment;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Seed;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.secret.SimulatedSecret;
import org.asyndgan.imaging.dataset.Augmentation;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.nn.architecture.DiscriminatorKind;
import org.asyndgan.nn.architecture.GeneratorArchitecture;
import org.asyndgan.nn.architecture.GeneratorKind;
import org.asyndgan.nn.architecture.Perceptron;
import org.asyndgan.nn.architecture.ResnetGenerator;
import org.asyndgan.nn.device.DiscriminatorBatch;
import org.asyndgan.nn.loss.AdversarialLoss;
import org.asyndgan.nn.loss.PatchLoss;
import org.asyndgan.nn.network.Architecture;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.segmentation.evaluation.ExperimentObserver;

/**
 * Trains the paper's GANs Syn-All, Syn-Subset-1 to 3 and AsynDGAN with the {@link InProcessTraining} used for images.
 *
 * <p>A site's image is a square of independent samples y from its distribution, and its mask is the site's number,
 * which is the condition x. The networks are perceptrons that see one position at a time. Their input is y / 8
 * quantised to 8 bits, which changes a Wasserstein distance by at most 0.03.
 */
public final class Gaussians {

    static final double SCALE = 8;

    private static final int SITES = 3;
    private static final int SIDE = 16;
    private static final int IMAGES = 40;
    private static final Architecture GENERATOR =
            new Perceptron(SITES, 2, 32, 2, 1, true).named(ResnetGenerator.MASK, GeneratorArchitecture.IMAGE);
    private static final Architecture DISCRIMINATOR =
            new Perceptron(SITES + 1, 0, 32, 2, 1, false).named(DiscriminatorBatch.MASK_AND_IMAGE, PatchLoss.PATCHES);
    private static final RunSettings RUN = RunSettings.DEFAULT
            .with("mode", FoldMode.SYNC)
            .with("loss", AdversarialLoss.CROSS_ENTROPY)
            .with("learningRate", 0.002)
            .with("image.size", SIDE)
            .with("image.labels", List.of(0, 1, 2))
            .with("image.symmetry", Augmentation.NONE)
            .with("generator.kind", GeneratorKind.TRANSPOSED)
            .with("generator.siteCode", 0)
            .with("generator.averaging", 0.99)
            .with(Map.of("generator.samples", SITES * IMAGES, "generator.realMasks", true))
            .with("discriminator.kind", DiscriminatorKind.PATCH)
            .with("discriminator.learningRate", 0.002);

    private Gaussians() {}

    /**
     * Trains each GAN with consecutive seeds, starting at 1.
     *
     * @throws IllegalArgumentException if steps or seeds are below 1
     */
    public static GaussianResults run(long steps, int seeds, ExperimentObserver observer) {
        if (seeds < 1) {
            throw new IllegalArgumentException("--seeds " + seeds + " must be 1 or more");
        }
        List<List<TrainingSample>> images =
                IntStream.range(0, SITES).mapToObj(Gaussians::imagesOf).toList();
        List<SiteDataset> sites = IntStream.range(0, SITES)
                .mapToObj(site -> SiteDataset.of("site-" + (site + 1), RUN.dataset(), images.get(site)))
                .toList();
        Map<String, List<SiteDataset>> gans = new LinkedHashMap<>();
        gans.put(GaussianResults.POOLED, List.of(SiteDataset.of("all", RUN.dataset(), LazyList.concat(images))));
        sites.forEach(site -> gans.put(GaussianResults.SUBSET + (sites.indexOf(site) + 1), List.of(site)));
        gans.put(GaussianResults.ASYNDGAN, sites);
        Map<String, List<double[]>> samples = new LinkedHashMap<>();
        gans.forEach((name, data) -> {
            for (long seed = 1; seed <= seeds; seed++) {
                // Every GAN sees three images per step.
                RunSettings run = RUN.with(Map.of("steps", steps, "seed", seed, "batchSize", SITES / data.size()));
                observer.stage(name + ", seed " + seed);
                samples.computeIfAbsent(name, first -> new ArrayList<>()).add(train(run, data, observer));
            }
        });
        return new GaussianResults(samples);
    }

    private static List<TrainingSample> imagesOf(int site) {
        var part = Mixture.PAPER.parts().get(site);
        SplittableRandom random = new Seed(17).at("gaussian").at(site).random();
        List<TrainingSample> images = new ArrayList<>();
        for (int i = 0; i < IMAGES; i++) {
            float[] values = new float[SIDE * SIDE];

            for (int p = 0; p < values.length; p++) {
                double y = part.getMean() + part.getStandardDeviation() * random.nextGaussian();
                values[p] = (float) Math.max(-1, Math.min(1, y / SCALE));
            }
            images.add(new TrainingSample(
                    FloatTensor.adopt(values, 1, SIDE, SIDE), LabelMap.generate(SIDE, SIDE, SITES, p -> site)));
        }
        return images;
    }

    private static double[] train(RunSettings run, List<SiteDataset> data, ExperimentObserver observer) {
        Seed weights = new Seed(run.seed()).at("game");
        List<LocalSite> sites = new ArrayList<>();
        for (SiteDataset site : data) {
            byte[] secret = SimulatedSecret.of(run.seed(), new SiteId(site.site()));
            Network discriminator = DISCRIMINATOR.open(
                    weights.at("site").at(site.site()).at("weights").value());
            sites.add(LocalSite.of(run, site, secret, discriminator));
        }
        Network generator = GENERATOR.open(weights.at("generator").value());
        try (InProcessTraining gan = new InProcessTraining(run, generator, sites)) {
            return gan.finish(observer).stream()
                    .map(TrainingSample::image)
                    .flatMapToDouble(image -> IntStream.range(0, image.size()).mapToDouble(p -> image.at(p) * SCALE))
                    .toArray();
        }
    }
}
