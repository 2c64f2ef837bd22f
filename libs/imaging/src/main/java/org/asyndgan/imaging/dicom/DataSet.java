package org.asyndgan.imaging.dicom;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.DoubleStream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.dicom.ElementReader.Value;
import tools.jackson.core.io.NumberInput;

/**
 * The elements of a DICOM file, or of an item in one of its sequences. Values are decoded when they are asked for, and
 * fail with ADG-206 if they are damaged. Immutable.
 */
public sealed class DataSet permits DicomFile {

    /** By the last number in their names (PS3.3, C.12.1.1.2). Any other text is read as Latin-1, which keeps it distinct. */
    private static final Map<String, String> CHARSETS = Map.ofEntries(
            Map.entry("101", "ISO-8859-2"),
            Map.entry("109", "ISO-8859-3"),
            Map.entry("110", "ISO-8859-4"),
            Map.entry("144", "ISO-8859-5"),
            Map.entry("127", "ISO-8859-6"),
            Map.entry("126", "ISO-8859-7"),
            Map.entry("138", "ISO-8859-8"),
            Map.entry("148", "ISO-8859-9"),
            Map.entry("203", "ISO-8859-15"),
            Map.entry("166", "TIS-620"),
            Map.entry("87", "ISO-2022-JP"),
            Map.entry("149", "EUC-KR"),
            Map.entry("58", "GB2312"),
            Map.entry("192", "UTF-8"),
            Map.entry("GB18030", "GB18030"),
            Map.entry("GBK", "GBK"));

    /** Begins the sequences by which a text switches to a character set (ISO 2022). */
    private static final char ESCAPE = 0x1b;

    private final Path path;
    private final Map<Tag, Value> values;
    private final Charset charset;

    DataSet(Path path, Map<Tag, Value> values, Charset inherited) {
        this.path = path;
        this.values = values;
        this.charset = values.containsKey(Tag.CHARACTER_SET) ? charset(values.get(Tag.CHARACTER_SET)) : inherited;
    }

    private static Charset charset(Value names) {
        String text = text(names, StandardCharsets.US_ASCII);
        return Charset.forName(CHARSETS.getOrDefault(text.substring(text.lastIndexOf(' ') + 1), "ISO-8859-1"));
    }

    public Path path() {
        return path;
    }

    public boolean has(Tag tag) {
        return values.containsKey(tag);
    }

    /** The bytes of an element, in the file's byte order; none if it is missing. */
    public ByteBuffer bytes(Tag tag) {
        return has(tag) ? values.get(tag).bytes() : ByteBuffer.allocate(0);
    }

    /** A string value without padding; empty if it is missing or blank. */
    public Optional<String> text(Tag tag) {
        return Optional.ofNullable(values.get(tag))
                .map(value -> text(value, charset))
                .map(text -> text.indexOf(ESCAPE) < 0 ? text : text.replaceAll(ESCAPE + "\\$?[()-].", ""))
                .filter(text -> !text.isEmpty());
    }

    static String text(Value value, Charset charset) {
        ByteBuffer bytes = value.content();
        return new String(bytes.array(), bytes.arrayOffset(), bytes.limit(), charset)
                .replace('\0', ' ')
                .strip();
    }

    /** All values of a decimal (DS) or integer (IS) string; none if it is missing. */
    public double[] numbers(Tag tag) {
        char[] text = text(tag).orElse("").toCharArray();
        DoubleStream.Builder numbers = DoubleStream.builder();
        try {
            int from = 0;
            while (from < text.length) {
                int to = from;
                while (to < text.length && text[to] != '\\') {
                    to++;
                }
                numbers.add(NumberInput.parseDouble(text, from, to - from, /* useFastParser= */ true));
                from = to + 1;
            }
            return numbers.build().toArray();
        } catch (NumberFormatException _) {
            throw refused("its element " + tag + " is not numeric");
        }
    }

    /** Like {@link #numbers(Tag)}, for an element that must have {@code count} values if it has any. */
    public Optional<double[]> numbers(Tag tag, int count) {
        double[] numbers = numbers(tag);
        if (numbers.length != 0 && numbers.length != count) {
            throw refused("its element " + tag + " has " + numbers.length + " numbers instead of " + count);
        }
        return numbers.length == 0 ? Optional.empty() : Optional.of(numbers);
    }

    /** The only value of a decimal (DS) or integer (IS) string. */
    public Optional<Double> decimal(Tag tag) {
        return numbers(tag, 1).map(one -> one[0]);
    }

    /** The value of an unsigned short (US) element, or {@code otherwise} if it is missing. */
    public int number(Tag tag, int otherwise) {
        ByteBuffer bytes = bytes(tag);
        return bytes.remaining() < 2 ? otherwise : Short.toUnsignedInt(bytes.getShort(0));
    }

    /** The items of a sequence; none if it is missing. Each call parses them again. */
    public List<DataSet> items(Tag sequence) {
        if (!has(sequence)) {
            return List.of();
        }
        Value value = values.get(sequence);
        List<DataSet> items = new ArrayList<>();
        try {
            for (Value item : new ElementReader(path, value.bytes(), value.isExplicit()).items()) {
                ByteBuffer bytes = item.bytes();
                var reader = new ElementReader(path, bytes, item.isExplicit());
                Map<Tag, Value> found = new HashMap<>();
                while (bytes.hasRemaining()) {
                    reader.readValue(reader.head(), found);
                }
                items.add(new DataSet(path, found, charset));
            }
        } catch (BufferUnderflowException e) {
            throw refused("its sequence " + sequence + " is truncated or damaged", e);
        }
        return List.copyOf(items);
    }

    /** The first item of a sequence. */
    public Optional<DataSet> item(Tag sequence) {
        return items(sequence).stream().findFirst();
    }

    /** Creates an ADG-206 error; the reason is a clause without a full stop. */
    public CodedException refused(String why) {
        return refused(path, why, null);
    }

    public CodedException refused(String why, Throwable cause) {
        return refused(path, why, cause);
    }

    static CodedException refused(Path path, String why, Throwable cause) {
        return new CodedException(
                ErrorCode.IMAGE_UNREADABLE, "DICOM file " + path + " cannot be used: " + why + ".", cause);
    }
}
