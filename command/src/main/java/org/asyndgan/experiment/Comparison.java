package org.asyndgan.experiment;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.core.generator.CentralGenerator;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.core.segmentation.SegmentationData;
import org.asyndgan.core.segmentation.SegmentationTraining;
import org.asyndgan.core.segmentation.TestSet;
import org.asyndgan.core.segmentation.UNetScore;
import org.asyndgan.core.site.CopyCheck;
import org.asyndgan.core.site.DpSgdSettings;
import org.asyndgan.core.site.LocalSite;
import org.asyndgan.core.site.PrivacyAccount;
import org.asyndgan.core.site.SharedMasks;
import org.asyndgan.experiment.LineChart.Curve;
import org.asyndgan.imaging.dataset.CaseMemory;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.metric.KernelDistance;
import org.asyndgan.imaging.metric.RandomFeatures;
import org.asyndgan.imaging.metric.SegmentationScore;
import org.asyndgan.nn.backend.MemoryEstimate;

/**
 * Trains and evaluates the U-Nets of one seed, and the GANs that generate their training data.
 *
 * <p>A result depends only on the settings and its {@link TrainingSet}. Finished results are cached in the folder;
 * interrupted training restarts from the beginning. Different baselines may be scored concurrently.
 */
public final class Comparison {

    private static final int PICTURES = 6;
    private static final int PRIVACY_BATCH = 8;
    private static final double PRIVACY_DELTA = 1e-5;

    private final ExperimentSettings settings;
    private final RunSettings run;
    private final ResultFolder folder;
    private final SegmentationData real;
    private final TestSet test;

    /** Checks that these training sets fit in memory, then loads the real samples. */
    Comparison(ExperimentSettings settings, ResultFolder folder, List<TrainingSet> sets) {
        this.settings = settings;
        this.run = settings.run();
        this.folder = folder;
        requireMemory(settings, sets);
        this.real = SegmentationData.load(run, settings.data().sites(), settings.sites());
        this.test = new TestSet(run, settings.data().sites(), settings.minObjectSize());
    }

    /**
     * Reads the real samples for {@link TrainingSet#baselines}, which are scored on all classes.
     *
     * @throws CodedException ADG-610 if the samples and a U-Net do not fit into memory
     */
    public static Comparison ofBaselines(RunSettings run, DatasetFolder data, DatasetSummary summary, Path results) {
        var settings = new ExperimentSettings(run, data, summary, List.of(), List.of(), 0, Optional.empty());
        return new Comparison(settings, new ResultFolder(results), TrainingSet.baselines(settings.sites()));
    }

    /**
     * Trains a U-Net on a baseline training set and returns its score.
     *
     * @param steps receives the number of each step, from 1; an exception thrown by it aborts training
     */
    public UNetScore score(TrainingSet baseline, LongConsumer steps) {
        return score(baseline, List.of(), steps);
    }

    UNetScore score(TrainingSet set, List<TrainingSample> synthetic, LongConsumer steps) {
        return folder.computeIfAbsent(
                        UNetResult.file(set, run.seed()), UNetResult.class, () -> trainUNet(set, synthetic, steps))
                .score();
    }

    private UNetResult trainUNet(TrainingSet set, List<TrainingSample> synthetic, LongConsumer steps) {
        List<TrainingSample> realSamples = set.realSites().stream()
                .flatMap(site -> real.training(site).stream())
                .toList();
        try (SegmentationTraining uNet = new SegmentationTraining(run, real.validation())) {
            uNet.learnFrom(synthetic, realSamples);
            List<Double> losses = new ArrayList<>();
            while (!uNet.isFinished()) {
                losses.add(uNet.step());
                steps.accept(uNet.steps());
            }
            return new UNetResult(
                    ofTarget(uNet.score(set.name(), test)), Curve.bySteps(set.name(), losses), segmentations(uNet));
        }
    }

    private UNetScore ofTarget(UNetScore all) {
        List<String> target =
                settings.targetClasses().stream().map(run.classTable()::name).toList();
        if (target.size() == run.image().labels().size() - 1) {
            return all;
        }
        Map<String, SegmentationScore> sites = new TreeMap<>();
        all.sites().forEach((site, score) -> sites.put(site, score.of(target)));
        return new UNetScore(all.name(), all.samples(), all.score().of(target), sites);
    }

    /** Renders the segmentations of test images in which the target covers more than 1 % of the pixels. */
    private List<String> segmentations(SegmentationTraining uNet) {
        Set<Integer> target = settings.targetClasses();
        List<TrainingSample> showing = real.examples().values().stream()
                .flatMap(List::stream)
                .filter(sample -> 100
                                * target.stream()
                                        .mapToInt(k -> sample.labels().histogram()[k])
                                        .sum()
                        > sample.labels().size())
                .toList();
        return EvenlySpaced.of(showing, PICTURES).stream()
                .map(sample -> Picture.of(
                        sample.image(),
                        run.isRgb(),
                        sample.labels(),
                        uNet.predict(List.of(sample.image())).get(0),
                        target))
                .toList();
    }

    List<TrainingSample> synthetic(String gan, ExperimentObserver observer) {
        String file = "pairs/" + gan + "-seed" + run.seed() + ".json";
        StoredCase[] stored = folder.computeIfAbsent(file, StoredCase[].class, () -> trainGan(gan, observer));
        return Stream.of(stored).map(sample -> sample.decode(run)).toList();
    }

