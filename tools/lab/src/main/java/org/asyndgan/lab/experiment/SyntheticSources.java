package org.asyndgan.lab.experiment;

import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.LazyList;
import org.asyndgan.cli.ContactSheet;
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
    private final Set<TrainingSet> wanted;

    /** The synthetic samples of all {@code sets} come from one training of AsynDGAN, apart from the pooled GAN's. */
    SyntheticSources(ExperimentSettings settings, ResultFolder folder, SegmentationData real, List<TrainingSet> sets) {
        this.settings = settings;
        this.run = settings.run();
        this.folder = folder;
        this.real = real;
        this.wanted = sets.stream().flatMap(set -> set.synthetic().stream()).collect(Collectors.toSet());
    }

    /** Returns the samples of a set's {@linkplain TrainingSet#synthetic source}; {@code trial} names the seed and fold. */
    List<TrainingSample> synthetic(TrainingSet source, String trial, ExperimentObserver observer) {
        if (isMissing(source)) {
            boolean isPooled = source.equals(TrainingSet.POOLED_GAN);
            observer.stage(trial + ": GAN " + (isPooled ? source : TrainingSet.ASYNDGAN).name());
            try (InProcessTraining training = isPooled ? pooledGan() : asyndgan()) {
                training.denoiserVerdicts().forEach(observer::note);
                if (isPooled) {
                    store(source, training.finish(observer), training, observer);
                } else {
                    storeMissingSets(training, observer);
                }
                training.copyCheckResults().forEach(observer::note);
            }
        }
        StoredCase[] stored = folder.find(fileOf(source), StoredCase[].class).orElseThrow();
        return new LazyList<>(stored.length, i -> stored[i].decode(run));
    }

    private void storeMissingSets(InProcessTraining training, ExperimentObserver observer) {
        if (isMissing(TrainingSet.DRAFT)) {
            // After its first step, the refiner still changes almost nothing.
            training.runTo(run.draftSteps() + 1, observer);
            store(TrainingSet.DRAFT, training.generate(run.generator().realMasks()), training, observer);
        }
        if (isMissing(TrainingSet.ASYNDGAN)) {
            store(TrainingSet.ASYNDGAN, training.finish(observer), training, observer);
        }
        if (isMissing(TrainingSet.REAL_MASKS)) {
            training.runTo(run.steps(), observer);
            store(TrainingSet.REAL_MASKS, training.generate(/* hasRealMasks= */ true), training, observer);
        }
    }

    private boolean isMissing(TrainingSet source) {
        return wanted.contains(source) && !Files.exists(folder.path().resolve(fileOf(source)));
    }

    private String fileOf(TrainingSet source) {
        return "pairs/" + source.name() + "-seed" + run.seed() + ".json";
    }

    private List<List<TrainingSample>> realVolumes() {
        return LazyList.concat(settings.siteFolders().stream()
                .map(site -> load(site).caseSamples(Split.TRAIN, run.image().sliceSpacing()))
                .toList());
    }

    private void store(
            TrainingSet source,
            List<List<TrainingSample>> cases,
            InProcessTraining training,
            ExperimentObserver observer) {
        List<TrainingSample> samples = LazyList.concat(cases);
        if (cases.size() < samples.size()) {
            double ratio = SliceDifference.of(cases) / SliceDifference.of(realVolumes());
            observer.note(source.name() + ": neighbouring slices differ " + TextTable.decimal(ratio, 2)
                    + " times as much as real ones.");
        }
        StoredCase[] stored = samples.stream().map(StoredCase::of).toArray(StoredCase[]::new);
        List<TrainingSample> shown = EvenlySpaced.of(samples, PICTURES);
        GanResult result = new GanResult(
                training.losses(),
                KernelDistance.of(features(real.training()), features(samples)),
                Picture.masksOf(shown, run),
                Picture.imagesOf(shown, run.isRgb(), "synthetic"),
                training.exchanged(),
                Stream.of(stored)
                        .mapToLong(one -> (long) one.image.length + one.labels.length)
                        .sum());
        folder.writeJson(GanResult.file(source, run.seed()), result);
        List<List<TrainingSample>> bands =
                List.of(EvenlySpaced.of(real.training(), SHEET_CANDIDATES), EvenlySpaced.of(samples, SHEET_CANDIDATES));
        folder.write(GanResult.sheet(source, run.seed()), file -> ContactSheet.write(file, bands, SHEET_ROWS, run));
        observer.note(source.name() + ": kernel distance " + TextTable.decimal(result.distance(), 4));
        folder.writeJson(fileOf(source), stored);
    }

    /** The kernel distance takes quadratic time, so it is computed on a subset. */
    private static List<double[]> features(List<TrainingSample> samples) {
        var features = new RandomFeatures(
                samples.get(0).image().dim(0), samples.get(0).labels().classes());
        return EvenlySpaced.of(samples, MAX_COMPARED).stream()
                .map(sample -> features.of(sample.image(), sample.labels()))
                .toList();
    }

    /** Creates the pooled GAN, whose discriminator sees as many images per step as all AsynDGAN sites combined. */
    private InProcessTraining pooledGan() {
        List<SiteDataset> sites =
                settings.siteFolders().stream().map(this::load).toList();
        RunSettings pooled = run.with("batchSize", settings.imagesPerStep());
        return new InProcessTraining(pooled, List.of(SiteDataset.pooled("all", sites)));
    }

    private InProcessTraining asyndgan() {
        List<SiteDataset> images =
                settings.siteFolders().stream().map(this::load).toList();
        List<LocalSite> sites = images.stream().map(this::open).toList();
        CopyCheck.Mode mode = settings.epsilon().isEmpty() ? CopyCheck.Mode.PAUSE : CopyCheck.Mode.OFF;
        Map<SiteId, CopyCheck> copyChecks = new TreeMap<>();
        for (int i = 0; i < sites.size(); i++) {
            SharedMasks masks = sites.get(i).masks();
            CopyCheck.of(mode, run, masks).ifPresent(check -> copyChecks.put(masks.site(), check));
        }
        return new InProcessTraining(run, CentralGenerator.network(run), sites, copyChecks);
    }

    private LocalSite open(SiteDataset images) {
        byte[] secret = SimulatedSecret.of(run.seed(), new SiteId(images.site()));
        List<String> patients = images.patients();
        Optional<PrivacyAccount> account = settings.epsilon()
                .map(epsilon -> DpSgdSettings.plan(
                        images.trainSize(), patients, PRIVACY_BATCH, epsilon, PRIVACY_DELTA, run.steps()))
                .map(training -> PrivacyAccount.planned(training, secret));
        LocalSite site = LocalSite.of(run, images, secret, account);
        return site.with(site.denoiserPlan().with(guard(settings)));
    }

    /** The rules under which the experiment's sites train their denoisers. */
    static DenoiserGuard guard(ExperimentSettings settings) {
        return settings.isRegrouped() ? SMALL_SITE_GUARD : DenoiserGuard.STANDARD;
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
