package org.asyndgan.segmentation.evaluation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.inspect.LabelLegend;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.unet.ModelFiles;
import org.asyndgan.unet.SegmentationData;
import org.asyndgan.unet.SegmentationTraining;
import org.asyndgan.unet.TestSet;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.UNetScore;
import org.asyndgan.unet.region.TrainedRegion;

/**
 * Trains and evaluates the U-Nets of one seed.
 *
 * <p>A result depends only on the settings and its {@link TrainingSet}. Scores and networks are kept in a folder;
 * interrupted training restarts from the beginning. Different baselines may be scored concurrently.
 */
public final class Comparison {

    /** Fine-tuning takes the last third of the steps, so that every U-Net has equally many. */
    private static final int STEPS_PER_FINE_TUNING_STEP = 3;

    private static final double FINE_TUNING_RATE = 0.4;
    private static final String NETWORK = ".safetensors";

    private final RunSettings run;
    private final ResultFolder folder;
    private final SegmentationData real;
    private final TestSet test;
    private final LabelLegend legend;

    /** The results of pre-training, by the sites whose validation samples have selected them. */
    private final Map<List<String>, float[]> finishedWeights = new ConcurrentHashMap<>();

    private Optional<FloatTensor> start = Optional.empty();

    /** Compares on real samples that the caller has loaded for the settings' sites. */
    public Comparison(ExperimentSettings settings, ResultFolder folder, SegmentationData real) {

        this.run = settings.run();
        this.folder = folder;
        this.real = real;
        this.legend = LabelLegend.of(run.classTable(), settings.summary());
        this.test = new TestSet(run, settings.data().sites());
    }

    /**
     * Takes the real samples for {@link TrainingSet#baselines} from a loader, which returns them without body masks.
     *
     * @throws CodedException ADG-610 if the samples and a U-Net do not fit into memory
     */
    public static Comparison ofBaselines(
            RunSettings run,
            DatasetFolder data,
            DatasetSummary summary,
            Function<SiteFolder, SiteDataset> loader,
            Path results) {
        var settings = new ExperimentSettings(run, data, summary);
        settings.requireTrainingCases();
        settings.requireTestCases();
        SegmentationTraining.memory(run)
                .plusImages(SegmentationData.heapBytes(run, data.sites(), settings.sites()))
                .require();
        return new Comparison(
                settings, new ResultFolder(results), SegmentationData.of(run, data.sites(), settings.sites(), loader));
    }

    /**
     * Trains a U-Net on a training set other than {@link TrainingSet#FINAL}, and returns its score.
     *
     * @param synthetic the set's synthetic samples, the same in every call for one set; empty if it uses none
     * @param steps receives the number of each step, from 1, except those of a pre-training that is reused;
     *     an exception thrown by it aborts training
     */
    public UNetScore score(TrainingSet set, List<TrainingSample> synthetic, LongConsumer steps) {
        return cached(set, () -> train(set, synthetic, steps, uNet -> evaluate(set, uNet)));
    }

    /** Scores weights [P] that were trained elsewhere on this set. */
    public UNetScore score(TrainingSet set, FloatTensor weights) {
        return cached(set, () -> {
            try (var uNet = SegmentationTraining.finished(run, weights, samples(set, real.training()))) {
                save(set, uNet);
                return evaluate(set, uNet);
            }
        });
    }

