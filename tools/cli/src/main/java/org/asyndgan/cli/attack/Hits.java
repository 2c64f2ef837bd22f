package org.asyndgan.cli.attack;

import java.util.List;
import org.asyndgan.segmentation.evaluation.TextTable;

/** The success count of an attack; {@code chance} is the success rate of random guessing. */
public record Hits(String name, long right, long trials, double chance) {

    public double share() {
        return (double) right / trials;
    }

    public static TextTable table(List<Hits> attacks) {
        List<List<String>> rows = attacks.stream()
                .map(hits -> List.of(
                        hits.name,
                        TextTable.decimal(100 * hits.share(), 1) + " %",
                        TextTable.decimal(100 * hits.chance, 1) + " %",
                        Long.toString(hits.trials)))
                .toList();
        return new TextTable(List.of("attack", "correct", "by chance", "trials"), rows);
    }
}
