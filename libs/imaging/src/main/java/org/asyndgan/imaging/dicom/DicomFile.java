package org.asyndgan.imaging.dicom;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import java.util.zip.ZipException;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.FileErrors;
import org.asyndgan.imaging.access.SizeLimits;
import org.asyndgan.imaging.dicom.ElementReader.Head;
import org.asyndgan.imaging.dicom.ElementReader.Value;

/**
 * The header of a DICOM file (PS3.10). Its pixels are read only when they are asked for.
 *
 * <p>The preamble and file meta group are optional if the file begins with an element of group 2 or 8.
 */
public final class DicomFile extends DataSet {

    static final int PREAMBLE = 128;
    static final int META_GROUP = 0x0002;

    private static final int FIRST_GROUP = 0x0008;
    private static final int LAST_FIRST_ELEMENT = 0x0018;
    private static final int MAX_FIRST_VALUE = 128;

    /** Most headers fit into the first read. Each further one is this many times as long. */
    private static final int FIRST_READ_BYTES = 1 << 13;

    private static final int READ_GROWTH = 16;
    private static final int MAX_FILE_BYTES = Integer.MAX_VALUE - 8;

    private final TransferSyntax syntax;
    private final Optional<PixelData> pixels;

    private DicomFile(Path path, Map<Tag, Value> values, TransferSyntax syntax, Optional<PixelData> pixels) {
        super(path, values, StandardCharsets.ISO_8859_1);
        this.syntax = syntax;
        this.pixels = pixels;
    }

    /** Whether the file starts like a DICOM file, with or without a preamble. */
    public static boolean isOne(Path path) {
        try (InputStream in = Files.newInputStream(path)) {
            ByteBuffer start = ByteBuffer.wrap(in.readNBytes(PREAMBLE + 4)).order(ByteOrder.LITTLE_ENDIAN);
            return hasPreamble(start) || beginsWithAnElement(start);
        } catch (IOException e) {
            throw unreadable(path, e);
        }
    }

    private static boolean hasPreamble(ByteBuffer start) {
        return start.limit() >= PREAMBLE + 4
                && start.slice(PREAMBLE, 4).equals(StandardCharsets.US_ASCII.encode("DICM"));
    }

    private static boolean beginsWithAnElement(ByteBuffer start) {
        if (start.limit() < 8) {
            return false;
        }
        int group = Short.toUnsignedInt(start.getShort(0));
        int element = Short.toUnsignedInt(start.getShort(2));
        int length = start.getInt(4);
        boolean isImplicit = length >= 0 && length <= MAX_FIRST_VALUE && length % 2 == 0;
        return group == META_GROUP
                ? element <= LAST_FIRST_ELEMENT && isExplicit(start)
                : group == FIRST_GROUP && element <= LAST_FIRST_ELEMENT && (isExplicit(start) || isImplicit);
    }

    /** Whether the element at the buffer's position has an explicit value representation (VR). */
    private static boolean isExplicit(ByteBuffer bytes) {
        return ElementReader.isLetter(bytes.get(bytes.position() + 4))
                && ElementReader.isLetter(bytes.get(bytes.position() + 5));
    }

