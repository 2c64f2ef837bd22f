package org.asyndgan.lab.experiment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.asyndgan.base.CodedException;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.Split;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.lab.experiment.SyntheticSources.GanResult;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.page.ClassColours;
import org.asyndgan.segmentation.algorithm.SegmentationData;
import org.asyndgan.segmentation.algorithm.TrainingSet;
import org.asyndgan.segmentation.algorithm.UNetScore;
import org.asyndgan.segmentation.evaluation.Comparison;
import org.asyndgan.segmentation.evaluation.Comparison.UNetResult;
import org.asyndgan.segmentation.evaluation.ExperimentObserver;
import org.asyndgan.segmentation.evaluation.ExperimentSettings;
import org.asyndgan.segmentation.evaluation.Html;
import org.asyndgan.segmentation.evaluation.LineChart;
import org.asyndgan.segmentation.evaluation.LineChart.Curve;
import org.asyndgan.segmentation.evaluation.Picture;
import org.asyndgan.segmentation.evaluation.ResultFolder;
import org.asyndgan.segmentation.evaluation.ResultPage;
import org.asyndgan.segmentation.evaluation.ScoreTable;
import org.asyndgan.segmentation.evaluation.TextTable;
import org.asyndgan.segmentation.evaluation.Utility;

/** Runs a {@link Comparison} per seed and fold, and updates the report and its tables incrementally. */
public final class Experiment {

    private static final String POOLED_GAN_NOTE =
            "The pooled generator has one style and one discriminator, whereas AsynDGAN has one of each per site by default. Their"
                    + " difference therefore does not measure the effect of distributed training.";

    public static final String TRAFFIC_NOTE =
            "Traffic per training, without headers and before compression. asyndgan exchanges masks, images and gradients at one byte per element."
                    + " fedavg exchanges float32 weights every " + FederatedTraining.LOCAL_STEPS
                    + " steps of a site; neither is tuned for traffic.";

    private final List<ExperimentSettings> folds;
    private final List<Long> seeds;
    private final ResultFolder folder;
    private final ResultFolder baselines;

    /**
     * Creates an experiment with one or more seeds, each of which replaces the run's seed.
     *
     * @param folds the same settings with each split of a cross-validation, or with a single split
     * @param baselines caches the U-Nets that use only real images; may be {@code folder}
     * @throws CodedException ADG-620 if a patient has both training and test cases
     */
    public Experiment(List<ExperimentSettings> folds, List<Long> seeds, ResultFolder folder, ResultFolder baselines) {
        folds.forEach(fold -> fold.data().sites().forEach(Comparison::requireDisjointPatients));
        this.folds = folds;
        this.seeds = seeds;
        this.folder = folder;
        this.baselines = baselines;
    }

    /**
     * Returns {@code count} consecutive seeds, starting at the run's seed.
     *
     * @throws IllegalArgumentException if {@code count} is less than 1
     */
    public static List<Long> seeds(RunSettings run, int count) {
        if (count < 1) {
            throw new IllegalArgumentException("--seeds " + count + " must be 1 or more");
        }
        return LongStream.range(0, count).mapToObj(i -> run.seed() + i).toList();
    }

    /**
     * Computes the results that are not in the folder yet, seed by seed.
     *
     * @return all scores in the folder for these seeds, including those of other sets
     * @throws CodedException ADG-610 before training if memory is short, ADG-624 if {@link ResultFolder} I/O fails
     */
    public ScoreTable run(List<TrainingSet> sets, ExperimentObserver observer) {
        folds.stream().skip(1).forEach(Experiment::requireTestForeground);
        for (long seed : seeds) {
            for (int fold = 0; fold < folds.size(); fold++) {
                compare(sets, seed, fold, observer);
            }
        }
        return report();
    }

    /** Loads the held-out cases of a later fold, so that ADG-214 comes before any training. */
    private static void requireTestForeground(ExperimentSettings fold) {
        List<SiteFolder> tested = fold.data().sites().stream()
                .filter(site -> !site.cases(Split.TEST).isEmpty())
                .toList();
        SegmentationData.load(fold.run(), tested, List.of());
    }

