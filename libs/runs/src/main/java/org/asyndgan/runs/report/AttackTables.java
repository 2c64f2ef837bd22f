package org.asyndgan.runs.report;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.asyndgan.discriminator.attack.Attack;
import org.asyndgan.discriminator.attack.DenoiserReconstruction;
import org.asyndgan.discriminator.attack.Reconstruction;
import org.asyndgan.segmentation.evaluation.TextTable;

/** The results of attacks, with one row per attack. */
public final class AttackTables {

    private static final List<String> COLUMNS =
            List.of("reconstruction", "training images", "best", "held-out images", "difference");

    private AttackTables() {}

    public static TextTable ofMembership(List<Attack> attacks) {
        List<List<String>> rows = attacks.stream()
                .map(attack -> List.of(
                        attack.name(),
                        attack.auc().text(3),
                        attack.truePositivesAt1Percent().text(3),
                        attack.controlAuc().text(3),
                        attack.members() + ", " + attack.others()))
                .toList();
        return new TextTable(List.of("attack", "AUC", "TPR at 1 % FPR", "control AUC", "members, non-members"), rows);
    }

    public static TextTable ofReconstructions(List<Reconstruction> results) {
        return new TextTable(COLUMNS, results.stream().map(AttackTables::row).toList());
    }

    public static TextTable ofDenoiser(List<DenoiserReconstruction> results) {
        return new TextTable(
                appended(COLUMNS, "error ratio"),
                results.stream()
                        .map(result -> appended(row(result.correlations()), TextTable.decimal(result.errorRatio(), 2)))
                        .toList());
    }

    private static List<String> row(Reconstruction result) {
        boolean isControl = result.heldOut().isEmpty();
        return List.of(
                result.name(),
                text(Reconstruction.mean(result.members())),
                text(Collections.max(result.members())),
                isControl ? "" : text(Reconstruction.mean(result.heldOut())),
                isControl ? "" : result.difference());
    }

    private static String text(double correlation) {
        return String.format(Locale.ROOT, "%.2f", correlation);
    }

    private static List<String> appended(List<String> cells, String last) {
        List<String> all = new ArrayList<>(cells);
        all.add(last);
        return all;
    }
}
