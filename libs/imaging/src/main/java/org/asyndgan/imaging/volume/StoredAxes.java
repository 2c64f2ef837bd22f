package org.asyndgan.imaging.volume;

import java.nio.file.Path;
import org.asyndgan.base.CodedException;
import org.asyndgan.imaging.volume.VolumeFiles.Segment;
import org.asyndgan.imaging.volume.VolumeFormat.Use;

/** Maps the columns, rows and slices of a label to the axes of its file. */
public final class StoredAxes {

    public static final StoredAxes AS_SHOWN = new StoredAxes(AxisOrder.IDENTITY);

    private final AxisOrder order;

    private StoredAxes(AxisOrder order) {
        this.order = order;
    }

    /** Reads a label, or the first volume in its folder. Contours have no axes, and get those of the slices. */
    public static StoredAxes ofLabel(Path label, Plane plane) {
        try {
            Path file = VolumeFiles.segments(label).stream()
                    .map(Segment::file)
                    .findFirst()
                    .orElse(label);
            return of(VolumeFiles.read(file, Use.LABEL).getFirst(), plane);
        } catch (CodedException _) {
            return AS_SHOWN;
        }
    }

    /** Reads an image, for a label that is matched to it by index. */
    public static StoredAxes ofImage(Path image, Plane plane) {
        return of(VolumeFiles.read(image, Use.IMAGE).getFirst(), plane);
    }

    /** Orients a volume as {@link Slices} in this plane are. */
    private static StoredAxes of(Volume volume, Plane plane) {
        Geometry grid = volume.geometry();
        boolean isCutAsAcquired = !volume.isPlaced() || grid.isStack(volume.sliceAxis());
        return new StoredAxes(grid.pictures(isCutAsAcquired ? volume.sliceAxis() : grid.sliceAxis(plane), plane));
    }

    public int axis(int shown) {
        return order.axis(shown);
    }

    public boolean isReversed(int shown) {
        return order.isReversed(shown);
    }
}
