package org.asyndgan.imaging.scan;

import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.imaging.image.BinaryImage;
import org.asyndgan.imaging.image.BodyCoverage;
import org.asyndgan.imaging.image.BodyOutline;
import org.asyndgan.imaging.image.Box;
import org.asyndgan.imaging.image.CoarseOutline;
import org.asyndgan.imaging.image.OutlineDetail;
import org.asyndgan.imaging.volume.Slices;

/**
 * The voxels of a scan that belong to the body.
 *
 * <p>They are found with the scan's own grid, channels and thresholds, and in the plane of acquisition, where text is
 * burned in. The run chooses only the {@link OutlineDetail}, so the centre cannot choose a scale at which text or organs pass for the body.
 */
public final class ScanBody {

    private static final int SAMPLED_SLICES = 3;

    /** The width of the bands on both sides of an outline, as a fraction of the slice's side. */
    private static final double BAND = 0.06;

    /** Beyond the skin, about a tenth of the signal is left. Where tissue only fades, about a third is. */
    private static final double MAX_SIGNAL_BEYOND_SKIN = 0.22;

    /** An outline that is drawn a little too wide leaves a smaller fraction of its pixels outside the tissue. */
    private static final double MAX_LABELS_IN_AIR = 0.1;

    private final Scan scan;
    private boolean[] voxels;
    private BodyCoverage coverage = BodyCoverage.NONE;

    public ScanBody(Scan scan, OutlineDetail detail) {
        this.scan = scan;
        this.voxels = new boolean[scan.slices() * scan.height() * scan.width()];
        Axis slices = new Axis(scan.slices(), scan.height() * scan.width(), scan.spacing()[0]);
        Axis rows = new Axis(scan.height(), scan.width(), scan.spacing()[1]);
        Axis columns = new Axis(scan.width(), 1, scan.spacing()[2]);
        switch (scan.volume().map(Slices::acquisitionAxis).orElse(2)) {
            case 0 -> outline(columns, slices, rows);
            case 1 -> outline(rows, slices, columns);
            default -> outline(slices, rows, columns);
        }
        if (detail == OutlineDetail.COARSE) {
            double step = scan.volume().isPresent()
                    ? CoarseOutline.STEP_MM
                    : Math.max(rows.size * rows.spacing, columns.size * columns.spacing)
                            / CoarseOutline.STEPS_PER_PICTURE;
            voxels = CoarseOutline.of(
                    voxels,
                    new int[] {slices.size, rows.size, columns.size},
                    Arrays.stream(scan.spacing())
                            .map(distance -> distance / step)
                            .toArray());
        }
    }

    /**
     * Estimates the fraction of a scan that is body, from a few of its slices. It is 1 if the signal does not drop at the
     * outline, because the dark part is then tissue far from an MR coil, and not air.
     */
    static double share(Scan scan) {
        int area = scan.height() * scan.width();
        double band = BAND * Math.sqrt(area);
        var shares = new DoubleSummaryStatistics();
        IntStream.Builder inner = IntStream.builder();
        IntStream.Builder outer = IntStream.builder();
        for (int z : EvenlySpaced.of(IntStream.range(0, scan.slices()).boxed().toList(), SAMPLED_SLICES)) {
            var outline = new BodyOutline(scan.height(), scan.width(), scan.spacing()[1], scan.spacing()[2]);
            int[] positions = IntStream.range(z * area, (z + 1) * area).toArray();
            scan.channelNumbers().forEach(c -> outline.addChannel(scan.values(c, positions), scan.tissueThreshold(c)));
            BinaryImage body = outline.body();
            shares.accept((double) body.area() / area);
            IntStream.range(0, area)
                    .filter(body.band(/* isInner= */ true, band)::at)
                    .forEach(p -> inner.add(positions[p]));
            IntStream.range(0, area)
                    .filter(body.band(/* isInner= */ false, band)::at)
                    .forEach(p -> outer.add(positions[p]));
        }
        return onlyFades(scan, inner.build().toArray(), outer.build().toArray()) ? 1 : shares.getAverage();
    }

    /**
     * Whether a good part of the labels lies outside the box around their slice's tissue, as a faint nodule does in a crop
     * from within a lung. What looks like air is then no background. It samples a few of the labelled slices.
     *
     * @param labels the label value at a row-major position in the stacked slices
     */
    static boolean hasLabelsInAir(Scan scan, IntUnaryOperator labels) {
        int area = scan.height() * scan.width();
        List<Integer> labelled = IntStream.range(0, scan.slices())
                .filter(z -> IntStream.range(z * area, (z + 1) * area).anyMatch(p -> labels.applyAsInt(p) > 0))
                .boxed()
                .toList();
        var inAir = new IntSummaryStatistics();
        for (int z : EvenlySpaced.of(labelled, SAMPLED_SLICES)) {
            Optional<Box> tissue =
                    boxOfTissue(scan, IntStream.range(z * area, (z + 1) * area).toArray());
            IntStream.range(0, area)
                    .filter(p -> labels.applyAsInt(z * area + p) > 0)
                    .forEach(p -> inAir.accept(
                            tissue.filter(box -> box.contains(p / scan.width(), p % scan.width()))
                                            .isEmpty()
                                    ? 1
                                    : 0));
        }
        return inAir.getAverage() > MAX_LABELS_IN_AIR;
    }

    private static Optional<Box> boxOfTissue(Scan scan, int[] slice) {
        return scan.channelNumbers().stream()
                .flatMap(channel -> {
                    float[] values = scan.values(channel, slice);
                    double threshold = scan.tissueThreshold(channel);
                    return Box.around(scan.height(), scan.width(), p -> values[p] > threshold).stream();
                })
                .reduce(Box::union);
    }

    private static boolean onlyFades(Scan scan, int[] inner, int[] outer) {
        return scan.channelNumbers().stream()
                .allMatch(c -> scan.meanSignal(c, outer).orElse(0)
                        > MAX_SIGNAL_BEYOND_SKIN * scan.meanSignal(c, inner).orElse(0));
    }

    private void outline(Axis slices, Axis rows, Axis columns) {
        int[] positions = new int[rows.size * columns.size];
        for (int z = 0; z < slices.size; z++) {
            for (int y = 0; y < rows.size; y++) {
                for (int x = 0; x < columns.size; x++) {
                    positions[y * columns.size + x] = z * slices.stride + y * rows.stride + x * columns.stride;
                }
            }
            var outline = new BodyOutline(rows.size, columns.size, rows.spacing, columns.spacing);
            for (int channel : scan.channelNumbers()) {
                outline.addChannel(scan.values(channel, positions), scan.tissueThreshold(channel));
            }
            BinaryImage body = outline.body();
            coverage = coverage.plus(outline.coverage(body));
            for (int p = 0; p < positions.length; p++) {
                voxels[positions[p]] = body.at(p);
            }
        }
    }

    /** The body in one of the scan's slices, at native resolution. */
    public BinaryImage slice(int z) {
        int first = z * scan.height() * scan.width();
        return new BinaryImage(scan.height(), scan.width(), p -> voxels[first + p]);
    }

    public BodyCoverage coverage() {
        return coverage;
    }

    private record Axis(int size, int stride, double spacing) {}
}
