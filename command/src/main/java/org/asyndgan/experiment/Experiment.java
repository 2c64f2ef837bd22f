package org.asyndgan.experiment;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.segmentation.UNetScore;
import org.asyndgan.experiment.Comparison.GanResult;
import org.asyndgan.experiment.Comparison.UNetResult;
import org.asyndgan.experiment.LineChart.Curve;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.Split;
import org.asyndgan.imaging.dataset.TrainingSample;

/** Runs a {@link Comparison} per seed, and updates {@code table.csv} and {@code report.html} incrementally. */
public final class Experiment {

    private static final String POOLED_GAN_NOTE = TrainingSet.POOLED_GAN
            + " has one style and one discriminator, whereas AsynDGAN has one of each per site by default. Their"
            + " difference therefore does not measure the effect of distributed training.";

    private final ExperimentSettings settings;
    private final List<Long> seeds;
    private final ResultFolder folder;

    /**
     * Creates an experiment with one or more seeds, each of which replaces the run's seed.
     *
     * @throws CodedException ADG-620 if a patient has both training and test cases
     */
    public Experiment(ExperimentSettings settings, List<Long> seeds, ResultFolder folder) {
        settings.data().sites().forEach(Experiment::requireDisjointPatients);
        this.settings = settings;
        this.seeds = seeds;
        this.folder = folder;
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

    /** Fails with ADG-620 if a patient of this site has both training and test cases. */
    public static void requireDisjointPatients(SiteFolder site) {
        Set<String> both = site.patients(Split.TRAIN);
        both.retainAll(site.patients(Split.TEST));
        if (!both.isEmpty()) {
            throw new CodedException(
                    ErrorCode.PATIENT_LEAKAGE,
                    "At site " + site.name() + ", " + both.size() + " patients have both training and test cases, so"
                            + " the scores would reward memorisation. Give all cases of a patient the same split in"
                            + " the manifest.");
        }
    }

    /**
     * Computes the results that are not in the folder yet, seed by seed.
     *
     * @return all scores in the folder for these seeds, including those of other sets
     * @throws CodedException ADG-610 before training if memory is short, ADG-624 if {@link ResultFolder} I/O fails
     */
    public ScoreTable run(List<TrainingSet> sets, ExperimentObserver observer) {
        for (long seed : seeds) {
            List<TrainingSet> missing =
                    sets.stream().filter(set -> result(set, seed).isEmpty()).toList();
            if (!missing.isEmpty()) {
                compare(missing, settings.run().with("seed", seed), observer);
            }
        }
        return report();
    }

    private void compare(List<TrainingSet> sets, RunSettings run, ExperimentObserver observer) {
        Comparison comparison = new Comparison(settings.with(run), folder, sets);
        long steps = run.segmentation().steps();
        for (TrainingSet set : sets) {
            List<TrainingSample> synthetic =
                    set.gan().map(gan -> comparison.synthetic(gan, observer)).orElse(List.of());
            observer.stage("seed " + run.seed() + ": U-Net on " + set.name());
            UNetScore score = comparison.score(set, synthetic, step -> observer.progress("steps", step, steps, ""));
            observer.note(set.name() + ", seed " + run.seed() + ": Dice " + TextTable.decimal(score.dice(), 4));
            report();
        }
    }

    private Optional<UNetResult> result(TrainingSet set, long seed) {
        return folder.find(UNetResult.file(set, seed), UNetResult.class);
    }

    private ScoreTable report() {
        List<UNetScore> scores = new ArrayList<>();
        Map<String, List<String>> segmentations = new LinkedHashMap<>();
        Map<String, Curve> losses = new LinkedHashMap<>();
        for (TrainingSet set : TrainingSet.all(settings.sites())) {
            seeds.stream().flatMap(seed -> result(set, seed).stream()).forEach(result -> {
                scores.add(result.score());
                segmentations.putIfAbsent(set.name(), result.segmentations());
                losses.putIfAbsent(set.name(), result.losses());
            });
        }
        ScoreTable table = new ScoreTable(scores);
        List<List<String>> described = new ArrayList<>();
        settings.describe().forEach((name, value) -> described.add(List.of(name, value)));
        List<String> elements = List.of(
                Html.verdict(table.verdict()),
                Html.heading("Scores on held-out real images"),
                table.html(),
                losses.containsKey(TrainingSet.POOLED_GAN) ? Html.note(POOLED_GAN_NOTE) : "",
                table.claims().html(),
                Html.heading("U-Nets of the first seed"),
                Html.pictures(segmentations),
                Html.note("Green: true positive. Orange: false negative. Blue: false positive."),
                Html.grid(List.of(LineChart.figure("Training loss", "step", List.copyOf(losses.values())))),
                section(UNetScore.ASYNDGAN),
                section(TrainingSet.POOLED_GAN),
                Html.heading("Settings"),
                new TextTable(List.of("setting", "value"), described).html());
        folder.writeText("table.csv", table.csv());
        folder.writeText("report.html", Html.page("AsynDGAN experiment", elements));
        return table;
    }

    private String section(String gan) {
        Map<String, List<String>> pictures = new LinkedHashMap<>();
        List<String> charts = new ArrayList<>();
        for (long seed : seeds) {
            folder.find(GanResult.file(gan, seed), GanResult.class).ifPresent(result -> {
                pictures.put("seed " + seed + ", masks", result.masks());
                pictures.put(
                        "seed " + seed + ", kernel distance " + TextTable.decimal(result.distance(), 4),
                        result.images());
                charts.add(LineChart.figure("Losses of seed " + seed, "step", result.losses()));
            });
        }
        String note = Html.note("The kernel distance to the real samples uses fixed random filters; lower is better.");
        return charts.isEmpty() ? "" : Html.heading("GAN " + gan) + Html.pictures(pictures) + note + Html.grid(charts);
    }
}