    private void compare(List<TrainingSet> sets, long seed, int fold, ExperimentObserver observer) {
        List<TrainingSet> missing = sets.stream()
                .filter(set -> folderOf(set, fold)
                        .find(UNetResult.file(set, seed), UNetResult.class)
                        .isEmpty())
                .toList();
        if (missing.isEmpty()) {
            return;
        }
        RunSettings run = folds.get(fold).run().with("seed", seed);
        if (missing.contains(TrainingSet.FEDAVG)) {
            FederatedTraining.requireMemory(folds.get(fold));
        }
        Comparison comparison = new Comparison(folds.get(fold).with(run), set -> folderOf(set, fold), missing);
        var sources = new SyntheticSources(folds.get(fold).with(run), ofFold(folder, fold), comparison.real(), missing);
        String trial = "seed " + seed + (folds.size() > 1 ? ", fold " + (fold + 1) : "");
        long steps = run.segmentation().steps();
        for (TrainingSet set : missing) {
            List<TrainingSample> synthetic = set.synthetic()
                    .map(source -> sources.synthetic(source, trial, observer))
                    .orElse(List.of());
            observer.stage(trial + ": U-Net on " + set.name());
            LongConsumer progress = step -> observer.progress("steps", step, steps, "");
            UNetScore score = set.equals(TrainingSet.FEDAVG)
                    ? FederatedTraining.score(run, comparison, folderOf(set, fold), progress)
                    : comparison.score(set, synthetic, progress);
            observer.note(set.name() + ", " + trial + ": Dice " + TextTable.decimal(score.dice(), 4));
            if (fold == folds.size() - 1) {
                report();
            }
        }
    }

    private ResultFolder folderOf(TrainingSet set, int fold) {
        return ofFold(set.synthetic().isPresent() ? folder : baselines, fold);
    }

    private ResultFolder ofFold(ResultFolder root, int fold) {
        return folds.size() == 1 ? root : new ResultFolder(root.path().resolve("fold-" + (fold + 1)));
    }

    /** Reads a set's file of each fold that has it. */
    private <T> List<T> results(TrainingSet set, String file, Class<T> type) {
        return IntStream.range(0, folds.size())
                .boxed()
                .flatMap(fold -> folderOf(set, fold).find(file, type).stream())
                .toList();
    }

    /** Returns the settings as text, keyed by name, with the values of the folds where they differ. */
    public Map<String, String> describe(Function<ExperimentSettings, Map<String, String>> ofFold) {
        Map<String, Set<String>> values = new TreeMap<>();
        for (ExperimentSettings fold : folds) {
            ofFold.apply(fold).forEach((name, value) -> values.computeIfAbsent(name, key -> new LinkedHashSet<>())
                    .add(value));
        }
        Map<String, String> described = new TreeMap<>(Map.of("folds", Integer.toString(folds.size())));
        values.forEach((name, ofFolds) -> described.put(name, String.join("; ", ofFolds)));
        return described;
    }

    /** Returns the bytes per site of AsynDGAN and FedAvg; it has no rows if neither was trained. */
    public TextTable traffic() {
        TrafficTable table = new TrafficTable();
        for (long seed : seeds) {
            for (GanResult gan :
                    results(TrainingSet.ASYNDGAN, GanResult.file(TrainingSet.ASYNDGAN, seed), GanResult.class)) {
                table.add(TrainingSet.ASYNDGAN.name(), gan.exchanged(), gan.datasetBytes());
            }
            for (UNetResult uNet :
                    results(TrainingSet.FEDAVG, UNetResult.file(TrainingSet.FEDAVG, seed), UNetResult.class)) {
                table.add(TrainingSet.FEDAVG.name(), uNet.exchanged(), 0);
            }
        }
        return table.means();
    }

