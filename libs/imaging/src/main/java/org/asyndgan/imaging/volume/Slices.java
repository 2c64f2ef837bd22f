package org.asyndgan.imaging.volume;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.access.SizeLimits;
import org.asyndgan.imaging.annotation.DicomLabel;
import org.asyndgan.imaging.annotation.DicomLabels;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.image.VoxelCentres;
import org.asyndgan.imaging.image.VoxelCentres.LengthUnit;
import org.asyndgan.imaging.space.Vector;
import org.asyndgan.imaging.space.VoxelGrid;
import org.asyndgan.imaging.volume.VolumeFiles.Segment;
import org.asyndgan.imaging.volume.VolumeFormat.Use;

/**
 * The channels of one case, cut into slices that are oriented as {@link Plane} describes.
 *
 * <p>Further channels and labels are aligned to the first file in patient coordinates, by permuting and flipping axes.
 * Nothing is resampled. Not thread-safe.
 */
public final class Slices {

    /** The key in {@code dataset.json} that declares the headers of labels unreliable. */
    public static final String BY_INDEX = "match_labels_by_index";

    private final Path first;
    private final Geometry grid;
    private final boolean isPlaced;
    private final boolean keepsHeader;
    private final int acquisitionAxis;
    private final Plane plane;

    /** Maps columns, rows and slices to the voxel axes of the first file. */
    private final AxisOrder order;

    private final List<float[][]> channels = new ArrayList<>();
    private final Set<String> remarks = new LinkedHashSet<>();
    private final Set<String> hiddenSegments = new TreeSet<>();

    private Slices(Path first, List<Volume> volumes, Optional<Plane> wanted) {
        this.first = first;
        this.grid = volumes.get(0).geometry();
        this.isPlaced = volumes.get(0).isPlaced();
        this.acquisitionAxis = volumes.get(0).sliceAxis();
        this.keepsHeader = new NiftiFile().baseName(first).isPresent();
        Plane run = isPlaced && wanted.isPresent() ? wanted.get() : grid.plane(acquisitionAxis);
        int sliceAxis = grid.isStack(acquisitionAxis) ? acquisitionAxis : grid.sliceAxis(run);
        this.plane = isPlaced ? grid.plane(sliceAxis, run) : wanted.orElse(Plane.AXIAL);
        this.order = grid.pictures(sliceAxis, run);
        add(volumes, AxisOrder.IDENTITY);
    }

    /**
     * Reads the image files of one case. CT padding becomes NaN, and MONOCHROME1 values are negated.
     *
     * @param files at least one; a 4-D file gives up to 8 channels
     * @param plane empty for the acquisition plane; thick or oblique stacks, thin slabs and volumes without a
     *     position are always cut as acquired
     * @throws CodedException ADG-206 if a file is unsupported or damaged, ADG-205 if the files are not on
     *     one grid, ADG-636 if memory runs out
     */
    public static Slices read(List<Path> files, Optional<Plane> plane) {
        try {
            Slices slices = new Slices(files.get(0), VolumeFiles.read(files.get(0), Use.IMAGE), plane);
            for (Path file : files.subList(1, files.size())) {
                List<Volume> volumes = VolumeFiles.read(file, Use.IMAGE);
                slices.add(volumes, slices.align(file, volumes.get(0), Use.IMAGE));
            }
            return slices;
        } catch (OutOfMemoryError _) {
            throw SizeLimits.exceedsHeap(files.get(0));
        }
    }

    /** Like {@link #read(List, Optional)}, for one of several scans in a folder. */
    public static Slices read(DicomScan scan, Optional<Plane> plane) {
        return SizeLimits.withinHeap(
                scan.entry(), () -> new Slices(scan.entry(), List.of(DicomSeries.read(scan, Use.IMAGE)), plane));
    }

    private void add(List<Volume> volumes, AxisOrder along) {
        for (Volume volume : volumes) {
            CtPadding.clear(volume.chunks());
            for (float[] voxels : volume.chunks()) {
                for (int i = 0; volume.isInverted() && i < voxels.length; i++) {
                    voxels[i] = -voxels[i];
                }
            }
            float[][] slices = new float[count()][];
            Arrays.setAll(slices, z -> volume.slice(order.then(along), z));
            channels.add(slices);
            remarks.addAll(volume.remarks());
        }
    }

