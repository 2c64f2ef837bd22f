package org.asyndgan.imaging.dataset;

import java.util.stream.IntStream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.imaging.image.BinaryImage;
import org.asyndgan.imaging.image.BodyCoverage;
import org.asyndgan.imaging.image.BodyOutline;
import org.asyndgan.imaging.volume.Slices;

/**
 * The voxels of a scan that belong to the body.
 *
 * <p>They are found with the scan's own grid, channels and thresholds, and in the plane of acquisition, where text is
 * burned in. No run setting is an input, so the centre cannot choose one at which text or organs pass for the body.
 */
final class ScanBody {

    private static final int SAMPLED_SLICES = 3;

    private final Scan scan;
    private final boolean[] voxels;
    private BodyCoverage coverage = BodyCoverage.NONE;

    ScanBody(Scan scan) {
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
    }

    /** Estimates the fraction of a scan that is body, from a few of its slices. */
    static double share(Scan scan) {
        int area = scan.height() * scan.width();
        return EvenlySpaced.of(IntStream.range(0, scan.slices()).boxed().toList(), SAMPLED_SLICES).stream()
                .mapToDouble(z -> {
                    var outline = new BodyOutline(scan.height(), scan.width(), scan.spacing()[1], scan.spacing()[2]);
                    int[] positions = IntStream.range(z * area, (z + 1) * area).toArray();
                    scan.channelNumbers()
                            .forEach(c -> outline.addChannel(scan.values(c, positions), scan.tissueThreshold(c)));
                    return (double) outline.body().area() / area;
                })
                .average()
                .orElseThrow();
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
    BinaryImage slice(int z) {
        int first = z * scan.height() * scan.width();
        return new BinaryImage(scan.height(), scan.width(), p -> voxels[first + p]);
    }

    BodyCoverage coverage() {
        return coverage;
    }

    private record Axis(int size, int stride, double spacing) {}
}
