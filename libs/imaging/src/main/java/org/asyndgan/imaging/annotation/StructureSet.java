package org.asyndgan.imaging.annotation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.dicom.DataSet;
import org.asyndgan.imaging.dicom.DicomFile;
import org.asyndgan.imaging.dicom.Tag;
import org.asyndgan.imaging.space.VoxelGrid;

/**
 * The contours of an RTSTRUCT (PS3.3, C.8.8.5 and C.8.8.6).
 *
 * <p>A voxel belongs to a region of interest (ROI) if its centre lies inside an odd number of the ROI's contours, which gives
 * holes and the islands within them. ROIs without closed contours, such as an isocentre or an unused name of a template, are
 * no structures.
 */
final class StructureSet implements DicomLabel {

    /** How far a contour may be from the middle of its slice, in slices. */
    private static final double MAX_OFFSET = 0.25;

    /** Larger coordinates, in mm, are damage. */
    private static final double MAX_COORDINATE = 1e6;

    private final DicomFile file;

    /** The closed contours of each ROI that has the name. */
    private final Map<String, List<List<DataSet>>> structures = new LinkedHashMap<>();

    StructureSet(DicomFile file) {
        this.file = file;
        Map<Double, List<DataSet>> contours = new HashMap<>();
        for (DataSet roi : file.items(Tag.ROI_CONTOURS)) {
            roi.items(Tag.CONTOURS).stream()
                    .filter(contour -> contour.text(Tag.CONTOUR_TYPE).orElse("").startsWith("CLOSED"))
                    .forEach(contours.computeIfAbsent(number(roi, Tag.REFERENCED_ROI), _ -> new ArrayList<>())::add);
        }
        if (!file.has(Tag.ROI_CONTOURS) || !file.has(Tag.ROIS)) {
            throw file.refused("it is an RTSTRUCT without a list of contours, so it may be truncated. Export it again");
        }
        for (DataSet roi : file.items(Tag.ROIS)) {
            double number = number(roi, Tag.ROI_NUMBER);
            List<DataSet> own = contours.remove(number);
            if (own != null && !own.isEmpty()) {
                String name = roi.text(Tag.ROI_NAME).orElse("ROI " + (long) number);
                structures.computeIfAbsent(name, _ -> new ArrayList<>()).add(own);
            }
        }
    }

    private static double number(DataSet roi, Tag tag) {
        return roi.decimal(tag).orElseThrow(() -> roi.refused("one of its structures has no number. Export it again"));
    }

    @Override
    public List<String> names() {
        return List.copyOf(structures.keySet());
    }

    @Override
    public BitSet voxels(String name, VoxelGrid grid) {
        var united = new BitSet();
        for (List<DataSet> roi : structures.get(name)) {
            var voxels = new BitSet(grid.size(0) * grid.size(1) * grid.size(2));
            roi.forEach(contour -> flip(name, points(contour), grid, voxels));
            united.or(voxels);
        }
        return united;
    }

    /** [points · 3], in mm. */
    private static double[] points(DataSet contour) {
        double[] points = contour.numbers(Tag.CONTOUR_DATA);
        if (points.length % 3 != 0 || !Arrays.stream(points).allMatch(mm -> Math.abs(mm) < MAX_COORDINATE)) {
            throw contour.refused("one of its contours is no list of points. Export it again");
        }
        return points;
    }

    private void flip(String name, double[] points, VoxelGrid grid, BitSet voxels) {
        if (points.length < 3 * 3) {
            return;
        }
        double[][] indices = new double[3][points.length / 3];
        for (int n = 0; n < points.length / 3; n++) {
            double[] voxel = grid.locate(points[3 * n], points[3 * n + 1], points[3 * n + 2]);
            for (int axis = 0; axis < 3; axis++) {
                indices[axis][n] = voxel[axis];
            }
        }
        // A converted volume may store its slices along any axis.
        int through = IntStream.of(2, 1, 0)
                .filter(axis -> isInOneSlice(indices[axis]))
                .findFirst()
                .orElseThrow(() -> misfit(name, "do not lie in the slices of its scan"));
        long slice = Math.round(indices[through][0]);
        if (slice < 0 || slice >= grid.size(through)) {
            throw misfit(name, "lie beyond the first or last slice of its scan");
        }
        int across = through == 0 ? 1 : 0;
        int down = 3 - through - across;
        int corner = grid.index(0, 0, 0) + (int) slice * grid.step(through);
        int step = grid.step(across);
        Polygon.fill(indices[across], indices[down], grid.size(across), grid.size(down), (row, from, to) -> {
            int start = corner + row * grid.step(down);
            if (step == 1) {
                voxels.flip(start + from, start + to);
            } else if (step == -1) {
                voxels.flip(start - to + 1, start - from + 1);
            } else {
                IntStream.range(from, to).forEach(column -> voxels.flip(start + column * step));
            }
        });
    }

