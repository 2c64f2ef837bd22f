package org.asyndgan.imaging.annotation;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.dicom.DataSet;
import org.asyndgan.imaging.dicom.DicomFile;
import org.asyndgan.imaging.dicom.DicomFrames;
import org.asyndgan.imaging.dicom.FunctionalGroups;
import org.asyndgan.imaging.dicom.Tag;
import org.asyndgan.imaging.space.VoxelGrid;

/**
 * The segments of a DICOM SEG (PS3.3, C.8.20): binary, fractional or a label map.
 *
 * <p>Its frames may be cropped, flipped or in any order, and empty ones may be left out. A fractional segment has the pixels
 * with at least half of the largest value.
 */
final class SegmentationObject implements DicomLabel {

    /** How far a pixel may be from the centre of its voxel, in voxels. */
    private static final double MAX_OFFSET = 0.1;

    private static final String LABEL_MAP = "LABELMAP";

    private final DicomFile file;
    private final String type;
    private final int width;
    private final int height;

    /** The numbers of the segments that have the name. */
    private final Map<String, List<Integer>> segments = new LinkedHashMap<>();

    private final FunctionalGroups groups;

    SegmentationObject(DicomFile file) {
        this.file = file;
        this.type = file.text(Tag.SEGMENTATION_TYPE).orElse("not given");
        this.width = file.number(Tag.COLUMNS, 0);
        this.height = file.number(Tag.ROWS, 0);
        if (!Set.of("BINARY", "FRACTIONAL", LABEL_MAP).contains(type)) {
            throw file.refused("its segmentation type is " + type
                    + ", but only BINARY, FRACTIONAL and LABELMAP are supported. Export it as a binary segmentation");
        }
        if (!file.hasPixels()) {
            throw file.refused("it is a segmentation without pixels, so it may be truncated. Export it again");
        }
        this.groups = new FunctionalGroups(file);
        int background = type.equals(LABEL_MAP) ? file.number(Tag.PADDING, 0) : -1;
        for (DataSet segment : file.items(Tag.SEGMENTS)) {
            int number = segment.number(Tag.SEGMENT_NUMBER, -1);
            String name = segment.text(Tag.SEGMENT_LABEL)
                    .or(() -> segment.text(Tag.SEGMENT_DESCRIPTION))
                    .or(() -> segment.item(Tag.SEGMENT_TYPE).flatMap(code -> code.text(Tag.CODE_MEANING)))
                    .filter(_ -> number >= 0)
                    .orElseThrow(() -> file.refused("one of its segments has no name or number. Export it again"));
            if (number != background) {
                segments.computeIfAbsent(name, _ -> new ArrayList<>()).add(number);
            }
        }
    }

    @Override
    public List<String> names() {
        return List.copyOf(segments.keySet());
    }

    @Override
    public BitSet voxels(String name, VoxelGrid grid) {
        var voxels = new BitSet();
        forEachFrame(name, (place, marked) -> {
            long[] first = voxel(grid, place.at(0, 0));
            long[] across = step(first, voxel(grid, place.at(width - 1, 0)), width);
            long[] down = step(first, voxel(grid, place.at(0, height - 1)), height);
            long[] at = new long[3];
            marked.stream().forEach(p -> {
                for (int axis = 0; axis < 3; axis++) {
                    at[axis] = first[axis] + p % width * across[axis] + p / width * down[axis];
                    if (at[axis] < 0 || at[axis] >= grid.size(axis)) {
                        throw misfit("mark voxels outside their scan");
                    }
                }
                voxels.set(grid.index((int) at[0], (int) at[1], (int) at[2]));
            });
        });
        return voxels;
    }

    private long[] voxel(VoxelGrid grid, double[] point) {
        double[] indices = grid.locate(point);
        long[] voxel = new long[3];
        for (int axis = 0; axis < 3; axis++) {
            voxel[axis] = Math.round(indices[axis]);
            if (!(Math.abs(indices[axis] - voxel[axis]) <= MAX_OFFSET)) {
                throw misfit("lie between the voxels of their scan");
            }
        }
        return voxel;
    }

    /** The step from one pixel to the next, which must be that to a neighbouring voxel. */
    private long[] step(long[] first, long[] last, int pixelCount) {
        long[] step = new long[3];
        for (int axis = 0; axis < 3; axis++) {
            step[axis] = Long.signum(last[axis] - first[axis]);
        }
        boolean isAlongAxis =
                IntStream.range(0, 3).filter(axis -> step[axis] != 0).count() <= 1;
        long length = IntStream.range(0, 3)
                .mapToLong(axis -> Math.abs(last[axis] - first[axis]))
                .sum();
        if (!isAlongAxis || length != pixelCount - 1) {
            throw misfit("have another spacing or direction than their scan");
        }
        return step;
    }

