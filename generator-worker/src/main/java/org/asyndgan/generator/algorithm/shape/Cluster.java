package org.asyndgan.generator.algorithm.shape;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.base.EvenlySpaced;

/** New cells that touch, in place of a real clump. A single blend of its volume would be one giant cell. */
final class Cluster implements Canvas.Shape {

    /** The distance between neighbouring cells, in radii. */
    private static final double DISTANCE = 2;

    private static final int TRIES = 8;

    private final List<Canvas.Shape> cells;
    private final List<double[]> centres = new ArrayList<>();
    private final List<double[]> probes;

    /** Attaches each cell to an earlier one within the slices; their radius is in pixels. */
    Cluster(List<Canvas.Shape> cells, double radius, SplittableRandom random) {
        this.cells = cells;
        centres.add(new double[3]);
        while (centres.size() < cells.size()) {
            centres.add(Stream.generate(
                            () -> beside(centres.get(random.nextInt(centres.size())), DISTANCE * radius, random))
                    .limit(TRIES)
                    .max(Comparator.comparingDouble(at -> Math.min(1.8 * radius, clearance(at))))
                    .orElseThrow());
        }
        double[] back = IntStream.range(0, 3)
                .mapToDouble(axis -> -Statistics.mean(centres, at -> at[axis]))
                .toArray();
        centres.replaceAll(at -> sum(at, back));
        this.probes = EvenlySpaced.of(
                IntStream.range(0, cells.size())
                        .boxed()
                        .flatMap(i -> cells.get(i).probes().stream().map(probe -> sum(probe, centres.get(i))))
                        .toList(),
                Canvas.MAX_PROBES);
    }

    private static double[] beside(double[] centre, double distance, SplittableRandom random) {
        double angle = 2 * Math.PI * random.nextDouble();
        return sum(centre, new double[] {0, distance * StrictMath.cos(angle), distance * StrictMath.sin(angle)});
    }

    private double clearance(double[] at) {
        return centres.stream()
                .mapToDouble(other -> StrictMath.hypot(at[1] - other[1], at[2] - other[2]))
                .min()
                .orElseThrow();
    }

    private static double[] sum(double[] one, double[] other) {
        return new double[] {one[0] + other[0], one[1] + other[1], one[2] + other[2]};
    }

    @Override
    public List<double[]> probes() {
        return probes;
    }

    /** Most large clumps touch an edge somewhere. Placing them there would leave the middle of the image empty. */
    @Override
    public boolean staysAtEdge() {
        return false;
    }

    @Override
    public int[] paint(Voxels mask, double[] centre, IntPredicate isFree) {
        return IntStream.range(0, cells.size())
                .flatMap(i -> IntStream.of(cells.get(i).paint(mask, sum(centre, centres.get(i)), isFree)))
                .toArray();
    }
}