    /** Maps the first file's axes to another file's. Labels may cover a smaller or larger box of the same grid. */
    private AxisOrder align(Path file, Volume volume, Use use) {
        String both = "Volume " + first + " and its " + (use == Use.LABEL ? "labels " : "channel ") + file;
        Geometry other = volume.geometry();
        String remedy = use == Use.LABEL && grid.hasSizeOf(other, AxisOrder.IDENTITY)
                ? "Their sizes match: if only the labels' header is wrong, add \"" + BY_INDEX + "\": true to the"
                        + " site's dataset.json, and check the contact sheet of `asyndgan inspect`. Otherwise: "
                : "";
        if (isPlaced != volume.isPlaced()) {
            throw mismatch(both + " cannot be aligned: only " + (isPlaced ? first : file) + " has a position. " + remedy
                    + "Save both with orientation and position");
        }
        AxisOrder along = isPlaced ? grid.along(other) : AxisOrder.IDENTITY;
        if (!isPlaced && grid.hasSizeOf(other, along)) {
            remarks.add(both + " have no position and are matched by voxel index");
            return along;
        }
        Optional<String> difference = isPlaced && use == Use.LABEL
                ? grid.differenceToBox(other, along, grid.startOf(other, along))
                : grid.differenceTo(other, along);
        if (difference.isPresent()) {
            throw mismatch(both + " are not on the same voxel grid: they differ in " + difference.get()
                    + ". " + remedy + "Resample the "
                    + (use == Use.LABEL ? "labels to the image, by nearest neighbour" : "channel to the first one")
                    + ", or export both again");
        }
        return along;
    }

    /** Returns the raw values of each channel in file order, [slice][row · width + column], with NaN if missing. */
    public List<float[][]> channels() {
        return List.copyOf(channels);
    }

    /** Returns the number of slices. */
    public int count() {
        return grid.size(order.axis(2));
    }

    /** Returns the number of rows per slice. */
    public int height() {
        return grid.size(order.axis(1));
    }

    /** Returns the number of columns per slice. */
    public int width() {
        return grid.size(order.axis(0));
    }

    /** Returns the plane of the slices; without a position, the requested one or else axial. */
    public Plane plane() {
        return plane;
    }

    /** Returns the axis along which the scanner stacked its images: 0 for columns, 1 for rows and 2 for slices. */
    public int acquisitionAxis() {
        return order.inverse().axis(acquisitionAxis);
    }

    /** Returns the mean distance between slices in mm. */
    public double sliceSpacing() {
        return grid.spacing(order.axis(2));
    }

    /** Returns the distance between rows in mm. */
    public double rowSpacing() {
        return grid.spacing(order.axis(1));
    }

    /** Returns the distance between columns in mm. */
    public double columnSpacing() {
        return grid.spacing(order.axis(0));
    }

    /** Returns the coordinates of the slices, rows and columns in mm. Unevenly spaced ones keep their distances. */
    public VoxelCentres centres() {
        return new VoxelCentres(coordinates(2), coordinates(1), coordinates(0), LengthUnit.MILLIMETRES);
    }

    private double[] coordinates(int n) {
        int size = grid.size(order.axis(n));
        int[] voxel = new int[3];
        double[][] positions = new double[size][];
        for (int i = 0; i < size; i++) {
            voxel[order.axis(n)] = order.isReversed(n) ? size - 1 - i : i;
            positions[i] = grid.at(voxel);
        }
        double[] coordinates = new double[size];
        for (int i = 1; i < size; i++) {
            coordinates[i] = coordinates[i - 1] + Vector.length(Vector.minus(positions[i], positions[i - 1]));
        }
        return coordinates;
    }

    /** Returns the segments of the labels read so far whose class has lost all its voxels to other segments. */
    public List<String> hiddenSegments() {
        return List.copyOf(hiddenSegments);
    }

    /** Returns warnings without a full stop, including those about the labels read so far. They name files. */
    public List<String> remarks() {
        return List.copyOf(remarks);
    }