    /** Scores the U-Net that a site has trained, unless the file is missing, or lacks some patients and would be an unfair baseline. */
    public Optional<UNetScore> scoreOwn(TrainingSet set, Path file) {
        try {
            return Optional.of(NetworkFile.read(file))
                    .filter(network -> "0".equals(network.metadata().get(ModelFiles.WITHHELD_PATIENTS)))
                    .map(network -> score(set, SegmentationTraining.weightsIn(network, run)));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Sets the weights [P] of the final model, from which the U-Nets of {@link TrainingSet.Kind#ADAPTED} start. */
    public void startFrom(FloatTensor weights) {
        start = Optional.of(weights);
    }

    /** Returns the file of a set's network, and trains it as {@link #score} does unless the file exists. Needs no test cases. */
    public Path network(TrainingSet set, List<TrainingSample> synthetic, LongConsumer steps) {
        Path file = networkFile(set);
        return Files.exists(file) ? file : train(set, synthetic, steps, uNet -> file);
    }

    /** The file of a set's network, which exists once the set is scored. */
    public Path networkFile(TrainingSet set) {
        return folder.path().resolve(fileOf(set, NETWORK));
    }

    private String fileOf(TrainingSet set, String ending) {
        return "unets/" + set.name() + "-seed" + run.seed() + ending;
    }

    /** Returns the score of a set from the folder, or else computes and stores it. */
    private UNetScore cached(TrainingSet set, Supplier<UNetScore> training) {
        UNetScore stored = folder.computeIfAbsent(fileOf(set, ".json"), UNetScore.class, training);
        return stored.score().surface().isPresent() ? stored : withDistances(stored);
    }

    /** Scores the stored network again, without training. If it cannot be read, the score stays without distances. */
    private UNetScore withDistances(UNetScore stored) {
        try {
            return test.score(stored.trainedOn(), stored.samples(), NetworkFile.read(networkFile(stored.trainedOn())));
        } catch (IOException _) {
            return stored;
        }
    }

    private <T> T train(
            TrainingSet set,
            List<TrainingSample> synthetic,
            LongConsumer steps,
            Function<SegmentationTraining, T> result) {
        Optional<float[]> weights = switch (set.kind()) {
            case BOTH ->
                Optional.of(finishedWeights.computeIfAbsent(
                        validationSites(set), sites -> pretrain(set, synthetic, steps)));
            case ADAPTED -> Optional.of(start.orElseThrow().toArray());
            default -> Optional.empty();
        };
        RunSettings own = weights.isEmpty()
                ? run
                : run.with(Map.of(
                        "segmentation.steps",
                        fineTuningSteps(),
                        "segmentation.learningRate",
                        FINE_TUNING_RATE * run.segmentation().learningRate()));
        try (SegmentationTraining uNet = new SegmentationTraining(own, validation(set))) {
            if (weights.isPresent()) {
                uNet.fineTune(weights.get(), synthetic, samples(set, synthetic));
            } else {
                uNet.learnFrom(samples(set, synthetic));
            }
            long before = run.segmentation().steps() - own.segmentation().steps();
            if (set.equals(TrainingSet.FEDAVG)) {
                new FedAvgBaseline(run, real, trainingPatients()).train(uNet, steps);
            } else {
                uNet.finish(step -> steps.accept(before + step));
            }
            save(set, uNet);
            return result.apply(uNet);
        }
    }

    private void save(TrainingSet set, SegmentationTraining uNet) {
        NetworkFile network = TrainedRegion.stored(real.region(), uNet.file(set.kind(), Map.of()))
                .with(LabelLegend.METADATA, legend);
        folder.write(fileOf(set, NETWORK), network::writeInPlace);
    }

    private Map<String, Integer> trainingPatients() {
        return test.sites().stream()
                .filter(site -> !real.training(site.name()).isEmpty())
                .collect(Collectors.toMap(SiteFolder::name, site -> (int) site.cases(Split.TRAIN).stream()
                        .map(CaseFiles::group)
                        .distinct()
                        .count()));
    }

    private long fineTuningSteps() {
        return Math.max(1, run.segmentation().steps() / STEPS_PER_FINE_TUNING_STEP);
    }

    private float[] pretrain(TrainingSet set, List<TrainingSample> synthetic, LongConsumer steps) {
        RunSettings own =
                run.with("segmentation.steps", Math.max(1, run.segmentation().steps() - fineTuningSteps()));
        try (SegmentationTraining uNet = new SegmentationTraining(own, validation(set))) {
            uNet.learnFrom(synthetic);
            uNet.finish(steps);
            return uNet.parameters().values();
        }
    }

    /** The samples of a set, without those of its pre-training. */
    private List<TrainingSample> samples(TrainingSet set, List<TrainingSample> synthetic) {
        if (set.kind().isPerSite()) {
            return LazyList.concat(set.ownSites().stream().map(real::training).toList());
        }
        return set.usesSynthetic() ? synthetic : real.training();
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

    /** Scores a trained U-Net on the test cases. */
    public UNetScore evaluate(TrainingSet set, SegmentationTraining uNet) {
        return uNet.score(set, test);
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
}
