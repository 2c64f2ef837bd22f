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
import java.util.zip.GZIPInputStream;

/**
 * Reads NIfTI-1 and NIfTI-2 files in either byte order. Axes after the third count channels.
 *
 * <p>Gzip is detected by content. The geometry comes from the sform, or from the qform if there is no sform.
 */
final class NiftiFile implements VolumeFormat {

    private static final int GZIP_1 = 0x1f;
    private static final int GZIP_2 = 0x8b;

    @Override
    public String name() {
        return "NIfTI";
    }

    @Override
    public Optional<String> baseName(Path entry) {
        return VolumeFormat.without("\\.nii(\\.gz)?", entry);
    }

    @Override
    public List<Volume> read(Path path, Use use) throws IOException {
        try (InputStream in = open(path)) {
            ByteBuffer bytes = header(path, in);
            long axes = (long) NiftiField.DIM.get(bytes);
            if (axes < 2 || axes > 7) {
                throw VolumeFormat.invalid(path, "it has " + axes + " axes, but 2 to 7 are supported");
            }
            double[] lengths = Arrays.copyOfRange(NiftiField.DIM.getAll(bytes), 1, (int) axes + 1);
            int count = Volume.count(lengths, Arrays.copyOf(lengths, Math.min(3, lengths.length)), use, path);
            int[] size = {(int) lengths[0], (int) lengths[1], axes > 2 ? (int) lengths[2] : 1};
            long offset = (long) NiftiField.VOX_OFFSET.get(bytes);
            if (offset < bytes.capacity()) {
                throw VolumeFormat.invalid(path, "its data offset points inside the header");
            }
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
            in.skipNBytes(offset - bytes.capacity());
            float[] voxels = type.read(path, in, bytes.order(), count, slope, intercept);
            double rounding = type.isFloat() || slope % 1 == 0 ? 0 : Math.abs(slope) / 2;
            return volume(path, new NiftiHeader(bytes), size, rounding, voxels).channels(size[0] * size[1] * size[2]);
        }
    }

    /** The 348 or 540 bytes of a file's header, in the file's byte order. */
    static ByteBuffer header(Path path) throws IOException {
        try (InputStream in = open(path)) {
            return header(path, in);
        }
    }

    /** Opens a file, and decompresses it if it is gzipped. */
    static InputStream open(Path path) throws IOException {
        InputStream in = new BufferedInputStream(Files.newInputStream(path));
        try {
            return isGzip(in) ? new BufferedInputStream(new GZIPInputStream(in)) : in;
        } catch (IOException e) {
            in.close();
            throw e;
        }
    }

    /** Peeks at the first two bytes of a stream that supports marks. */
    static boolean isGzip(InputStream in) throws IOException {
        in.mark(2);
        boolean isGzip = in.read() == GZIP_1 && in.read() == GZIP_2;
        in.reset();
        return isGzip;
    }

    private static ByteBuffer header(Path path, InputStream in) throws IOException {
        ByteBuffer first =
                ByteBuffer.wrap(VoxelType.exactly(in, NiftiHeader.LENGTH_1)).order(ByteOrder.LITTLE_ENDIAN);
        if (first.getInt(0) != NiftiHeader.LENGTH_1 && first.getInt(0) != NiftiHeader.LENGTH_2) {
            first.order(ByteOrder.BIG_ENDIAN);
        }
        int length = first.getInt(0);
        if (length == NiftiHeader.LENGTH_1) {
            requireMagic(path, first, 344, "n+1", "ni1");
            return first;
        }
        if (length != NiftiHeader.LENGTH_2) {
            throw VolumeFormat.invalid(path, "it has no NIfTI header");
        }
        requireMagic(path, first, 4, "n+2", "ni2");
        ByteBuffer whole = ByteBuffer.allocate(length).order(first.order());
        whole.put(first.rewind()).put(VoxelType.exactly(in, length - NiftiHeader.LENGTH_1));
        return whole;
    }

    private static void requireMagic(Path path, ByteBuffer header, int at, String single, String pair) {
        String magic = StandardCharsets.US_ASCII.decode(header.slice(at, 3)).toString();
        if (magic.equals(pair)) {
            throw VolumeFormat.invalid(
                    path, "it is the header of a pair of files; save the volume as one .nii or .nii.gz file");
        }
        if (!magic.equals(single)) {
            throw VolumeFormat.invalid(path, "it has no NIfTI header");
        }
    }

    private static Volume volume(Path path, NiftiHeader header, int[] size, double rounding, float[] voxels) {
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