    /**
     * Reads labels as one tall image [count · height, width], of 8 bits if all values fit and otherwise of 16.
     *
     * <p>Labels that are cropped to a box are padded with background. Named segments are merged by a {@link SegmentMerger}.
     *
     * @param segmentValues the value, 0 … 65535, for each of the {@link VolumeFiles#segmentNames}
     * @throws CodedException ADG-205 if the labels do not fit the image, are not integers in 0 … 65535 or have a segment
     *     without a value; otherwise as {@link #read}
     */
    public RawImage labels(Path label, Map<String, Integer> segmentValues) {
        return labels(label, segmentValues, List.of(), /* byIndex= */ false);
    }

    /**
     * Like {@link #labels(Path, Map)}, with a site's rules.
     *
     * @param precedence label values; where two segments overlap, the earlier one wins
     * @param byIndex whether labels of the first file's size are matched to it as stored, whatever their header says
     */
    public RawImage labels(Path label, Map<String, Integer> segmentValues, List<Integer> precedence, boolean byIndex) {
        try {
            if (VolumeFiles.isDicomLabel(label) || !VolumeFiles.segments(label).isEmpty()) {
                return merge(label, segmentValues, precedence, byIndex);
            }
            char[] values = layers(label, false, byIndex).getFirst();
            int bitsInUse = 0;
            for (char value : values) {
                bitsInUse |= value;
            }
            return new RawImage(1, count() * height(), width(), bitsInUse > 255 ? 16 : 8, (channel, y, row) -> {
                for (int x = 0; x < row.length; x++) {
                    row[x] = values[y * row.length + x];
                }
            });
        } catch (OutOfMemoryError _) {
            throw SizeLimits.exceedsHeap(label);
        }
    }

    /** Reads each layer of a label file in tall order. */
    private List<char[]> layers(Path file, boolean isLayered, boolean byIndex) {
        List<Volume> layers = VolumeFiles.read(file, Use.LABEL);
        if (layers.size() > 1 && !isLayered) {
            throw mismatch("The labels in " + file + " are " + layers.size()
                    + " volumes without segment names. Merge them into one volume with a value per class");
        }
        Geometry header = layers.get(0).geometry();
        if (byIndex && grid.hasSizeOf(header, AxisOrder.IDENTITY)) {
            if (!grid.along(header).isIdentity()
                    && grid.differenceTo(header, grid.along(header)).isEmpty()) {
                remarks.add("The labels " + file
                        + " are matched by index, but their header fits the image with flipped or swapped axes");
            }
            return layers.stream()
                    .map(layer -> pad(file, layer, AxisOrder.IDENTITY))
                    .toList();
        }
        AxisOrder along = align(file, layers.get(0), Use.LABEL);
        remarks.addAll(layers.get(0).remarks());
        if (Files.isDirectory(file) && !grid.hasSizeOf(layers.get(0).geometry(), along)) {
            remarks.add("The DICOM labels " + file + " differ in size from their image: a slice may be missing");
        }
        return layers.stream().map(layer -> pad(file, layer, along)).toList();
    }

    private char[] pad(Path file, Volume layer, AxisOrder along) {
        int[] start = grid.startOf(layer.geometry(), along);
        int[] size = new int[3];
        int[] offset = new int[3];
        for (int n = 0; n < 3; n++) {
            int axis = order.axis(n);
            size[n] = layer.geometry().size(along.axis(axis));
            offset[n] = order.isReversed(n) ? grid.size(axis) - start[axis] - size[n] : start[axis];
        }
        char[] values = new char[count() * height() * width()];
        for (int k = 0; k < size[2]; k++) {
            float[] slice = LabelRounding.round(layer.slice(order.then(along), k), layer.rounding(), file);
            for (int p = 0; p < slice.length; p++) {
                if (slice[p] == 0) {
                    continue;
                }
                int x = offset[0] + p % size[0];
                int y = offset[1] + p / size[0];
                int z = offset[2] + k;
                if (x < 0 || y < 0 || z < 0 || x >= width() || y >= height() || z >= count()) {
                    throw mismatch("The labels in " + file + " mark voxels outside their volume " + first
                            + ". Check that both belong to the same scan, or crop the labels");
                }
                values[(z * height() + y) * width() + x] = (char) slice[p];
            }
        }
        return values;
    }

