package org.asyndgan.runs.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.asyndgan.protocol.SiteScore;
import org.asyndgan.segmentation.evaluation.TestPatients;
import org.asyndgan.segmentation.evaluation.TextTable;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.TrainingSet.Kind;
import org.asyndgan.unet.UNetScore;
import org.asyndgan.unet.dice.Estimate;

/**
 * Answers a hospital's question: is the model better than the one that I can train alone?
 *
 * @param measuredAtSites the model's scores that sites have sent, by site; used if no U-Net of a single site is among the scores
 */
public record HospitalAnswer(List<UNetScore> scores, Map<String, SiteScore> measuredAtSites) {

    private static final List<String> HEADER = List.of(
            "site (test patients)",
            "model",
            "on its own patients",
            "Dice: model / own",
            "on other sites’ patients",
            "Dice: model / own");

    /** Renders the answer in one sentence, and a table with a row for each site. */
    public String html() {
        List<Row> rows = rows();
        if (!rows.isEmpty()) {
            return Html.verdict(sentence(rows))
                    + Html.table(
                            new TextTable(HEADER, rows.stream().map(Row::cells).toList()).withoutEmptyColumns())
                    + Html.note(
                            "“Own” is the same U-Net, trained on that site’s images alone. A final model has had more steps than it."
                                    + (rows.stream().anyMatch(row -> row.model().kind() == Kind.BOTH)
                                            ? " “Both” has learnt from the synthetic images first, and then from those images."
                                            : ""));
        }
        return measuredAtSites.isEmpty()
                ? Html.verdict(
                        "No site has sent scores that compare the two. That needs fine-tuning rounds, and five test patients with a finding at the site, but it can always run asyndgan evaluate.")
                : fromSites();
    }

    private String fromSites() {
        long higher = measuredAtSites.values().stream()
                .filter(one -> one.dice() > one.ownDice())
                .count();
        long lower = measuredAtSites.values().stream()
                .filter(one -> one.dice() < one.ownDice())
                .count();
        List<List<String>> rows = new ArrayList<>();
        new TreeMap<>(measuredAtSites).forEach((site, score) -> rows.add(List.of(site, score.toString())));
        return Html.verdict("On a site’s own patients, it scores higher at " + higher + " and lower at " + lower
                        + " of the " + measuredAtSites.size() + " sites that have sent a score.")
                + Html.table(new TextTable(List.of("site", "the final model on its patients"), rows))
                + Html.note(
                        "Sites send no intervals, so small differences may be chance. asyndgan evaluate gives one, as does train with --compare-sites.");
    }

    private List<Row> rows() {
        List<TrainingSet> sets = scores.stream().map(UNetScore::trainedOn).toList();
        List<Row> rows = new ArrayList<>();
        for (TrainingSet own :
                sets.stream().filter(set -> set.kind() == Kind.OWN).toList()) {
            List<TrainingSet> models = Stream.of(
                            TrainingSet.FINAL,
                            new TrainingSet(Kind.BOTH, own.ownSites()),
                            new TrainingSet(Kind.ADAPTED, own.ownSites()))
                    .filter(sets::contains)
                    .toList();
            Predicate<String> isOwn = own.ownSites()::contains;
            for (TrainingSet model : models.isEmpty() ? List.of(TrainingSet.ASYNDGAN) : models) {
                if (sets.contains(model)) {
                    rows.add(new Row(
                            own, model, new TestPatients(scores, isOwn), new TestPatients(scores, isOwn.negate())));
                }
            }
        }
        return rows;
    }

    private static String sentence(List<Row> rows) {
        return rows.stream()
                .collect(Collectors.groupingBy(Row::modelName, LinkedHashMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(model -> "On a site’s own patients, " + model.getKey() + " is "
                        + tally(model.getValue(), Row::home).orElse("not scored") + "."
                        + tally(model.getValue(), Row::away)
                                .map(text -> " On the other sites’ patients, it is " + text + ".")
                                .orElse(""))
                .collect(Collectors.joining(" "));
    }

    private static Optional<String> tally(List<Row> rows, Function<Row, TestPatients> patients) {
        Map<String, Long> counts = rows.stream()
                .map(row -> row.answer(patients.apply(row)))
                .filter(answer -> !answer.equals("-"))
                .collect(Collectors.groupingBy(answer -> answer, TreeMap::new, Collectors.counting()));
        return counts.entrySet().stream()
                .map(one -> one.getKey()
                        + (rows.size() == 1 ? "" : " for " + one.getValue() + " of " + rows.size() + " sites"))
                .reduce((a, b) -> a + ", and " + b);
    }

    private record Row(TrainingSet own, TrainingSet model, TestPatients home, TestPatients away) {

        String modelName() {
            return nameOf(model);
        }

        List<String> cells() {
            return List.of(
                    own.owner() + " (" + home.count() + ")",
                    modelName(),
                    answer(home),
                    dice(home),
                    answer(away),
                    dice(away));
        }

        String answer(TestPatients patients) {
            Estimate gain = patients.dice(model).minus(patients.dice(own)).estimate();
            if (!gain.hasInterval()) {
                return gain.exists() ? "undecided (too few patients)" : "-";
            }
            return gain.low() > 0 ? "better" : gain.high() < 0 ? "worse" : "not clearly different";
        }

        private String dice(TestPatients patients) {
            Estimate ofModel = patients.dice(model).estimate();
            return ofModel.exists()
                    ? TextTable.decimal(ofModel.value(), 3) + " / "
                            + TextTable.decimal(patients.dice(own).estimate().value(), 3)
                    : "-";
        }
    }

    /** What a sentence calls the U-Net of a training set. */
    static String nameOf(TrainingSet set) {
        return switch (set.kind()) {
            case FINAL -> "the final model";
            case ADAPTED -> "the adapted final model";
            default -> "the U-Net “" + set.kind().label() + "”";
        };
    }
}
