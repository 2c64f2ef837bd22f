package org.asyndgan.imaging.volume;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import org.asyndgan.imaging.space.Vector;
import org.asyndgan.imaging.space.VoxelGrid;

/**
 * Maps voxel indices to patient coordinates (DICOM LPS, mm).
 *
 * <p>Voxel (i, j, k) is at corner_k + i · across + j · down. Each slice has its own corner, because a DICOM series may
 * have uneven spacing or gantry tilt. Immutable.
 */
final class Geometry {

    /** The largest offset between label and image voxels, as a fraction of the image's smallest spacing. */
    static final double TOLERANCE = 0.1;

    /** The LPS axes. */
    private static final double[][] BODY = {{1, 0, 0}, {0, 1, 0}, {0, 0, 1}};

    /** The same, turned slightly, so that neither rounding nor the stored order decides for a grid at 45 degrees. */
    private static final double[][] TURNED_BODY = {{1, 0.002, 0.003}, {-0.002, 1, 0.001}, {-0.003, -0.001, 1}};

    /** Relative tolerance for equal spacings. */
    private static final double SAME_SPACING = 0.01;

    /** Slices are thick if their distance exceeds the pixel size by this factor. 3-D MR often has 1.2. */
    private static final double THICK = 1.25;

    /** Slices are oblique if they are tilted by more than this against every anatomical plane. */
    private static final double OBLIQUE = Math.toRadians(25);

    /** Oblique slices count as the run's plane up to this angle. Nearer to 90°, their front and back are ambiguous. */
    private static final double MAX_TILT = Math.toRadians(80);

    /** The cosine between two axes up to which ITK takes them for perpendicular. */
    private static final double MAX_SHEAR = 1e-4;

    private final int[] size;
    private final double[][] axes;
    private final double[][] corners;

    private Geometry(int[] size, double[][] axes, double[][] corners) {
        this.size = size;
        this.axes = axes;
        this.corners = corners;
    }

    /** Creates a geometry from the voxel counts [3], the step along each axis [3][3] and the first voxel's position. */
    static Geometry ofAxes(int[] size, double[][] axes, double[] origin) {
        double[][] corners = new double[size[2]][];
        Arrays.setAll(corners, k -> Vector.plus(origin, k, axes[2]));
        return new Geometry(size.clone(), axes, corners);
    }

    /** Creates a geometry whose axes are the columns, rows and slices of a plane. */
    static Geometry ofPlane(Plane plane, int[] size, double... spacing) {
        double[][] axes = new double[3][];
        Arrays.setAll(axes, n -> Vector.plus(new double[3], spacing[n], plane.direction(n)));
        return ofAxes(size, axes, new double[3]);
    }

    /** Says why a NIfTI header cannot describe this grid to all tools, as a clause. */
    Optional<String> irregularity() {
        for (int k = 0; k < corners.length; k++) {
            if (Vector.length(Vector.minus(corners[k], Vector.plus(corners[0], k, axes[2]))) > TOLERANCE * spacing(2)) {
                return Optional.of(
                        "its slices are unevenly spaced, which NIfTI cannot express, so the two match only slice by slice. If no slice is missing, convert the series with dcm2niix, and segment the file whose name has Eq");
            }
        }
        boolean isSheared = IntStream.range(0, 2)
                .anyMatch(axis -> Math.abs(Vector.dot(axes[axis], axes[2])) > MAX_SHEAR * spacing(axis) * spacing(2));
        return isSheared
                ? Optional.of(
                        "its slices are sheared, as by a gantry tilt, and tools based on ITK refuse such a NIfTI file. Convert the series with dcm2niix, and segment the file whose name has Tilt")
                : Optional.empty();
    }

    /** Returns the rows of the affine to RAS, [3 · 4]. Unevenly spaced slices get their mean spacing. */
    double[] toRas() {
        double[] rows = new double[12];
        Arrays.setAll(rows, n -> (n < 8 ? -1 : 1) * (n % 4 < 3 ? axes[n % 4] : corners[0])[n / 4] + 0.0);
        return rows;
    }

