package org.asyndgan.lab.experiment;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.LazyList;
import org.asyndgan.cli.ContactSheet;
import org.asyndgan.cli.report.VolumeComparison;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserGuard;
import org.asyndgan.discriminator.algorithm.gradient.DpSgdSettings;
import org.asyndgan.discriminator.algorithm.gradient.PrivacyAccount;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.privacy.SimulatedSecret;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.Split;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.metric.KernelDistance;
import org.asyndgan.imaging.metric.RandomFeatures;
import org.asyndgan.protocol.ExchangedBytes;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.segmentation.algorithm.SegmentationData;
import org.asyndgan.segmentation.algorithm.TrainingSet;
import org.asyndgan.segmentation.evaluation.ExperimentObserver;
import org.asyndgan.segmentation.evaluation.ExperimentSettings;
import org.asyndgan.segmentation.evaluation.LineChart.Curve;
import org.asyndgan.segmentation.evaluation.Picture;
import org.asyndgan.segmentation.evaluation.ResultFolder;
import org.asyndgan.segmentation.evaluation.TextTable;

/** Trains the GANs of one seed and fold. Finished data sets are cached in the folder. */
final class SyntheticSources {

    private static final int PICTURES = 6;
    private static final int SHEET_ROWS = 5;
    private static final int SHEET_CANDIDATES = 200;
    private static final int MAX_COMPARED = 1000;
    private static final int PRIVACY_BATCH = 8;
    private static final double PRIVACY_DELTA = 1e-5;

    /** The paper's ten sites have three or four patients each. */
    private static final DenoiserGuard SMALL_SITE_GUARD = new DenoiserGuard(2, /* restrainsTraining= */ true);

    private final ExperimentSettings settings;
    private final RunSettings run;
    private final ResultFolder folder;
    private final SegmentationData real;

    SyntheticSources(ExperimentSettings settings, ResultFolder folder, SegmentationData real) {
        this.settings = settings;
        this.run = settings.run();
        this.folder = folder;
        this.real = real;
    }

    /** Returns the samples of a {@linkplain TrainingSet#synthetic source}; {@code trial} names the seed and fold. */
    List<TrainingSample> synthetic(TrainingSet source, String trial, ExperimentObserver observer) {
        String file = "pairs/" + source.name() + "-seed" + run.seed() + ".json";
        StoredCase[] stored = folder.computeIfAbsent(file, StoredCase[].class, () -> trainGan(source, trial, observer));
        return new LazyList<>(stored.length, i -> stored[i].decode(run));
    }

    private StoredCase[] trainGan(TrainingSet gan, String trial, ExperimentObserver observer) {
        observer.stage(trial + ": GAN " + gan.name());
        try (InProcessTraining training = gan.equals(TrainingSet.POOLED_GAN)
                ? pooledGan()
                : asyndgan(gan.equals(TrainingSet.DRAFT) ? withoutRefiner() : run)) {
            training.denoiserVerdicts().forEach(observer::note);
            List<List<TrainingSample>> cases = training.finish(observer);
            List<TrainingSample> samples = cases.stream().flatMap(List::stream).toList();
            if (cases.size() < samples.size()) {
                observer.note(new VolumeComparison(run, cases, realVolumes()).describe());
            }
            training.copyCheckResults().forEach(observer::note);
            return store(gan, samples, training.losses(), training.exchanged(), observer);
        }
    }

    private List<List<TrainingSample>> realVolumes() {
        return LazyList.concat(settings.siteFolders().stream()
                .map(site -> load(site).caseSamples(Split.TRAIN, run.image().sliceSpacing()))
                .toList());
    }

    private StoredCase[] store(
            TrainingSet source,
            List<TrainingSample> samples,
            List<Curve> losses,
            Map<String, ExchangedBytes> exchanged,
            ExperimentObserver observer) {
        StoredCase[] stored = samples.stream().map(StoredCase::of).toArray(StoredCase[]::new);
        List<TrainingSample> shown = EvenlySpaced.of(samples, PICTURES);
        GanResult result = new GanResult(
                losses,
                KernelDistance.of(features(real.training()), features(samples)),
                Picture.masksOf(shown, run),
                Picture.imagesOf(shown, run.isRgb(), "synthetic"),
                exchanged,
                Stream.of(stored)
                        .mapToLong(one -> (long) one.image.length + one.labels.length)
                        .sum());
        folder.writeJson(GanResult.file(source, run.seed()), result);
        List<List<TrainingSample>> bands =
                List.of(EvenlySpaced.of(real.training(), SHEET_CANDIDATES), EvenlySpaced.of(samples, SHEET_CANDIDATES));
        folder.write(GanResult.sheet(source, run.seed()), file -> ContactSheet.write(file, bands, SHEET_ROWS, run));
        observer.note(source.name() + ": kernel distance " + TextTable.decimal(result.distance(), 4));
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
        return new InProcessTraining(pooled, List.of(SiteDataset.pooled("all", sites)));
    }

    /** The same draft, followed by the one step that a run needs, after which the refiner still changes almost nothing. */
    private RunSettings withoutRefiner() {
        return run.with(Map.of("draft.steps", run.draftSteps(), "steps", run.draftSteps() + 1));
    }

    private InProcessTraining asyndgan(RunSettings trained) {
        List<SiteDataset> images =
                settings.siteFolders().stream().map(this::load).toList();
        List<LocalSite> sites = images.stream().map(this::open).toList();
        CopyCheck.Mode mode = settings.epsilon().isEmpty() ? CopyCheck.Mode.PAUSE : CopyCheck.Mode.OFF;
        Map<SiteId, CopyCheck> copyChecks = new TreeMap<>();
        for (int i = 0; i < sites.size(); i++) {
            SharedMasks masks = sites.get(i).masks();
            CopyCheck.of(mode, run, masks, images.get(i).patients())
                    .ifPresent(check -> copyChecks.put(masks.site(), check));
        }
        return new InProcessTraining(trained, CentralGenerator.network(trained), sites, copyChecks);
    }

    private LocalSite open(SiteDataset images) {
        byte[] secret = SimulatedSecret.of(run.seed(), new SiteId(images.site()));
        List<String> patients = images.patients();
        Optional<PrivacyAccount> account = settings.epsilon()
                .map(epsilon -> DpSgdSettings.plan(
                        images.trainSize(), patients, PRIVACY_BATCH, epsilon, PRIVACY_DELTA, run.steps()))
                .map(training -> PrivacyAccount.planned(training, secret));
        LocalSite site = LocalSite.of(run, images, secret, account);
        return settings.isRegrouped() ? site.with(site.denoiserPlan().with(SMALL_SITE_GUARD)) : site;
    }

    private SiteDataset load(SiteFolder site) {
        return SiteDataset.load(site, run.classTable(), run.dataset());
    }

    /**
     * The result of one GAN, with {@linkplain Picture pictures} of some masks and images.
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

        static String file(TrainingSet gan, long seed) {
            return "gans/" + gan.name() + "-seed" + seed + ".json";
        }

        /** The contact sheet, with real images above synthetic ones. */
        static String sheet(TrainingSet gan, long seed) {
            return "sheets/" + gan.name() + "-seed" + seed + ".png";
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
