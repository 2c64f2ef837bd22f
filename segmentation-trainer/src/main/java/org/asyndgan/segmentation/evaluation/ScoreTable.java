package org.asyndgan.segmentation.evaluation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.StatUtils;
import org.asyndgan.runtime.page.ClassColours;
import org.asyndgan.segmentation.algorithm.TestSet;
import org.asyndgan.segmentation.algorithm.TrainingSet;
import org.asyndgan.segmentation.algorithm.TrainingSet.Kind;
import org.asyndgan.segmentation.algorithm.UNetScore;
import org.asyndgan.segmentation.algorithm.dice.SegmentationScore;

/**
 * The scores of U-Nets on one test set, with one row per training set: the mean and sample standard deviation over seeds.
 *
 * @param scores the scores in row order; scores of the same training set come from different seeds
 */
public record ScoreTable(List<UNetScore> scores) {

    private static final List<ScoreColumn> MEASURES = List.of(
            new ScoreColumn("Dice", 3, SegmentationScore::dice),
            new ScoreColumn("pooled Dice", 3, SegmentationScore::pooledDice),
            new ScoreColumn("sensitivity", 3, SegmentationScore::sensitivity),
            new ScoreColumn("specificity", 3, SegmentationScore::specificity),
            new ScoreColumn("HD95", 1, SegmentationScore::hd95));

    private static final Map<String, String> TERMS = Map.of(
            "Dice",
                    "Twice the overlap of predicted and true mask, divided by the sum of their sizes, for each patient. 1 is perfect.",
            "pooled Dice", "Dice over the pixels of all patients together, so that large structures count more.",
            "sensitivity", "The fraction of a class’s pixels that the U-Net finds.",
            "specificity", "The fraction of all other pixels that it rightly leaves out.",
            "HD95",
                    "The distance between predicted and true outline, without the worst 5 % (Hausdorff distance). It is in mm for volumes and in pixels for pictures; lower is better.");

    /** Returns the Dice of each class and region. */
    public TextTable byClass() {
        return table(diceByClass().toList());
    }

    private Stream<ScoreColumn> diceByClass() {
        return scores.get(0).score().classes().keySet().stream().map(ScoreColumn::diceOf);
    }

    /** Returns all metrics for the classes as one region, such as the whole tumour, if that was scored. */
    public Optional<TextTable> ofForeground() {
        List<String> region = List.of(TestSet.FOREGROUND);
        List<ScoreColumn> columns = MEASURES.stream()
                .map(column -> new ScoreColumn(
                        column.title + " of " + TestSet.FOREGROUND,
                        column.places,
                        score -> column.measure.applyAsDouble(score.of(region))))
                .toList();
        return scores.get(0).score().classes().containsKey(TestSet.FOREGROUND)
                ? Optional.of(table(columns))
                : Optional.empty();
    }

    /**
     * Tests the paper's claims on the mean Dice of each class and region. It leaves out training sets that have another
     * number of seeds than AsynDGAN, as in an unfinished experiment. A dash marks a training set not scored.
     */
    public TextTable claims() {
        int seeds = seedsOf(TrainingSet.ASYNDGAN).size();
        List<TrainingSet> compared =
                sets().filter(set -> seeds == 0 || seedsOf(set).size() == seeds).toList();
        List<TrainingSet> sites =
                compared.stream().filter(set -> set.kind() == Kind.OWN).toList();
        List<List<String>> rows = new ArrayList<>();
        for (String name : scores.get(0).score().classes().keySet()) {
            ToDoubleFunction<TrainingSet> dice =
                    set -> compared.contains(set) ? ScoreColumn.diceOf(name).mean(seedsOf(set)) : Double.NaN;
            double[] gains = sites.stream()
                    .mapToDouble(site ->
                            dice.applyAsDouble(new TrainingSet(Kind.BOTH, site.ownSites())) - dice.applyAsDouble(site))
                    .filter(Double::isFinite)
                    .toArray();
            double ours = dice.applyAsDouble(TrainingSet.ASYNDGAN);
            rows.add(List.of(
                    name,
                    TextTable.decimal(ours, 3),
                    TextTable.decimal(ours / dice.applyAsDouble(TrainingSet.REAL_ALL), 3),
                    TextTable.decimal(
                            StatUtils.mean(sites.stream().mapToDouble(dice).toArray()), 3),
                    gains.length == 0
                            ? "-"
                            : Arrays.stream(gains).filter(gain -> gain > 0).count() + " of " + gains.length));
        }
        return new TextTable(
                List.of(
                        "Dice of",
                        "asyndgan",
                        "as a fraction of real-all",
                        "mean of single sites (" + sites.size() + ")",
                        "sites that gain from pre-training on it, on all patients"),
                rows);
    }