    private RawImage merge(Path label, Map<String, Integer> segmentValues, List<Integer> precedence, boolean byIndex) {
        var merger = new SegmentMerger(count() * height(), width(), precedence);
        Map<Path, List<Segment>> byFile = VolumeFiles.segments(label).stream()
                .filter(segment -> valueOf(segment, label, segmentValues) != 0)
                .collect(Collectors.groupingBy(Segment::file, LinkedHashMap::new, Collectors.toList()));
        boolean isDicom = VolumeFiles.isDicomLabel(label);
        byFile.forEach((file, segments) -> {
            Function<Segment, BitSet> voxels = isDicom
                    ? dicomVoxels(file, byIndex)
                    : layerVoxels(
                            file,
                            segments.stream().anyMatch(one -> one.value() != Segment.ANY) || file.equals(label),
                            byIndex);
            segments.forEach(one -> merger.add(one.name(), segmentValues.get(one.name()), voxels.apply(one)));
        });
        SegmentMerger.Merged merged = merger.merged();
        hiddenSegments.addAll(merged.hidden());
        if (!merged.overlaps().isEmpty()) {
            remarks.add("Segments of " + label + " overlap, and one wins there (" + Listing.some(merged.overlaps())
                    + "); overlap_order in dataset.json can choose another");
        }
        return merged.label();
    }

    private static int valueOf(Segment segment, Path label, Map<String, Integer> segmentValues) {
        Integer value = segmentValues.get(segment.name());
        if (value == null) {
            throw mismatch("The segment \"" + segment.name() + "\" of " + label
                    + " is not one of the classes " + Listing.some(new TreeSet<>(segmentValues.keySet()))
                    + ". Rename it, or add it to the labels in dataset.json");
        }
        return value;
    }

    private Function<Segment, BitSet> dicomVoxels(Path file, boolean byIndex) {
        if (!isPlaced) {
            throw mismatch("The labels in " + file + " are in patient coordinates, but " + first
                    + " has no position. Export the scan with its orientation and position");
        }
        DicomLabel label = DicomLabels.read(file);
        List<DicomScan> scans = byIndex ? List.of() : DicomScan.in(first);
        if (scans.stream().map(DicomScan::identifiers).anyMatch(label.references()::excludes)) {
            throw mismatch("The labels in " + file + " name another study, series and frame of reference than " + first
                    + ". Export the scan on which they were drawn. If an anonymiser has only broken the references, add \""
                    + BY_INDEX
                    + "\": true to the site's dataset.json, and check the contact sheet of `asyndgan inspect`");
        }
        return segment -> label.voxels(segment.name(), voxelGrid());
    }

    private Function<Segment, BitSet> layerVoxels(Path file, boolean isLayered, boolean byIndex) {
        List<char[]> layers = layers(file, isLayered, byIndex);
        return segment -> voxels(segment, layers);
    }

    /** Returns the positions of a segment's voxels in tall order. */
    private static BitSet voxels(Segment segment, List<char[]> layers) {
        if (segment.layer() < 0 || segment.layer() >= layers.size()) {
            throw VolumeFormat.invalid(
                    segment.file(), "the layer of its segment \"" + segment.name() + "\" is missing");
        }
        char[] layer = layers.get(segment.layer());
        var voxels = new BitSet();
        char marked = 0;
        for (int p = 0; p < layer.length; p++) {
            if (segment.contains(layer[p])) {
                if (marked != 0 && layer[p] != marked) {
                    throw mismatch(
                            "The segment \"" + segment.name() + "\" in " + segment.file() + " has several values. Save"
                                    + " one binary volume per organ, or use a volume with a value per class instead of the folder");
                }
                marked = layer[p];
                voxels.set(p);
            }
        }
        return voxels;
    }

    /**
     * Writes labels as .nii.gz on the first file's voxel grid, as uint8 or uint16. Creates parent folders.
     *
     * @param values 0 … 65535, in the order of {@link #labels}
     * @param description for the header, here and in the other methods that write: fewer than 80 ASCII characters
     */
    public void writeLabels(Path to, IntUnaryOperator values, String description) throws IOException {
        NiftiOutput.write(
                to,
                header(description),
                true,
                count() * height() * width(),
                stored(values::applyAsInt),
                VoxelType.UINT8,
                VoxelType.UINT16);
    }