    private static boolean isInOneSlice(double[] indices) {
        double slice = Math.rint(indices[0]);
        for (double index : indices) {
            if (Math.abs(index - slice) > MAX_OFFSET) {
                return false;
            }
        }
        return true;
    }

    private CodedException misfit(String name, String problem) {
        return new CodedException(
                ErrorCode.SIZE_MISMATCH,
                "The contours of \"" + name + "\" in " + file.path() + " " + problem
                        + ", and labels are never resampled. Export all slices of the scan on which they were drawn.");
    }

    /** The areas of the contours, holes included, times the smallest distance between their planes. */
    @Override
    public double volume(String name) {
        var areaByHeight = new TreeMap<Long, Double>();
        double[] normal = null;
        for (double[] points : contours(name).map(StructureSet::points).toList()) {
            double[] vector = areaVector(points);
            double area = Math.sqrt(dot(vector, vector));
            if (area > 0) {
                normal = normal == null
                        ? Arrays.stream(vector).map(part -> part / area).toArray()
                        : normal;
                areaByHeight.merge(Math.round(10 * dot(points, normal)), area, Double::sum);
            }
        }
        double gap = areaByHeight.keySet().stream()
                .flatMap(height ->
                        Stream.ofNullable(areaByHeight.higherKey(height)).map(next -> next - height))
                .filter(tenths -> tenths > 1)
                .mapToDouble(tenths -> tenths / 10.0)
                .min()
                .orElse(1);
        return gap * areaByHeight.values().stream().mapToDouble(area -> area).sum();
    }

    /** The normal of a planar polygon, with its area as length. */
    private static double[] areaVector(double[] points) {
        double[] vector = new double[3];
        for (int at = 0; at < points.length; at += 3) {
            int next = (at + 3) % points.length;
            for (int axis = 0; axis < 3; axis++) {
                int u = (axis + 1) % 3;
                int v = (axis + 2) % 3;
                vector[axis] += (points[at + u] * points[next + v] - points[at + v] * points[next + u]) / 2;
            }
        }
        return vector;
    }

    private static double dot(double[] a, double[] b) {
        return a[0] * b[0] + a[1] * b[1] + a[2] * b[2];
    }

    private Stream<DataSet> contours(String name) {
        return structures.get(name).stream().flatMap(List::stream);
    }

    @Override
    public References references() {
        List<DataSet> series = References.below(
                        file, Tag.REFERENCED_FRAMES_OF_REFERENCE, Tag.RT_REFERENCED_STUDIES, Tag.RT_REFERENCED_SERIES)
                .toList();
        // The contours name the images that they were drawn on, where the series may hold several scans.
        List<DataSet> images = names().stream()
                .flatMap(this::contours)
                .flatMap(contour -> contour.items(Tag.CONTOUR_IMAGES).stream())
                .toList();
        return new References(
                References.texts(
                        images.isEmpty()
                                ? series.stream().flatMap(one -> one.items(Tag.CONTOUR_IMAGES).stream())
                                : images.stream(),
                        Tag.REFERENCED_SOP_INSTANCE),
                References.texts(series.stream(), Tag.SERIES),
                References.texts(file.items(Tag.ROIS).stream(), Tag.ROI_FRAME_OF_REFERENCE),
                References.texts(Stream.of(file), Tag.STUDY));
    }

    @Override
    public String comment() {
        return file.text(Tag.STRUCTURE_SET_DESCRIPTION).orElse("");
    }

    @Override
    public Review review() {
        return switch (file.text(Tag.APPROVAL_STATUS).orElse("")) {
            case "APPROVED" -> Review.APPROVED;
            case "REJECTED" -> Review.REJECTED;
            default -> Review.NONE;
        };
    }

    @Override
    public String hash() {
        return ShapeHash.of(names().stream().mapToLong(name -> {
            var hash = new ShapeHash();
            contours(name).map(StructureSet::points).forEach(points -> {
                for (int at = 0; at < points.length; at += 3) {
                    hash.add(points[at], points[at + 1], points[at + 2]);
                }
            });
            return hash.sum();
        }));
    }
}
