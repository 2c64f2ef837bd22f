package org.asyndgan.imaging.volume;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.asyndgan.imaging.access.SizeLimits;

/**
 * Reads NIfTI-1 and NIfTI-2 files in either byte order. Axes after the third count channels.
 *
 * <p>Compression is detected by content. The geometry comes from the sform, or from the qform if there is no sform.
 */
final class NiftiFile implements VolumeFormat {

    /** The four bytes after the header, which say whether it has extensions. */
    private static final int EXTENDER_BYTES = 4;

    private static final int MIN_CIFTI_INTENT = 3000;
    private static final int MAX_CIFTI_INTENT = 3099;

    /** The intent codes of points, triangles, node indices and shapes. */
    private static final Set<Integer> SURFACE_INTENTS = Set.of(1008, 1009, 2002, 2005);

    @Override
    public String name() {
        return "NIfTI";
    }

    @Override
    public Optional<String> baseName(Path entry) {
        return VolumeFormat.without("\\.nii(\\.gz|\\.bz2)?", entry);
    }

    @Override
    public List<Volume> read(Path path, Use use) throws IOException {
        try (InputStream in = open(path)) {
            ByteBuffer bytes = header(path, in);
            requireVolume(path, (int) NiftiField.INTENT_CODE.get(bytes));
            long axes = (long) NiftiField.DIM.get(bytes);
            if (axes < 2 || axes > 7) {
                throw VolumeFormat.invalid(path, "it has " + axes + " axes, but 2 to 7 are supported");
            }
            double[] lengths = Arrays.copyOfRange(NiftiField.DIM.getAll(bytes), 1, (int) axes + 1);
            int count = Volume.count(lengths, Arrays.copyOf(lengths, Math.min(3, lengths.length)), use, path);
            int[] size = {(int) lengths[0], (int) lengths[1], axes > 2 ? (int) lengths[2] : 1};
            long offset = (long) NiftiField.VOX_OFFSET.get(bytes);
            SizeLimits.requireExtraBytes(path, "its header", offset);
            VoxelType type = VoxelType.of(Integer.toString((int) NiftiField.DATATYPE.get(bytes)), path);
            double slope = NiftiField.SCL_SLOPE.get(bytes);
            double intercept = NiftiField.SCL_INTER.get(bytes);
            if (slope == 0 || !Double.isFinite(slope)) {
                slope = 1;
                intercept = 0;
            } else if (!Double.isFinite(intercept)) {
                throw VolumeFormat.invalid(
                        path, "it has an invalid rescale slope or intercept: " + slope + " and " + intercept);
            }
            float[] voxels;
            if (magic(bytes).startsWith("ni")) {
                voxels = pairedData(path).read(Math.max(0, offset), type, bytes.order(), count, slope, intercept);
            } else {
                // The standard defines an offset inside the header as the first one after it.
                in.skipNBytes(Math.max(EXTENDER_BYTES, offset - bytes.capacity()));
                voxels = type.read(path, in, bytes.order(), count, slope, intercept);
            }
            double rounding = type.isFloat() || slope % 1 == 0 ? 0 : Math.abs(slope) / 2;
            return volume(path, new NiftiHeader(bytes), size, rounding, voxels).channels(size[0] * size[1] * size[2]);
        }
    }

    private static void requireVolume(Path path, int intent) {
        if (intent >= MIN_CIFTI_INTENT && intent <= MAX_CIFTI_INTENT) {
            throw VolumeFormat.invalid(path, "it is a CIFTI matrix, and not a volume");
        }
        if (SURFACE_INTENTS.contains(intent)) {
            throw VolumeFormat.invalid(path, "it holds a surface (intent code " + intent + "), and not a volume");
        }
    }

    private static VoxelData pairedData(Path path) throws IOException {
        if (new NiftiPair().baseName(path).isEmpty()) {
            throw VolumeFormat.invalid(path, "it is the header of a pair of files; give it the extension .hdr");
        }
        return VoxelData.beside(path, NiftiPair.DATA);
    }

    /** The 348 or 540 bytes of a file's header, in the file's byte order. */
    static ByteBuffer header(Path path) throws IOException {
        try (InputStream in = open(path)) {
            return header(path, in);
        }
    }

    /** Opens a file, and decompresses it if it is gzip or bzip2. */
    static InputStream open(Path path) throws IOException {
        InputStream in = new BufferedInputStream(Files.newInputStream(path));
        try {
            return VoxelData.unpacked(in)
                    .<InputStream>map(BufferedInputStream::new)
                    .orElse(in);
        } catch (IOException e) {
            in.close();
            throw e;
        }
    }

    private static ByteBuffer header(Path path, InputStream in) throws IOException {
        ByteBuffer first =
                ByteBuffer.wrap(VoxelType.exactly(in, NiftiHeader.LENGTH_1)).order(ByteOrder.LITTLE_ENDIAN);
        if (first.getInt(0) != NiftiHeader.LENGTH_1 && first.getInt(0) != NiftiHeader.LENGTH_2) {
            first.order(ByteOrder.BIG_ENDIAN);
        }
        int length = first.getInt(0);
        if (length == NiftiHeader.LENGTH_1) {
            if (!magic(first).matches("n[+i]1")) {
                throw VolumeFormat.invalid(
                        path,
                        "it has an Analyze 7.5 header, which does not say which side is the left one; save it as NIfTI");
            }
            return first;
        }
        if (length != NiftiHeader.LENGTH_2 || !magic(first).matches("n[+i]2")) {
            throw VolumeFormat.invalid(path, "it has no NIfTI header");
        }
        ByteBuffer whole = ByteBuffer.allocate(length).order(first.order());
        whole.put(first.rewind()).put(VoxelType.exactly(in, length - NiftiHeader.LENGTH_1));
        return whole;
    }

    private static String magic(ByteBuffer header) {
        return StandardCharsets.US_ASCII
                .decode(header.slice(header.getInt(0) == NiftiHeader.LENGTH_1 ? 344 : 4, 3))
                .toString();
    }

    private static Volume volume(Path path, NiftiHeader header, int[] size, double rounding, float[] voxels) {
        if (!header.hasKnownUnit()) {
            throw VolumeFormat.invalid(path, "its xyzt_units name no unit of length; save it in mm");
        }
        Optional<Geometry> sform = header.sform(size);
        Optional<Geometry> qform = header.qform(size);
        List<String> remarks = new ArrayList<>();
        if (sform.isPresent() && qform.isPresent()) {
            sform.get()
                    .differenceTo(qform.get(), AxisOrder.IDENTITY)
                    .ifPresent(difference -> remarks.add(
                            "The sform and the qform of " + path + " differ in " + difference + ". The sform is used"));
        }
        Optional<Geometry> placed = sform.or(() -> qform);
        Geometry geometry = placed.orElseGet(() -> header.unplaced(size));
        return new Volume(
                geometry,
                placed.isPresent(),
                header.sliceAxis().orElseGet(() -> placed.isPresent() ? geometry.sliceAxis() : 2),
                false,
                rounding,
                voxels,
                remarks);
    }
}
