package org.asyndgan.lab.experiment;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import org.asyndgan.segmentation.evaluation.TextTable;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.UNetScore;
import org.asyndgan.unet.dice.PatientScore;

/** What each site gets from each kind of training, on its own test patients and on the other sites'. */
final class GainTable {

    private GainTable() {}

    /** Each cell is the mean Dice of all given U-Nets of its kind, which differ by their seed. */
    static TextTable of(List<UNetScore> scores, List<String> sites) {
        List<String> columns = new ArrayList<>(List.of("Dice on own / other sites' patients", "mean"));
        columns.addAll(sites);
        List<List<String>> rows = new ArrayList<>();
        scores.stream()
                .collect(Collectors.groupingBy(score -> score.trainedOn().kind(), TreeMap::new, Collectors.toList()))
                .forEach((kind, ofKind) -> {
                    List<String> row = new ArrayList<>(List.of(kind.label(), cell(ofKind, sites)));
                    sites.forEach(site -> row.add(cell(ofKind, List.of(site))));
                    rows.add(row);
                });
        return new TextTable(columns, rows);
    }

    private static String cell(List<UNetScore> scores, List<String> sites) {
        return mean(scores, sites, /* areOwn= */ true) + " / " + mean(scores, sites, /* areOwn= */ false);
    }

    private static String mean(List<UNetScore> scores, List<String> sites, boolean areOwn) {
        DoubleStream.Builder dice = DoubleStream.builder();
        for (String site : sites) {
            for (UNetScore score : scores) {
                Map<String, List<PatientScore>> patients = new TreeMap<>(score.patients());
                patients.keySet().removeIf(other -> other.equals(site) != areOwn);
                TrainingSet set = score.trainedOn();
                if (!patients.isEmpty()
                        && (!set.kind().isPerSite() || set.ownSites().contains(site))) {
                    dice.add(UNetScore.of(set, score.samples(), patients).dice());
                }
            }
        }
        return TextTable.decimal(dice.build().filter(Double::isFinite).average().orElse(Double.NaN), 3);
    }
}
