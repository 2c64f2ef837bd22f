package org.asyndgan.segmentation.evaluation;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.LazyList;
import org.asyndgan.imaging.dataset.CaseMemory;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.Split;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.nn.backend.MemoryEstimate;
import org.asyndgan.protocol.ExchangedBytes;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.segmentation.algorithm.SegmentationData;
import org.asyndgan.segmentation.algorithm.SegmentationTraining;
import org.asyndgan.segmentation.algorithm.TestSet;
import org.asyndgan.segmentation.algorithm.TrainingSet;
import org.asyndgan.segmentation.algorithm.UNetScore;
import org.asyndgan.segmentation.algorithm.dice.PatientScore;
import org.asyndgan.segmentation.evaluation.LineChart.Curve;

/**
 * Trains and evaluates the U-Nets of one seed and fold.
 *
 * <p>A result depends only on the settings and its {@link TrainingSet}. Finished results are cached in a folder;
 * interrupted training restarts from the beginning. Different baselines may be scored concurrently.
 */
public final class Comparison {

    private static final int PICTURES = 6;

    private final ExperimentSettings settings;
    private final RunSettings run;
    private final Function<TrainingSet, ResultFolder> folders;
    private final SegmentationData real;
    private final TestSet test;

    /** The results of pre-training, which the sites share if they select their weights on the same samples. */
    private final Map<Training, float[]> finishedWeights = new ConcurrentHashMap<>();

    /**
     * Checks that these training sets fit in memory, then loads the real samples.
     *
     * @param folders gives the folder that caches the result of a set
     */
    public Comparison(
            ExperimentSettings settings, Function<TrainingSet, ResultFolder> folders, List<TrainingSet> sets) {
        this(settings, folders, load(settings, sets));
    }

    /** Compares on real samples that the caller has loaded for the settings' sites. */
    public Comparison(ExperimentSettings settings, Function<TrainingSet, ResultFolder> folders, SegmentationData real) {
        this.settings = settings;
        this.run = settings.run();
        this.folders = folders;
        this.real = real;
        this.test = new TestSet(run, settings.data().sites());
    }

    private static SegmentationData load(ExperimentSettings settings, List<TrainingSet> sets) {
        requireMemory(settings, sets);
        return SegmentationData.load(settings.run(), settings.data().sites(), settings.sites());
    }

    /**
     * Reads the real samples for {@link TrainingSet#baselines}, which are scored on all classes.
     *
     * @throws CodedException ADG-610 if the samples and a U-Net do not fit into memory
     */
    public static Comparison ofBaselines(RunSettings run, DatasetFolder data, DatasetSummary summary, Path results) {
        var settings = new ExperimentSettings(run, data, summary, List.of(), List.of(), Optional.empty());
        return new Comparison(settings, set -> new ResultFolder(results), TrainingSet.baselines(settings.sites()));
    }

    /**
     * Trains a U-Net on a training set other than {@link TrainingSet#FEDAVG}, and returns its score.
     *
     * @param synthetic the samples of the set's {@linkplain TrainingSet#synthetic source}, the same in every call; empty
     *     if it has none
     * @param steps receives the number of each step, from 1, and before them those of a pre-training that is not
     *     reused; an exception thrown by it aborts training
     */
    public UNetScore score(TrainingSet set, List<TrainingSample> synthetic, LongConsumer steps) {
        return folders.apply(set)
                .computeIfAbsent(
                        UNetResult.file(set, run.seed()), UNetResult.class, () -> trainUNet(set, synthetic, steps))
                .score();
    }

    private UNetResult trainUNet(TrainingSet set, List<TrainingSample> synthetic, LongConsumer steps) {
        Optional<TrainingSet> first = set.pretraining();
        Optional<float[]> weights = first.map(source -> finishedWeights.computeIfAbsent(
                new Training(source, validationSites(set)),
                key -> pretrain(source, synthetic, validation(set), steps)));
        try (SegmentationTraining uNet = new SegmentationTraining(run, validation(set))) {
            if (weights.isPresent()) {
                uNet.fineTune(weights.get(), samples(first.orElseThrow(), synthetic), samples(set, synthetic));
            } else {
                uNet.learnFrom(samples(set, synthetic));
            }
            Curve losses = train(set, uNet::step, steps);
            if (set.equals(TrainingSet.ASYNDGAN) || set.equals(TrainingSet.REAL_ALL)) {
                finishedWeights.put(
                        new Training(set, validationSites(set)),
                        uNet.parameters().values());
            }
            return evaluate(set, uNet, losses, Map.of());
        }
    }

    private float[] pretrain(
            TrainingSet source, List<TrainingSample> synthetic, List<TrainingSample> validation, LongConsumer steps) {
        try (SegmentationTraining uNet = new SegmentationTraining(run, validation)) {
            uNet.learnFrom(samples(source, synthetic));
            while (!uNet.isFinished()) {
                uNet.step();
                steps.accept(uNet.steps());
            }
            return uNet.parameters().values();
        }
    }

    /** The samples of a set, without those of its pre-training. */
    private List<TrainingSample> samples(TrainingSet set, List<TrainingSample> synthetic) {
        if (set.kind().isPerSite()) {
            return LazyList.concat(set.ownSites().stream().map(real::training).toList());
        }
        return set.synthetic().isPresent() ? synthetic : real.training();
    }

    /** The samples that select a U-Net's weights. A single site has only its own, also in pre-training. */
    public List<TrainingSample> validation(TrainingSet set) {
        return LazyList.concat(
                validationSites(set).stream().map(real::validation).toList());
    }

    private List<String> validationSites(TrainingSet set) {
        return real.validationBySite().keySet().stream()
                .filter(site -> !set.kind().isPerSite() || set.ownSites().contains(site))
                .toList();
    }

    /** Takes all steps of a U-Net, and returns their losses. */
    public Curve train(TrainingSet set, DoubleSupplier step, LongConsumer steps) {
        List<Double> losses = new ArrayList<>();
        while (losses.size() < run.segmentation().steps()) {
            losses.add(step.getAsDouble());
            steps.accept(losses.size());
        }
        return Curve.bySteps(set.name(), losses);
    }

    /** Scores a trained U-Net on the test cases. */
    public UNetResult evaluate(
            TrainingSet set, SegmentationTraining uNet, Curve losses, Map<String, ExchangedBytes> exchanged) {
        return new UNetResult(ofTarget(uNet.score(set, test)), losses, segmentations(uNet), exchanged);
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
        return UNetScore.of(all.trainedOn(), all.samples(), patients);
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

    public SegmentationData real() {
        return real;
    }

    /** Fails with ADG-620 if a patient of this site has both training and test cases. */
    public static void requireDisjointPatients(SiteFolder site) {
        Set<String> both = site.patients(Split.TRAIN);
        both.retainAll(site.patients(Split.TEST));
        if (!both.isEmpty()) {
            throw new CodedException(
                    ErrorCode.PATIENT_LEAKAGE,
                    "At site " + site.name() + ", " + both.size() + " patients have both training and test cases, so"
                            + " the scores would reward memorisation. Give all cases of a patient the same split in"
                            + " the manifest, or different ids in its patient column if they are different people.");
        }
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
    }

    private record Training(TrainingSet set, List<String> validationSites) {}

    /** The result of one U-Net, with {@linkplain Picture pictures} of some segmented test images. */
    public record UNetResult(
            UNetScore score, Curve losses, List<String> segmentations, Map<String, ExchangedBytes> exchanged) {

        public static String file(TrainingSet set, long seed) {
            return "unets/" + set.name() + "-seed" + seed + ".json";
        }
    }
}