    /**
     * Creates a geometry from a stack of slices.
     *
     * @param across [3], the vector from a voxel to the next in its row
     * @param down [3], the vector from a voxel to the next in its column
     * @param corners [slices][3], the first voxel of each slice
     * @param thickness the slice thickness in mm; used only if there is a single slice
     */
    static Geometry ofSlices(
            int width, int height, double[] across, double[] down, double[][] corners, double thickness) {
        int last = corners.length - 1;
        double[] through = last == 0
                ? Vector.plus(new double[3], thickness, Vector.normal(across, down))
                : Vector.plus(new double[3], 1.0 / last, Vector.minus(corners[last], corners[0]));
        return new Geometry(
                new int[] {width, height, corners.length},
                new double[][] {across.clone(), down.clone(), through},
                Arrays.stream(corners).map(double[]::clone).toArray(double[][]::new));
    }

    /** Returns the number of voxels along an axis. */
    int size(int axis) {
        return size[axis];
    }

    /** Whether the affine is finite and non-singular. */
    boolean isProper() {
        double volume = Vector.dot(Vector.normal(axes[0], axes[1]), axes[2]);
        return Double.isFinite(volume) && volume != 0 && Double.isFinite(Vector.length(corners[0]));
    }

    double[] at(int[] voxel) {
        return Vector.plus(Vector.plus(corners[voxel[2]], voxel[0], axes[0]), voxel[1], axes[1]);
    }

    /** The grid of a tall image whose columns, rows and slices an order maps to these axes. */
    VoxelGrid voxelGrid(AxisOrder order) {
        int[] steps = new int[3];
        int stride = 1;
        for (int n = 0; n < 3; n++) {
            steps[order.axis(n)] = order.isReversed(n) ? -stride : stride;
            stride *= size[order.axis(n)];
        }
        return new VoxelGrid(size, axes, corners, steps);
    }

    double spacing(int axis) {
        return Vector.length(axes[axis]);
    }

    /** The tolerance in mm. It ignores the thickness of a single slice, which many files omit. */
    private double tolerance() {
        double shortest = Math.min(spacing(0), spacing(1));
        for (int k = 1; k < corners.length; k++) {
            shortest = Math.min(shortest, Vector.length(Vector.minus(corners[k], corners[k - 1])));
        }
        return TOLERANCE * shortest;
    }

    /** Maps the LPS axes to the voxel axes that point most nearly along them, in whatever order those are stored. */
    AxisOrder patientOrder() {
        return AxisOrder.nearest(TURNED_BODY, axes);
    }

    /** The permutation and flips from these axes to another volume's. */
    AxisOrder along(Geometry other) {
        return AxisOrder.nearest(axes, other.axes);
    }

    /**
     * Describes a mismatch between two voxel grids.
     *
     * @param along the mapping from these axes to the other's
     * @return the differing property and its values; empty if the grids match within the tolerance
     */
    Optional<String> differenceTo(Geometry other, AxisOrder along) {
        return hasSizeOf(other, along)
                ? differenceToBox(other, along, new int[3])
                : Optional.of("size: " + voxels() + " and " + other.voxels() + " voxels");
    }

    boolean hasSizeOf(Geometry other, AxisOrder along) {
        return IntStream.range(0, 3).allMatch(axis -> size[axis] == other.size[along.axis(axis)]);
    }

    /**
     * Returns the voxel of this grid at which a box begins; it may lie outside. A box of the same size must begin at
     * 0, because a shifted copy of the grid suggests a wrong origin rather than cropping.
     */
    int[] startOf(Geometry box, AxisOrder along) {
        int[] start = new int[3];
        if (!hasSizeOf(box, along)) {
            double[] offset = Vector.minus(box.at(new int[3], along), corners[0]);
            for (int axis = 0; axis < 3; axis++) {
                double[] normal = normal(axis);
                start[axis] = (int) Math.rint(Vector.dot(normal, offset) / Vector.dot(normal, axes[axis]));
            }
        }
        return start;
    }

