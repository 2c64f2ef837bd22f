package org.asyndgan.lab.experiment;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.asyndgan.segmentation.evaluation.TextTable;

/**
 * A run's ratio of synthetic to real Dice, as {@code train} prints it, beside the independent ones.
 *
 * @param synthetic the Dice of our U-Net from the synthetic images
 * @param real its Dice from all real images
 */
record Ratios(String run, double synthetic, double real, List<IndependentScore> independent) {

    static final List<String> HEADER =
            List.of("data", "network", "synthetic images", "real images", "ratio", "our ratio minus this");

    /** The most by which our ratio may exceed an independent one. */
    private static final double TOLERANCE = 0.03;

    List<List<String>> rows() {
        List<List<String>> rows = new ArrayList<>(List.of(row("our U-Net", synthetic, real, own(), Double.NaN)));
        for (IndependentScore other : independent) {
            rows.add(row(other.name(), other.syntheticDice(), other.realDice(), other.ratio(), own() - other.ratio()));
        }
        return rows;
    }

    /** Returns a sentence for each independent ratio that is clearly below ours, or missing. */
    List<String> overstatements() {
        return independent.stream()
                .map(this::overstatement)
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<String> overstatement(IndependentScore other) {
        double excess = own() - other.ratio();
        if (Double.isNaN(excess)) {
            return Optional.of("In run " + run + ", the ratio of our U-Net or of " + other.name() + " is MISSING.");
        }
        return excess <= TOLERANCE
                ? Optional.empty()
                : Optional.of("In run " + run + ", our U-Net OVERSTATES the synthetic images: its ratio is "
                        + TextTable.decimal(own(), 3) + ", but that of " + other.name() + " is "
                        + TextTable.decimal(other.ratio(), 3) + ".");
    }

    private double own() {
        return real > 0 ? synthetic / real : Double.NaN;
    }

    private List<String> row(String network, double... values) {
        return Stream.concat(
                        Stream.of(run, network), DoubleStream.of(values).mapToObj(value -> TextTable.decimal(value, 3)))
                .toList();
    }
}
