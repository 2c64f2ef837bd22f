package org.asyndgan.imaging.dicom;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/** Collects the elements of a DICOM file or of an item, and writes them in little endian (PS3.5, PS3.10). */
public final class DataSetBuilder {

    private static final String IMPLEMENTATION = "2.25.201866329513894406129487615034582917733";

    /** With a sign and four digits before the point, a number still fits the 16 characters of a decimal string. */
    private static final int DECIMALS = 9;

    private final SortedMap<Tag, Content> elements = new TreeMap<>(Comparator.comparingInt(Tag::code));

    /** A unique identifier that needs no registered root (PS3.5, B.2). */
    public static String newUid() {
        return "2.25." + new BigInteger(UUID.randomUUID().toString().replace("-", ""), 16);
    }

    /** Sets a string of any value representation; an empty one states that the value is unknown. */
    public DataSetBuilder text(Tag tag, String text) {
        elements.put(tag, (charset, _) -> text.getBytes(charset));
        return this;
    }

    /** Sets a decimal (DS) or integer (IS) string. */
    public DataSetBuilder numbers(Tag tag, double... numbers) {
        return text(
                tag,
                Arrays.stream(numbers)
                        .mapToObj(number -> BigDecimal.valueOf(number)
                                .setScale(DECIMALS, RoundingMode.HALF_EVEN)
                                .stripTrailingZeros()
                                .toPlainString())
                        .collect(Collectors.joining("\\")));
    }

    /** Sets unsigned binary numbers (US or UL). */
    public DataSetBuilder unsigned(Tag tag, int... numbers) {
        boolean isLong = tag.type().equals("UL");
        byte[] value = new byte[numbers.length * (isLong ? Integer.BYTES : Short.BYTES)];
        ByteBuffer bytes = buffer(value);
        for (int number : numbers) {
            if (isLong) {
                bytes.putInt(number);
            } else {
                bytes.putShort((short) number);
            }
        }
        return bytes(tag, value);
    }

    /** Sets an element whose value is a tag (AT). */
    public DataSetBuilder pointer(Tag tag, Tag target) {
        return unsigned(tag, target.code() >>> Short.SIZE, target.code());
    }

    public DataSetBuilder bytes(Tag tag, byte[] bytes) {
        elements.put(tag, (_, _) -> bytes);
        return this;
    }

    public DataSetBuilder item(Tag sequence, DataSetBuilder item) {
        return items(sequence, List.of(item));
    }

    public DataSetBuilder items(Tag sequence, List<DataSetBuilder> items) {
        elements.put(sequence, (charset, isExplicit) -> {
            var out = new ByteArrayOutputStream();
            for (DataSetBuilder item : items) {
                byte[] content = item.encode(charset, isExplicit);
                out.writeBytes(head(ElementReader.ITEM, "", content.length));
                out.writeBytes(content);
            }
            return out.toByteArray();
        });
        return this;
    }

    /**
     * Writes a file with a preamble.
     *
     * @param syntax {@link TransferSyntax#IMPLICIT} or {@link TransferSyntax#EXPLICIT}
     * @param charset the one that {@link Tag#CHARACTER_SET} names
     */
    public void write(Path file, TransferSyntax syntax, Charset charset) throws IOException {
        var meta = new DataSetBuilder()
                .bytes(Tag.META_VERSION, new byte[] {0, 1})
                .text(Tag.TRANSFER_SYNTAX, syntax.uid())
                .text(Tag.IMPLEMENTATION, IMPLEMENTATION);
        meta.elements.put(Tag.STORED_SOP_CLASS, elements.get(Tag.SOP_CLASS));
        meta.elements.put(Tag.STORED_SOP_INSTANCE, elements.get(Tag.SOP_INSTANCE));
        meta.unsigned(Tag.META_LENGTH, meta.encode(charset, /* isExplicit= */ true).length);
        try (var out = Files.newOutputStream(file)) {
            out.write(new byte[DicomFile.PREAMBLE]);
            out.write("DICM".getBytes(StandardCharsets.US_ASCII));
            out.write(meta.encode(charset, /* isExplicit= */ true));
            out.write(encode(charset, syntax != TransferSyntax.IMPLICIT));
        }
    }

    private byte[] encode(Charset charset, boolean isExplicit) {
        var out = new ByteArrayOutputStream();
        for (Map.Entry<Tag, Content> element : elements.entrySet()) {
            String type = element.getKey().type();
            byte[] value = element.getValue().encode(charset, isExplicit);
            int padding = value.length % 2;
            out.writeBytes(head(element.getKey().code(), isExplicit ? type : "", value.length + padding));
            out.writeBytes(value);
            if (padding > 0) {
                out.write(type.equals("UI") || type.equals("OB") ? 0 : ' ');
            }
        }
        return out.toByteArray();
    }

    private static byte[] head(int code, String type, int length) {
        boolean isLong = ElementReader.LONG_TYPES.contains(type);
        byte[] bytes = new byte[isLong ? 12 : 8];
        ByteBuffer head = buffer(bytes)
                .putShort((short) (code >>> Short.SIZE))
                .putShort((short) code)
                .put(type.getBytes(StandardCharsets.US_ASCII));
        if (type.isEmpty()) {
            head.putInt(length);
        } else if (isLong) {
            head.putShort((short) 0).putInt(length);
        } else {
            head.putShort((short) length);
        }
        return bytes;
    }

    private static ByteBuffer buffer(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    @FunctionalInterface
    private interface Content {
        byte[] encode(Charset charset, boolean isExplicit);
    }
}