    /** Describes a mismatch between this grid and a box that begins at the voxel {@code start}. */
    Optional<String> differenceToBox(Geometry box, AxisOrder along, int[] start) {
        double tolerance = tolerance();
        for (int axis = 0; axis < 3; axis++) {
            double off = Math.abs(spacing(axis) - box.spacing(along.axis(axis)));
            if (off * (box.size[along.axis(axis)] - 1) > tolerance) {
                return Optional.of("spacing: " + spacings() + " and " + box.spacings() + " mm");
            }
        }
        int[] first = new int[3];
        int[] last = new int[3];
        for (int axis = 0; axis < 3; axis++) {
            int length = box.size[along.axis(axis)];
            double angle = angle(axes[axis], box.axes[along.axis(axis)]);
            if (angle * spacing(axis) * (length - 1) > tolerance) {
                return Optional.of(text("direction: they are rotated by %.2f degrees", Math.toDegrees(angle)));
            }
            first[axis] = Math.max(0, start[axis]);
            last[axis] = (int) Math.min(size[axis], (long) start[axis] + length) - 1;
        }
        if (IntStream.range(0, 3).anyMatch(axis -> first[axis] > last[axis])) {
            return Optional.of("position: they do not overlap");
        }
        // The largest distance between corresponding voxels always occurs at a slice corner.
        double farthest = 0;
        for (int k = first[2]; k <= last[2]; k++) {
            for (int corner = 0; corner < 4; corner++) {
                int[] here = {corner % 2 == 0 ? first[0] : last[0], corner < 2 ? first[1] : last[1], k};
                int[] there = {here[0] - start[0], here[1] - start[1], k - start[2]};
                farthest = Math.max(farthest, Vector.length(Vector.minus(at(here), box.at(there, along))));
            }
        }
        return farthest <= tolerance
                ? Optional.empty()
                : Optional.of(text("position: corresponding voxels are %.2f mm apart", farthest));
    }

    /**
     * Returns the angle between two lines, 0 … π/2. Uses the chord, which is more accurate than the cosine near 0.
     */
    private static double angle(double[] a, double[] b) {
        double sign = Vector.dot(a, b) < 0 ? -1 : 1;
        double[] one = Vector.plus(new double[3], 1 / Vector.length(a), a);
        return 2 * Math.asin(Math.min(1, Vector.length(Vector.plus(one, -sign / Vector.length(b), b)) / 2));
    }

    /** Returns the position of a voxel whose indices follow another grid's axes; {@code along} maps those to these. */
    private double[] at(int[] voxel, AxisOrder along) {
        int[] own = new int[3];
        for (int n = 0; n < 3; n++) {
            own[along.axis(n)] = along.isReversed(n) ? size[along.axis(n)] - 1 - voxel[n] : voxel[n];
        }
        return at(own);
    }

    /**
     * Infers the acquisition's slice axis.
     *
     * <p>An axis of length 1 is the slice axis. Otherwise, if two spacings are equal, it is the third axis; if all
     * differ, it is the axis with the largest spacing. Isotropic volumes are sliced axially, unless their
     * stored slices are a {@linkplain #isStack stack}.
     */
    int sliceAxis() {
        for (int axis = 2; axis >= 0; axis--) {
            if (size[axis] == 1 && size[(axis + 1) % 3] > 1 && size[(axis + 2) % 3] > 1) {
                return axis;
            }
        }
        int equal = 0;
        int odd = 0;
        int largest = 2;
        for (int axis = 2; axis >= 0; axis--) {
            if (isSquareAcross(axis)) {
                equal++;
                odd = axis;
            }
            largest = spacing(axis) > spacing(largest) ? axis : largest;
        }
        return switch (equal) {
            case 0 -> largest;
            case 1 -> odd;
            default -> isStack(2) ? 2 : sliceAxis(Plane.AXIAL);
        };
    }

