package org.asyndgan.experiment;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.DoubleSupplier;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.LazyList;
import org.asyndgan.core.generator.CentralGenerator;
import org.asyndgan.core.generator.References;
import org.asyndgan.core.protocol.ExchangedBytes;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.core.segmentation.FederatedTraining;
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
import org.asyndgan.imaging.metric.PatientScore;
import org.asyndgan.imaging.metric.RandomFeatures;
import org.asyndgan.nn.backend.MemoryEstimate;

/**
 * Trains and evaluates the U-Nets of one seed and fold, and the GANs that generate their training data.
 *
 * <p>A result depends only on the settings and its {@link TrainingSet}. Finished results are cached in the folder;
 * interrupted training restarts from the beginning. Different baselines may be scored concurrently.
 */
public final class Comparison {

    private static final int PICTURES = 6;
    private static final int MAX_COMPARED = 1000;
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
        var settings =
                new ExperimentSettings(run, data, summary, List.of(), List.of(), 0, Optional.empty(), References.NONE);
        return new Comparison(settings, new ResultFolder(results), TrainingSet.baselines(settings.sites()));
    }

    /**
     * Trains a U-Net on a training set and returns its score.
     *
     * @param synthetic the set's synthetic samples; empty if it has none
     * @param steps receives the number of each step, from 1; an exception thrown by it aborts training
     */
    public UNetScore score(TrainingSet set, List<TrainingSample> synthetic, LongConsumer steps) {
        return folder.computeIfAbsent(
                        UNetResult.file(set.name(), run.seed()),
                        UNetResult.class,
                        () -> trainUNet(set, synthetic, steps))
                .score();
    }

    private UNetResult trainUNet(TrainingSet set, List<TrainingSample> synthetic, LongConsumer steps) {
        if (set.isFederated()) {
            try (FederatedTraining federation = new FederatedTraining(run, real)) {
                Curve losses = train(set, federation::step, steps);
                return evaluate(set, federation.global(), losses, federation.exchanged());
            }
        }
        List<TrainingSample> realSamples =
                LazyList.concat(set.realSites().stream().map(real::training).toList());
        try (SegmentationTraining uNet = new SegmentationTraining(run, validation(set))) {
            uNet.learnFrom(synthetic, realSamples);
            return evaluate(set, uNet, train(set, uNet::step, steps), Map.of());
        }
    }

    /** The samples that select a U-Net's weights. A single site has only its own. */
    List<TrainingSample> validation(TrainingSet set) {
        return set.isOfOneSite() ? real.validation(set.realSites().get(0)) : real.validation();
    }

    private Curve train(TrainingSet set, DoubleSupplier step, LongConsumer steps) {
        List<Double> losses = new ArrayList<>();
        while (losses.size() < run.segmentation().steps()) {
            losses.add(step.getAsDouble());
            steps.accept(losses.size());
        }
        return Curve.bySteps(set.name(), losses);
    }

    private UNetResult evaluate(
            TrainingSet set, SegmentationTraining uNet, Curve losses, Map<String, ExchangedBytes> exchanged) {
        return new UNetResult(ofTarget(uNet.score(set.name(), test)), losses, segmentations(uNet), exchanged);
    }

    private UNetScore ofTarget(UNetScore all) {
        List<String> target =
                settings.targetClasses().stream().map(run.classTable()::name).toList();
        if (target.size() == run.image().labels().size() - 1) {
            return all;
        }
        Map<String, List<PatientScore>> patients = new TreeMap<>(all.patients());
        patients.replaceAll(
                (site, tested) -> tested.stream().map(one -> one.only(target)).toList());
        return UNetScore.of(all.name(), all.samples(), patients);
    }

    /** Renders the segmentations of test images in which the target covers more than 1 % of the pixels. */
    private List<String> segmentations(SegmentationTraining uNet) {
        Set<Integer> target = settings.targetClasses();
        List<TrainingSample> showing = LazyList.filter(
                LazyList.concat(real.examples().values()),
                sample -> 100
                                * target.stream()
                                        .mapToInt(k -> sample.labels().histogram()[k])
                                        .sum()
                        > sample.labels().size());
        return EvenlySpaced.of(showing, PICTURES).stream()
                .map(sample -> Picture.of(
                        sample.image(),
                        run.isRgb(),
                        sample.labels(),
                        uNet.predict(List.of(sample.image())).get(0),
                        target))
                .toList();
    }

    /** Returns the samples of a {@linkplain TrainingSet#synthetic source}; {@code trial} names the seed and fold. */
    List<TrainingSample> synthetic(String source, String trial, ExperimentObserver observer) {
        String file = "pairs/" + source + "-seed" + run.seed() + ".json";
        StoredCase[] stored = folder.computeIfAbsent(
                file,
                StoredCase[].class,
                () -> source.equals(TrainingSet.PAINTED) ? paint(trial, observer) : trainGan(source, trial, observer));
        return new LazyList<>(stored.length, i -> stored[i].decode(run));
    }

    private StoredCase[] paint(String trial, ExperimentObserver observer) {
        observer.stage(trial + ": painting masks");
        // A site with differential privacy withholds its body masks from the GAN, so the painter has none either.
        List<SiteDataset> sites = settings.siteFolders().stream()
                .map(this::load)
                .map(site -> settings.epsilon().isPresent() ? site.withoutBody() : site)
                .toList();
        return store(
                TrainingSet.PAINTED,
                PaintedDataset.of(run, settings.references(), sites),
                List.of(),
                Map.of(),
                observer);
    }

    private StoredCase[] trainGan(String gan, String trial, ExperimentObserver observer) {
        observer.stage(trial + ": GAN " + gan);
        try (InProcessTraining training = gan.equals(TrainingSet.POOLED_GAN) ? pooledGan() : asyndgan()) {
            List<TrainingSample> samples = training.finish(observer);
            training.copyCheckResults().forEach(observer::note);
            return store(gan, samples, training.losses(), training.exchanged(), observer);
        }
    }

    private StoredCase[] store(
            String source,
            List<TrainingSample> samples,
            List<Curve> losses,
            Map<String, ExchangedBytes> exchanged,
            ExperimentObserver observer) {
        StoredCase[] stored = samples.stream().map(StoredCase::of).toArray(StoredCase[]::new);
        List<TrainingSample> shown = EvenlySpaced.of(samples, PICTURES);
        GanResult result = new GanResult(
                losses,
                KernelDistance.of(features(real.training()), features(samples)),
                Picture.masksOf(shown),
                Picture.imagesOf(shown, run.isRgb(), "synthetic"),
                exchanged,
                Stream.of(stored)
                        .mapToLong(one -> (long) one.image.length + one.labels.length)
                        .sum());
        folder.writeJson(GanResult.file(source, run.seed()), result);
        observer.note(source + ": kernel distance " + TextTable.decimal(result.distance(), 4));
        return stored;
    }

    /** The kernel distance takes quadratic time, so it is computed on a subset. */
    private static List<double[]> features(List<TrainingSample> samples) {
        return TrainingSample.features(EvenlySpaced.of(samples, MAX_COMPARED));
    }

    /** Creates the pooled GAN, whose discriminator sees as many images per step as all AsynDGAN sites combined. */
    private InProcessTraining pooledGan() {
        List<SiteDataset> sites =
                settings.siteFolders().stream().map(this::load).toList();
        RunSettings pooled = run.with("batchSize", settings.imagesPerStep());
        return new InProcessTraining(pooled, settings.references(), List.of(SiteDataset.pooled("all", sites)));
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
        return new InProcessTraining(run, settings.references(), CentralGenerator.network(run), sites, copyChecks);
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
        if (sets.stream().anyMatch(set -> set.synthetic().isPresent())) {
            int side = run.patchSize();
            bytes += run.samples(settings.realSamples()) * CaseMemory.bytesPerSample(run.dataset());
            int rows = run.batchSize() * settings.sites().size();
            MemoryEstimate gan = run.generatorMemory(rows);
            for (SiteFolder site : settings.siteFolders()) {
                gan = gan.plus(run.discriminatorNetwork().memory(run.batchSize(), side, side))
                        .plusImages(CaseMemory.of(site, run.dataset()).kept());
            }
            gan.plusImages(bytes).require();
        }
        SegmentationTraining.memory(run).plusImages(bytes).require();
        if (sets.stream().anyMatch(TrainingSet::isFederated)) {
            FederatedTraining.memory(run, settings.sites().size())
                    .plusImages(bytes)
                    .require();
        }
    }

    /** The result of one U-Net, with {@linkplain Picture pictures} of some segmented test images. */
    record UNetResult(
            UNetScore score, Curve losses, List<String> segmentations, Map<String, ExchangedBytes> exchanged) {

        static String file(String set, long seed) {
            return "unets/" + set + "-seed" + seed + ".json";
        }
    }

    /**
     * The result of one GAN or the painter, with {@linkplain Picture pictures} of some masks and images.
     *
     * @param distance the kernel distance to the real training samples, computed on {@link RandomFeatures}
     */
    record GanResult(
            List<Curve> losses,
            double distance,
            List<String> masks,
            List<String> images,
            Map<String, ExchangedBytes> exchanged,
            long datasetBytes) {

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