    /** Reports each training set with the seeds for which all its folds are finished. */
    private ScoreTable report() {
        List<UNetScore> scores = new ArrayList<>();
        Map<String, List<String>> segmentations = new LinkedHashMap<>();
        Map<String, Curve> losses = new LinkedHashMap<>();
        for (TrainingSet set : TrainingSet.all(folds.get(0).sites())) {
            for (long seed : seeds) {
                List<UNetResult> results = results(set, UNetResult.file(set, seed), UNetResult.class);
                if (results.size() == folds.size()) {
                    scores.add(UNetScore.ofFolds(
                            results.stream().map(UNetResult::score).toList()));
                    segmentations.putIfAbsent(set.label(), results.get(0).segmentations());
                    Curve loss = results.get(0).losses();
                    losses.putIfAbsent(set.name(), new Curve(set.label(), loss.x(), loss.y()));
                }
            }
        }
        ScoreTable table = new ScoreTable(scores);
        write(table, segmentations, losses);
        return table;
    }

    private void write(ScoreTable table, Map<String, List<String>> segmentations, Map<String, Curve> losses) {
        Utility utility = Utility.of(table.scores());
        TextTable traffic = traffic();
        List<List<String>> described = new ArrayList<>();
        describe(ExperimentSettings::describe).forEach((name, value) -> described.add(List.of(name, value)));
        List<String> details = List.of(
                Html.details(
                        "Segmentations and training loss of the first seed and fold",
                        Html.note(
                                "These colours are not classes. Green is found correctly, orange is missed, and blue is marked wrongly."),
                        Html.pictures(segmentations),
                        Html.grid(List.of(LineChart.figure("Training loss", "step", List.copyOf(losses.values()))))),
                section(TrainingSet.ASYNDGAN),
                section(TrainingSet.POOLED_GAN),
                section(TrainingSet.DRAFT),
                section(TrainingSet.REAL_MASKS),
                traffic.rows().isEmpty() ? "" : Html.details("Traffic", traffic.html(), Html.note(TRAFFIC_NOTE)),
                Html.details("Settings", new TextTable(List.of("setting", "value"), described).html()));
        List<String> alarms = folds.get(0).epsilon().isPresent()
                ? List.of("Only the synthetic images were made with differential privacy; the other U-Nets have none.")
                : List.of();
        folder.writeText("table.csv", table.csv());
        folder.writeText("traffic.csv", traffic.csv());
        folder.writeText("utility.csv", utility.csv());
        folder.writeJson("utility.json", utility);
        folder.writeText(
                "report.html", new ResultPage("AsynDGAN experiment", alarms, table.scores(), sheet(), details).html());
    }

    /** Embeds the contact sheet of the first seed and fold. */
    private String sheet() {
        Path file =
                folderOf(TrainingSet.ASYNDGAN, 0).path().resolve(GanResult.sheet(TrainingSet.ASYNDGAN, seeds.get(0)));
        try {
            return Html.note(
                            "The upper half shows real images, and the lower half synthetic ones. To the right of each is its mask, which marks the classes to segment.")
                    + Picture.ofSheet(Files.readAllBytes(file), "real and synthetic images");
        } catch (IOException e) {
            return Html.note("There are no synthetic images to show.");
        }
    }

    private String section(TrainingSet gan) {
        RunSettings run = folds.get(0).run();
        Map<String, List<String>> pictures = new LinkedHashMap<>();
        List<String> charts = new ArrayList<>();
        for (long seed : seeds) {
            folderOf(gan, 0).find(GanResult.file(gan, seed), GanResult.class).ifPresent(result -> {
                pictures.put("seed " + seed + ", masks", result.masks());
                pictures.put(
                        "seed " + seed + ", kernel distance " + TextTable.decimal(result.distance(), 4),
                        result.images());
                if (!result.losses().isEmpty()) {
                    charts.add(LineChart.figure("Losses of seed " + seed, "step", result.losses()));
                }
            });
        }
        if (pictures.isEmpty()) {
            return "";
        }
        return Html.details(
                "Each seed’s examples: " + gan.label(),
                Html.note(
                        "The kernel distance compares these images with the real ones through fixed random filters; lower is better."),
                gan.equals(TrainingSet.POOLED_GAN) ? Html.note(POOLED_GAN_NOTE) : "",
                Picture.legend(new ClassColours(run.classTable(), false), run),
                Html.pictures(pictures),
                Html.grid(charts));
    }
}