    /**
     * Reads a file that {@link #isOne} accepts, up to its pixels.
     *
     * @throws CodedException ADG-206 if it is damaged or in an unknown transfer syntax
     */
    public static DicomFile read(Path path) {
        try {
            long size = Files.size(path);
            if (size > MAX_FILE_BYTES) {
                throw refused(
                        path, "it is above the limit of 2 GiB for one DICOM file. Export one slice per file", null);
            }
            for (long length = FIRST_READ_BYTES;
                    ;
                    length = Math.min(length * READ_GROWTH, SizeLimits.MAX_DICOM_BYTES)) {
                try {
                    return parse(path, read(path, 0, (int) Math.min(length, size)), (int) size);
                } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
                    if (length >= size) {
                        throw damaged(path, e);
                    }
                    SizeLimits.requireDicomBytes(path, "its header", length + 1);
                }
            }
        } catch (ZipException e) {
            throw damaged(path, e);
        } catch (IOException e) {
            throw unreadable(path, e);
        } catch (OutOfMemoryError _) {
            throw SizeLimits.exceedsHeap(path);
        }
    }

    private static ByteBuffer read(Path path, int from, int length) {
        try (var file = new RandomAccessFile(path.toFile(), "r")) {
            byte[] bytes = new byte[length];
            file.seek(from);
            file.readFully(bytes);
            return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        } catch (IOException e) {
            throw unreadable(path, e);
        }
    }

    /** Parses the start of a file of {@code size} bytes, and throws {@link BufferUnderflowException} if it needs more. */
    private static DicomFile parse(Path path, ByteBuffer start, int size) throws IOException {
        Map<Tag, Value> found = new HashMap<>();
        start.position(hasPreamble(start) ? PREAMBLE + 4 : 0);
        var meta = new ElementReader(path, start, /* isExplicit= */ true);
        boolean hasMeta = false;
        while (start.position() < size && start.getShort(start.position()) == META_GROUP) {
            meta.readValue(meta.head(), found);
            hasMeta = true;
        }
        if (start.position() == size) {
            return new DicomFile(path, found, TransferSyntax.EXPLICIT, Optional.empty());
        }
        TransferSyntax syntax =
                hasMeta ? syntax(path, found) : isExplicit(start) ? TransferSyntax.EXPLICIT : TransferSyntax.IMPLICIT;
        if (syntax == TransferSyntax.DEFLATED) {
            ByteBuffer content = inflated(path, read(path, start.position(), size - start.position()));
            return body(path, content, content.limit(), syntax, found);
        }
        return body(path, start.order(syntax.order()), size, syntax, found);
    }

    private static TransferSyntax syntax(Path path, Map<Tag, Value> meta) {
        String uid = Optional.ofNullable(meta.get(Tag.TRANSFER_SYNTAX))
                .map(value -> text(value, StandardCharsets.US_ASCII))
                .orElse("");
        return TransferSyntax.of(uid).orElseThrow(() -> refused(path, TransferSyntax.refusal(uid, path), null));
    }

    private static DicomFile body(Path path, ByteBuffer bytes, int size, TransferSyntax syntax, Map<Tag, Value> found) {
        // Some writers that compress an implicit file leave its header as it is.
        var reader = new ElementReader(
                path, bytes, syntax != TransferSyntax.IMPLICIT && bytes.position() < size && isExplicit(bytes));
        while (bytes.position() < size) {
            Head head = reader.head();
            if (head.code() == Tag.PIXELS.code()) {
                int from = bytes.position();
                boolean isEncapsulated = head.length() == ElementReader.UNDEFINED;
                int length = isEncapsulated ? size - from : head.length();
                if (length < 0 || length > size - from) {
                    throw damaged(path, null);
                }
                var pixels = new PixelData(
                        bytes, from, length, isEncapsulated, head.type().equals("OW"));
                return new DicomFile(path, found, syntax, Optional.of(pixels));
            }
            reader.readValue(head, found);
        }
        return new DicomFile(path, found, syntax, Optional.empty());
    }

    /** Measures the content first, so that one above the limit needs no memory. */
    private static ByteBuffer inflated(Path path, ByteBuffer bytes) throws IOException {
        try (var inflater = new Inflater(true)) {
            long size = SizeLimits.skip(inflating(bytes, inflater), SizeLimits.MAX_DICOM_BYTES);
            SizeLimits.requireDicomBytes(path, "its unpacked size", size);
            inflater.reset();
            return ByteBuffer.wrap(inflating(bytes, inflater).readNBytes((int) size))
                    .order(ByteOrder.LITTLE_ENDIAN);
        }
    }

    private static InputStream inflating(ByteBuffer bytes, Inflater inflater) {
        return new InflaterInputStream(
                new ByteArrayInputStream(bytes.array(), bytes.arrayOffset(), bytes.limit()), inflater);
    }

    public TransferSyntax syntax() {
        return syntax;
    }

    public boolean hasPixels() {
        return pixels.isPresent();
    }

    /** Whether the pixels are compressed, and so stored as {@link #fragments}. */
    public boolean isEncapsulated() {
        return pixels.filter(PixelData::isEncapsulated).isPresent();
    }

    /** The length of the pixel data of all frames, as it is stored; 0 if there is none. */
    public int pixelBytes() {
        return pixels.map(PixelData::length).orElse(0);
    }

    /** Reads a part of the pixel data, with its words in little-endian order. */
    public ByteBuffer pixels(int from, int length) {
        Objects.checkFromIndexSize(from, length, pixelBytes());
        if (length == 0) {
            return ByteBuffer.allocate(0);
        }
        PixelData data = pixels.orElseThrow();
        // The bytes of a word are swapped even if it holds several pixels (PS3.5, annex D).
        boolean isSwapped =
                syntax == TransferSyntax.BIG_ENDIAN && (data.isWords() || number(Tag.BITS_ALLOCATED, 0) > 8);
        if (!isSwapped) {
            return stored(data, from, length);
        }
        int skipped = from % 2;
        int even = (skipped + length + 1) / 2 * 2;
        if (from - skipped + even > data.length()) {
            throw damaged(path(), null);
        }
        ByteBuffer swapped = ByteBuffer.allocate(even).order(ByteOrder.LITTLE_ENDIAN);
        swapped.asShortBuffer()
                .put(stored(data, from - skipped, even)
                        .order(ByteOrder.BIG_ENDIAN)
                        .asShortBuffer());
        return swapped.slice(skipped, length).order(ByteOrder.LITTLE_ENDIAN);
    }

    private ByteBuffer stored(PixelData data, int from, int length) {
        int at = data.from() + from;
        return at + length <= data.start().limit()
                ? data.start().slice(at, length).order(ByteOrder.LITTLE_ENDIAN)
                : SizeLimits.withinHeap(path(), () -> read(path(), at, length));
    }

    /** Reads {@linkplain #isEncapsulated encapsulated} pixels: the basic offset table, and then the fragments. */
    public List<ByteBuffer> fragments() {
        try {
            return new ElementReader(path(), pixels(0, pixelBytes()), /* isExplicit= */ false)
                    .items().stream().map(Value::bytes).toList();
        } catch (BufferUnderflowException e) {
            throw damaged(path(), e);
        }
    }

    private static CodedException damaged(Path path, Throwable cause) {
        return refused(path, "it is truncated or damaged", cause);
    }

    private static CodedException unreadable(Path path, IOException cause) {
        return refused(path, "it cannot be read (" + FileErrors.reason(cause) + ")", cause);
    }

    /** @param start what was read with the header; all of a small or deflated file */
    private record PixelData(ByteBuffer start, int from, int length, boolean isEncapsulated, boolean isWords) {}
}