    /** The voxel axis nearest to a plane's normal. */
    int sliceAxis(Plane plane) {
        return body().inverse().axis(plane.body().axis(2));
    }

    /** Whether the slices along an axis must not be cut across: they are thick, oblique, or form a thin slab. */
    boolean isStack(int axis) {
        int one = (axis + 1) % 3;
        int other = (axis + 2) % 3;
        return spacing(axis) > THICK * Math.max(spacing(one), spacing(other))
                || isOblique(axis)
                || 2 * extent(axis) < Math.min(extent(one), extent(other));
    }

    private boolean isOblique(int sliceAxis) {
        return tilt(sliceAxis, plane(sliceAxis)) > OBLIQUE;
    }

    private double extent(int axis) {
        return size[axis] * spacing(axis);
    }

    /** The anatomical plane of slices along a voxel axis. */
    Plane plane(int sliceAxis) {
        return Plane.across(body().axis(sliceAxis));
    }

    /** Prefers the run's plane, so that oblique stacks on either side of 45° are oriented alike. */
    Plane plane(int sliceAxis, Plane run) {
        return isOblique(sliceAxis) && tilt(sliceAxis, run) < MAX_TILT ? run : plane(sliceAxis);
    }

    private double tilt(int sliceAxis, Plane plane) {
        return angle(normal(sliceAxis), plane.direction(2));
    }

    private double[] normal(int sliceAxis) {
        return Vector.normal(axes[(sliceAxis + 1) % 3], axes[(sliceAxis + 2) % 3]);
    }

    /**
     * Maps display columns, rows and slices to voxel axes.
     *
     * <p>Slices are seen from the same side as their plane, in the quarter turn that is nearest to it. Their order
     * gives the volume the handedness of the run's plane, so that no patient is the mirror image of another.
     */
    AxisOrder pictures(int sliceAxis, Plane run) {
        Plane plane = plane(sliceAxis, run);
        boolean isSeenAlongNormal = Vector.dot(normal(sliceAxis), plane.view()) > 0;
        int columns = (sliceAxis + (isSeenAlongNormal ? 1 : 2)) % 3;
        int rows = 3 - sliceAxis - columns;
        boolean recedes = Vector.dot(Vector.normal(axes[columns], axes[rows]), axes[sliceAxis]) > 0;
        boolean isReversed = recedes != (Vector.dot(run.view(), run.direction(2)) > 0);

        double[] right = plane.direction(0);
        double[] down = plane.direction(1);
        double upright = Vector.cosine(axes[columns], right) + Vector.cosine(axes[rows], down);
        double turned = Vector.cosine(axes[rows], right) - Vector.cosine(axes[columns], down);
        if (Math.abs(upright) >= Math.abs(turned)) {
            return new AxisOrder(
                    new int[] {columns, rows, sliceAxis}, new boolean[] {upright < 0, upright < 0, isReversed});
        }
        return new AxisOrder(new int[] {rows, columns, sliceAxis}, new boolean[] {turned < 0, turned > 0, isReversed});
    }

    private AxisOrder body() {
        return AxisOrder.nearest(axes, BODY);
    }

    /** Whether the in-plane spacings are equal within a relative tolerance. */
    private boolean isSquareAcross(int sliceAxis) {
        double one = spacing((sliceAxis + 1) % 3);
        double other = spacing((sliceAxis + 2) % 3);
        return Math.abs(one - other) <= SAME_SPACING * Math.max(one, other);
    }

    String voxels() {
        return size[0] + " x " + size[1] + " x " + size[2];
    }

    private String spacings() {
        return text("%.3f x %.3f x %.3f", spacing(0), spacing(1), spacing(2));
    }

    @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
    private static String text(String format, Object... values) {
        return String.format(Locale.ROOT, format, values);
    }
}