    private StoredCase[] trainGan(String gan, ExperimentObserver observer) {
        observer.stage("seed " + run.seed() + ": GAN " + gan);
        try (InProcessTraining training = gan.equals(TrainingSet.POOLED_GAN) ? pooledGan() : asyndgan()) {
            List<TrainingSample> samples = training.finish(observer);
            List<TrainingSample> shown = EvenlySpaced.of(samples, PICTURES);
            GanResult result = new GanResult(
                    training.losses(),
                    KernelDistance.of(TrainingSample.features(real.training()), TrainingSample.features(samples)),
                    Picture.masksOf(shown),
                    Picture.imagesOf(shown, run.isRgb(), "synthetic"));
            folder.writeJson(GanResult.file(gan, run.seed()), result);
            observer.note(
                    gan + ", seed " + run.seed() + ": kernel distance " + TextTable.decimal(result.distance(), 4));
            training.copyCheckResults().forEach(observer::note);
            return samples.stream().map(StoredCase::of).toArray(StoredCase[]::new);
        }
    }

    /** Creates the pooled GAN, whose discriminator sees as many images per step as all AsynDGAN sites combined. */
    private InProcessTraining pooledGan() {
        List<SiteDataset> sites =
                settings.siteFolders().stream().map(this::load).toList();
        RunSettings pooled = run.with("batchSize", run.batchSize() * sites.size());
        return new InProcessTraining(pooled, List.of(SiteDataset.pooled("all", sites)));
    }

    private InProcessTraining asyndgan() {
        List<SiteDataset> images =
                settings.siteFolders().stream().map(this::load).toList();
        List<LocalSite> sites = images.stream().map(this::open).toList();
        CopyCheck.Mode mode = settings.epsilon().isEmpty() ? CopyCheck.Mode.REPORT : CopyCheck.Mode.OFF;
        Map<SiteId, CopyCheck> copyChecks = new TreeMap<>();
        for (int i = 0; i < sites.size(); i++) {
            SharedMasks masks = sites.get(i).masks();
            CopyCheck.of(mode, run, masks, images.get(i).patients())
                    .ifPresent(check -> copyChecks.put(masks.site(), check));
        }
        return new InProcessTraining(run, CentralGenerator.network(run), sites, copyChecks);
    }

    private LocalSite open(SiteDataset images) {
        byte[] secret = LocalSite.secretOf(run.seed(), new SiteId(images.site()));
        List<String> patients = images.patients();
        Optional<PrivacyAccount> account = settings.epsilon()
                .map(epsilon -> DpSgdSettings.plan(
                        images.trainSize(), patients, PRIVACY_BATCH, epsilon, PRIVACY_DELTA, run.steps()))
                .map(training -> PrivacyAccount.planned(training, secret));
        return LocalSite.of(run, images, secret, account);
    }

    private SiteDataset load(SiteFolder site) {
        return SiteDataset.load(site, run.classTable(), run.dataset());
    }

    /** Fails with ADG-610 if the samples of these sets do not fit in memory together with a GAN or a U-Net. */
    public static void requireMemory(ExperimentSettings settings, List<TrainingSet> sets) {
        RunSettings run = settings.run();
        long bytes = SegmentationData.heapBytes(run, settings.data().sites(), settings.sites());
        if (sets.stream().anyMatch(set -> set.gan().isPresent())) {
            int side = run.image().size();
            int samples = run.generator().samples();
            bytes += (samples > 0 ? samples : settings.realSamples()) * CaseMemory.bytesPerSample(run.dataset());
            int rows = run.batchSize() * settings.sites().size();
            MemoryEstimate gan = run.generatorNetwork().memory(rows, side, side);
            for (SiteFolder site : settings.siteFolders()) {
                gan = gan.plus(run.discriminatorNetwork().memory(run.batchSize(), side, side))
                        .plusImages(CaseMemory.of(site, run.dataset()).kept());
            }
            gan.plusImages(bytes).require();
        }
        SegmentationTraining.memory(run).plusImages(bytes).require();
    }

    /** The result of one U-Net, with {@linkplain Picture pictures} of some segmented test images. */
    record UNetResult(UNetScore score, Curve losses, List<String> segmentations) {

        static String file(TrainingSet set, long seed) {
            return "unets/" + set.name() + "-seed" + seed + ".json";
        }
    }

    /**
     * The result of one GAN, with {@linkplain Picture pictures} of some masks and images.
     *
     * @param distance the kernel distance to the real training samples, computed on {@link RandomFeatures}
     */
    record GanResult(List<Curve> losses, double distance, List<String> masks, List<String> images) {

        static String file(String gan, long seed) {
            return "gans/" + gan + "-seed" + seed + ".json";
        }
    }

    @SuppressWarnings("ArrayRecordComponent") // Jackson writes byte arrays as Base64; never compared
    record StoredCase(byte[] image, byte[] labels) {

        static StoredCase of(TrainingSample sample) {
            return new StoredCase(
                    EightBit.encode(sample.image()), sample.labels().toArray());
        }

        TrainingSample decode(RunSettings run) {
            int side = run.image().size();
            return new TrainingSample(
                    EightBit.decode(image, run.channels(), side, side),
                    LabelMap.adopt(side, side, run.image().labels().size(), labels));
        }
    }
}