    private CodedException misfit(String problem) {
        return new CodedException(
                ErrorCode.SIZE_MISMATCH,
                "The segments in " + file.path() + " " + problem
                        + ", and labels are never resampled. Export the whole scan on which they were drawn, and the"
                        + " segmentation with that scan as its reference volume.");
    }

    /** Reports the frames in which a structure has pixels, and those pixels in row-major order. */
    private void forEachFrame(String name, BiConsumer<Place, BitSet> action) {
        var frames = new DicomFrames(file);
        if (frames.samples() != 1 || (frames.count() > 1 && frames.count() != groups.count())) {
            throw file.refused("its frames are in colour, or it does not describe each of them. Export it again");
        }
        int[] values = new int[width * height];
        List<Integer> numbers = segments.get(name);
        var wanted = new BitSet();
        numbers.forEach(wanted::set);
        int min = type.equals("FRACTIONAL") ? Math.max(1, (file.number(Tag.MAX_FRACTIONAL_VALUE, 255) + 1) / 2) : 1;
        IntPredicate isMarked =
                type.equals(LABEL_MAP) ? value -> value >= 0 && wanted.get(value) : value -> value >= min;
        for (int n = 0; n < frames.count(); n++) {
            if (type.equals(LABEL_MAP) || numbers.contains(segmentOf(n))) {
                frames.read(n, values);
                var marked = new BitSet(values.length);
                for (int p = 0; p < values.length; p++) {
                    if (isMarked.test(values[p])) {
                        marked.set(p);
                    }
                }
                if (!marked.isEmpty()) {
                    action.accept(place(n), marked);
                }
            }
        }
    }

    private int segmentOf(int frame) {
        return groups.group(frame, Tag.SEGMENT_IDENTIFICATION)
                .filter(group -> group.has(Tag.REFERENCED_SEGMENT))
                .orElseThrow(() -> file.refused("one of its frames names no segment. Export it again"))
                .number(Tag.REFERENCED_SEGMENT, 0);
    }

    private Place place(int frame) {
        return new Place(
                numbers(frame, Tag.PLANE_POSITION, Tag.POSITION, 3),
                numbers(frame, Tag.PLANE_ORIENTATION, Tag.ORIENTATION, 6),
                numbers(frame, Tag.PIXEL_MEASURES, Tag.PIXEL_SPACING, 2),
                groups.group(frame, Tag.PIXEL_MEASURES)
                        .flatMap(group -> group.decimal(Tag.SLICE_SPACING).or(() -> group.decimal(Tag.THICKNESS)))
                        .orElse(1.0));
    }

    private double[] numbers(int frame, Tag group, Tag tag, int count) {
        return groups.group(frame, group)
                .flatMap(found -> found.numbers(tag, count))
                .orElseThrow(() -> file.refused("its frames have no " + tag
                        + " in patient coordinates, as with a radiograph or a slide. Save such labels as PNG"));
    }

    @Override
    public double volume(String name) {
        double[] sum = {0};
        forEachFrame(name, (place, marked) -> sum[0] += marked.cardinality() * place.voxelVolume());
        return sum[0];
    }

    @Override
    public References references() {
        List<DataSet> series = file.items(Tag.REFERENCED_SERIES);
        Stream<DataSet> images = Stream.concat(
                series.stream().flatMap(one -> one.items(Tag.REFERENCED_INSTANCES).stream()),
                References.below(file, Tag.FRAME_GROUPS, Tag.DERIVATION_IMAGES, Tag.SOURCE_IMAGES));
        return new References(
                References.texts(images, Tag.REFERENCED_SOP_INSTANCE),
                References.texts(series.stream(), Tag.SERIES),
                References.texts(Stream.of(file), Tag.FRAME_OF_REFERENCE),
                References.texts(Stream.of(file), Tag.STUDY));
    }

    @Override
    public String comment() {
        return file.text(Tag.IMAGE_COMMENTS).orElse("");
    }

    /** A SEG has no element for it. */
    @Override
    public Review review() {
        return Review.NONE;
    }

    @Override
    public String hash() {
        return ShapeHash.of(names().stream().mapToLong(name -> {
            var hash = new ShapeHash();
            forEachFrame(
                    name,
                    (place, marked) -> marked.stream().forEach(p -> {
                        double[] point = place.at(p % width, p / width);
                        hash.add(point[0], point[1], point[2]);
                    }));
            return hash.sum();
        }));
    }

    /** The image plane of a frame (PS3.3, C.7.6.2.1.1); {@code spacing} lists the distance between rows first. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Place(double[] corner, double[] cosines, double[] spacing, double thickness) {

        double[] at(int column, int row) {
            double[] point = new double[3];
            for (int n = 0; n < 3; n++) {
                point[n] = corner[n] + column * spacing[1] * cosines[n] + row * spacing[0] * cosines[3 + n];
            }
            return point;
        }

        double voxelVolume() {
            return Math.abs(spacing[0] * spacing[1] * thickness);
        }
    }
}
