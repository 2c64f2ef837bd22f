package org.asyndgan.generator.algorithm.shape;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.DoubleStream;
import org.asyndgan.base.PatientMinimum;

/**
 * The real outlines of one class, and the distance from an outline to the nearest of them. Not thread-safe.
 *
 * <p>A class's score divides that distance for new masks by that for real ones. Above 1, new masks are stranger than a
 * further patient would be.
 */
final class Plausibility {
    /** Distances are measured to this many cases. Near copies are looked for among all. */
    private static final int MAX_REFERENCES = 40;

    /** An outline is much nearer than others if it has less than this share of their distance. */
    private static final double MUCH_NEARER = 0.5;

    private final Map<Integer, Outline> real;
    private final List<Integer> references;

    private final Map<Integer, double[]> toReferences = new ConcurrentHashMap<>();
    private final double copyLimit;

    /** Takes the outlines of one or more cases by their index, in a random order. */
    Plausibility(Map<Integer, Outline> real) {
        this.real = real;
        this.references = real.keySet().stream().limit(MAX_REFERENCES).toList();
        this.copyLimit = MUCH_NEARER
                * Math.max(
                        references.stream()
                                .mapToDouble(this::realDistance)
                                .min()
                                .orElseThrow(),
                        distanceBetweenClusters());
    }

    /**
     * The least distance between tight clusters of cases, such as each patient's frames; 0 if there are too few clusters for
     * them to be the patients. One patient with over a fifth of the cases hardly moves a score, but would otherwise set
     * the limit for copies.
     */
    private double distanceBetweenClusters() {
        if (!PatientMinimum.isMetBy(references.size())) {
            return 0;
        }
        double clusters = 0;
        double least = Double.POSITIVE_INFINITY;
        for (int index : references) {
            double[] sorted = distancesOf(index);
            int siblings = sorted.length * 2 / 3;
            while (siblings > 0 && sorted[siblings - 1] >= MUCH_NEARER * sorted[siblings]) {
                siblings--;
            }
            clusters += 1.0 / (siblings + 1);
            least = Math.min(least, sorted[siblings]);
        }
        return PatientMinimum.isMetBy(Math.round(clusters)) ? least : 0;
    }

    private double[] sortedDistances(Outline outline, int without) {
        return references.stream()
                .filter(index -> index != without)
                .mapToDouble(index -> outline.distance(real.get(index)))
                .sorted()
                .toArray();
    }

    /** The distance from a real case to the nearest other patient, in pixels. */
    double realDistance(int index) {
        return nearestOtherPatient(distancesOf(index));
    }

    private double[] distancesOf(int index) {
        return toReferences.computeIfAbsent(index, _ -> sortedDistances(real.get(index), index));
    }

    /**
     * The distance from an outline to the nearest patient other than its template, in pixels; 0 if there is none.
     *
     * <p>The centre does not know which slices or frames are one patient's. But there are at least five patients, so a
     * typical one has at most a fifth of the cases. Cases that are much nearer than the first beyond that fifth count as
     * the same patient, for real and new outlines alike.
     */
    double distance(Outline outline, int template) {
        return nearestOtherPatient(sortedDistances(outline, template));
    }

    private static double nearestOtherPatient(double[] sorted) {
        return DoubleStream.of(sorted)
                .filter(distance -> distance >= MUCH_NEARER * sorted[sorted.length / PatientMinimum.COUNT])
                .findFirst()
                .orElse(0);
    }

    /** Whether patients differ at all. Otherwise, as in drawn data, the score has no scale. */
    boolean hasScale() {
        return Statistics.median(references, this::realDistance) > 0;
    }

    /** Whether an outline is much nearer to a real one than any two patients are to each other. */
    boolean isNearCopy(Outline outline) {
        return real.values().stream().anyMatch(other -> outline.isWithin(copyLimit, other));
    }
}