    /** The digest of what {@link #writeLabels} writes for these values. */
    public MaskDigest digest(IntUnaryOperator values) {
        IntToDoubleFunction voxels = stored(values::applyAsInt);
        return MaskDigest.of(grid, isPlaced, i -> (int) voxels.applyAsDouble(i));
    }

    /** Whether the first file gives its position and orientation. */
    public boolean isPlaced() {
        return isPlaced;
    }

    /** Says why other tools could not lay the result of {@link #writeLabels} over the first file, as a clause. */
    public Optional<String> overlayProblem() {
        if (keepsHeader) {
            return Optional.empty();
        }
        return isPlaced ? grid.irregularity() : Optional.of("it has no position, so the two match only by voxel index");
    }

    /**
     * Writes a channel as .nii.gz on the first file's voxel grid, as int16 if that is lossless, otherwise as float32.
     *
     * @param slices shaped like one of the {@link #channels}; NaN is written as the minimum
     */
    public void writeChannel(Path to, float[][] slices, String description) throws IOException {
        int area = height() * width();
        IntToDoubleFunction value = p -> slices[p / area][p % area];
        double min = IntStream.range(0, count() * area)
                .mapToDouble(value)
                .filter(Double::isFinite)
                .min()
                .orElse(0);
        IntToDoubleFunction voxels = stored(p -> Double.isNaN(value.applyAsDouble(p)) ? min : value.applyAsDouble(p));
        NiftiOutput.write(to, header(description), false, count() * area, voxels, VoxelType.INT16);
    }

    private ByteBuffer header(String description) throws IOException {
        return NiftiOutput.described(
                keepsHeader ? NiftiOutput.headerOf(first) : NiftiOutput.header(grid, isPlaced, acquisitionAxis),
                description);
    }

    /** Returns a view of values in tall order in the first file's voxel order, so that writing needs less memory than reading. */
    private IntToDoubleFunction stored(IntToDoubleFunction tall) {
        VoxelGrid voxels = voxelGrid();
        int columns = grid.size(0);
        int rows = grid.size(1);
        return i -> tall.applyAsDouble(voxels.index(i % columns, i / columns % rows, i / columns / rows));
    }

    /** Relates the first file's voxels to patient coordinates, and to the order of {@link #labels}. */
    public VoxelGrid voxelGrid() {
        return grid.voxelGrid(order);
    }

    /**
     * Writes slices as a new .nii.gz volume, in the first of uint8, int16 and float32 that is lossless.
     *
     * @param pixelSpacing the distance between rows and between columns, in mm
     * @param sliceSpacing the distance between slices, in mm
     * @param values [slices · height · width], oriented as {@code plane} describes
     */
    public static void write(
            Path to,
            Plane plane,
            double pixelSpacing,
            double sliceSpacing,
            int height,
            int width,
            float[] values,
            String description)
            throws IOException {
        int[] size = {width, height, values.length / (height * width)};
        write(to, Geometry.ofPlane(plane, size, pixelSpacing, pixelSpacing, sliceSpacing), values, description);
    }

    /** Writes values in the order of {@link #labels} with this spacing, but aligned with the {@link #plane}. */
    public void writeInPlane(Path to, float[] values) throws IOException {
        int[] size = {width(), height(), count()};
        write(to, Geometry.ofPlane(plane, size, columnSpacing(), rowSpacing(), sliceSpacing()), values, "");
    }

    private static void write(Path to, Geometry geometry, float[] values, String description) throws IOException {
        ByteBuffer header = NiftiOutput.header(geometry, true, 2);
        NiftiOutput.write(
                to,
                NiftiOutput.described(header, description),
                false,
                values.length,
                i -> values[i],
                VoxelType.UINT8,
                VoxelType.INT16);
    }

    private static CodedException mismatch(String what) {
        return new CodedException(ErrorCode.SIZE_MISMATCH, what + ".");
    }
}