    /** Renders the table with its terms and, if there are several classes, per-class Dice. Requires at least one score. */
    String html() {
        SegmentationScore first = scores.get(0).score();
        List<ScoreColumn> measured = MEASURES.stream()
                .filter(column ->
                        scores.stream().anyMatch(uNet -> !Double.isNaN(column.measure.applyAsDouble(uNet.score()))))
                .toList();
        String all = Html.note(
                        "Every row is the same U-Net with the same settings, scored on the original label files of the same "
                                + first.patients()
                                + " test patients. Scores are averaged over patients and classes. With several seeds, ± gives their standard deviation.")
                + labelled(measured).html()
                + Html.terms(measured.stream()
                        .map(column -> Map.entry(column.title, TERMS.get(column.title)))
                        .toList());
        if (first.classes().size() <= 1) {
            return all;
        }
        List<ScoreColumn> classes = first.classes().keySet().stream()
                .map(name -> new ScoreColumn(
                        "Dice of " + ClassColours.displayName(name), 3, ScoreColumn.diceOf(name).measure))
                .toList();
        return all
                + labelled(classes).html()
                + Html.note(
                        "Each column is one class, or a region that joins several classes; the mean above leaves regions out."
                                + " A dash marks a class that appears in no test image; it is left out too.");
    }

    private TextTable labelled(List<ScoreColumn> columns) {
        List<List<String>> rows = sets().map(set -> Stream.concat(
                                Stream.of(set.label()), columns.stream().map(column -> column.cell(seedsOf(set))))
                        .toList())
                .toList();
        return new TextTable(
                Stream.concat(Stream.of("U-Net trained on"), columns.stream().map(ScoreColumn::title))
                        .toList(),
                rows);
    }

    /** Returns the table as CSV, with a mean column and a standard deviation column for each metric and each class's Dice. */
    public String csv() {
        List<ScoreColumn> columns =
                Stream.concat(MEASURES.stream(), diceByClass()).toList();
        Stream<String> titles = columns.stream().flatMap(column -> Stream.of(column.title(), column.title() + " sd"));
        Function<List<UNetScore>, Stream<String>> cells = seeds -> columns.stream()
                .flatMap(column -> Stream.of(column.mean(seeds), column.deviation(seeds)))
                .map(value -> TextTable.decimal(value, 4));
        return table(titles, cells).csv();
    }

    /** Returns the table. Each cell is {@code mean ± deviation}, or a single value if there is only one seed. */
    public TextTable table() {
        return table(MEASURES);
    }

    private TextTable table(List<ScoreColumn> columns) {
        return table(columns.stream().map(ScoreColumn::title), seeds -> columns.stream()
                .map(column -> column.cell(seeds)));
    }

    private TextTable table(Stream<String> titles, Function<List<UNetScore>, Stream<String>> cells) {
        List<List<String>> rows = new ArrayList<>();
        for (TrainingSet set : sets().toList()) {
            List<UNetScore> seeds = seedsOf(set);
            Stream<String> start = Stream.of(
                    set.name(),
                    String.valueOf(seeds.size()),
                    String.valueOf(seeds.get(0).samples()));
            rows.add(Stream.concat(start, cells.apply(seeds)).toList());
        }
        return new TextTable(
                Stream.concat(Stream.of("U-Net trained on", "seeds", "samples"), titles)
                        .toList(),
                rows);
    }

    private Stream<TrainingSet> sets() {
        return scores.stream().map(UNetScore::trainedOn).distinct();
    }

    private List<UNetScore> seedsOf(TrainingSet set) {
        return scores.stream().filter(score -> score.trainedOn().equals(set)).toList();
    }

    private record ScoreColumn(String title, int places, ToDoubleFunction<SegmentationScore> measure) {

        static ScoreColumn diceOf(String className) {
            return new ScoreColumn("Dice of " + className, 3, score -> score.of(List.of(className))
                    .dice());
        }

        String cell(List<UNetScore> seeds) {
            String mean = TextTable.decimal(mean(seeds), places);
            return seeds.size() == 1 || Double.isNaN(mean(seeds))
                    ? mean
                    : mean + " ± " + TextTable.decimal(deviation(seeds), places);
        }

        double mean(List<UNetScore> seeds) {
            return StatUtils.mean(values(seeds));
        }

        double deviation(List<UNetScore> seeds) {
            return Double.isNaN(mean(seeds)) ? Double.NaN : Math.sqrt(StatUtils.variance(values(seeds)));
        }

        private double[] values(List<UNetScore> seeds) {
            return seeds.stream().map(UNetScore::score).mapToDouble(measure).toArray();
        }
    }
}
