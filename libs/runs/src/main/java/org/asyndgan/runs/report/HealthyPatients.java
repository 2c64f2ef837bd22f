package org.asyndgan.runs.report;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.asyndgan.segmentation.evaluation.TextTable;
import org.asyndgan.unet.UNetScore;
import org.asyndgan.unet.dice.PatientScore;

/** Scores the test patients without a finding apart from the others, because one false pixel gives them a Dice of 0. */
public record HealthyPatients(List<UNetScore> scores) {

    /** Returns nothing unless there are both kinds of patients. */
    public Optional<String> summary() {
        int healthy = patients(scores.get(0), PatientScore::isHealthy).size();
        int ill = patients(scores.get(0), PatientScore::hasGroundTruth).size();
        return healthy == 0 || ill == 0
                ? Optional.empty()
                : Optional.of("Test patients with a finding: " + ill + ". Healthy ones: " + healthy
                        + ". In the overall Dice, a healthy patient with a false finding counts as 0, as in nnU-Net.");
    }

    /** One row per U-Net. Requires a {@link #summary}. */
    public TextTable table() {
        return new TextTable(
                List.of("U-Net trained on", "Dice on patients with a finding", "healthy patients with a false finding"),
                scores.stream().map(HealthyPatients::row).toList());
    }

    private static List<String> row(UNetScore score) {
        List<PatientScore> healthy = patients(score, PatientScore::isHealthy);
        return List.of(
                score.trainedOn().label(),
                TextTable.decimal(
                        PatientScore.mean(patients(score, PatientScore::hasGroundTruth))
                                .dice(),
                        3),
                healthy.stream().filter(patient -> patient.dice() == 0).count() + " of " + healthy.size());
    }

    private static List<PatientScore> patients(UNetScore score, Predicate<PatientScore> test) {
        return score.patients().values().stream()
                .flatMap(List::stream)
                .filter(test)
                .toList();
    }
}
