package org.asyndgan.imaging.dicom;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Walks the elements or items in a buffer (PS3.5, section 7), without copying their values.
 *
 * <p>Its methods throw {@link BufferUnderflowException} if the buffer ends too early, and ADG-206 for other damage.
 */
final class ElementReader {

    static final int ITEM = 0xfffee000;
    static final int UNDEFINED = -1;

    /** The value representations whose length has 32 bits. */
    static final Set<String> LONG_TYPES =
            Set.of("OB", "OD", "OF", "OL", "OV", "OW", "SQ", "SV", "UC", "UN", "UR", "UT", "UV");

    private static final int ITEM_END = 0xfffee00d;
    private static final int SEQUENCE_END = 0xfffee0dd;
    private static final int DELIMITER_BYTES = 8;
    private static final int MAX_DEPTH = 64;

    private final Path path;
    private final ByteBuffer bytes;
    private final boolean isExplicit;

    /** Reads from the buffer's position, in its byte order, and advances it. */
    ElementReader(Path path, ByteBuffer bytes, boolean isExplicit) {
        this.path = path;
        this.bytes = bytes;
        this.isExplicit = isExplicit;
    }

    Head head() {
        int at = bytes.position();
        int code = Short.toUnsignedInt(bytes.getShort()) << 16 | Short.toUnsignedInt(bytes.getShort());
        if (!isExplicit || code >>> 16 == ITEM >>> 16) {
            return new Head(code, "", bytes.getInt());
        }
        char[] letters = {(char) bytes.get(), (char) bytes.get()};
        if (!isLetter(letters[0]) || !isLetter(letters[1])) {
            throw DataSet.refused(path, "it is damaged at byte " + at + ", where an element header is expected", null);
        }
        String type = new String(letters);
        if (!LONG_TYPES.contains(type)) {
            return new Head(code, type, Short.toUnsignedInt(bytes.getShort()));
        }
        bytes.getShort();
        return new Head(code, type, bytes.getInt());
    }

    static boolean isLetter(int character) {
        return character >= 'A' && character <= 'Z';
    }

    /** Passes the value of the element whose head was just read, and keeps it if its tag is known. */
    void readValue(Head head, Map<Tag, Value> found) {
        Value value = value(head, 0);
        Tag.of(head.code()).ifPresent(tag -> found.put(tag, value));
    }

    /** Reads the items of a sequence, or the fragments of pixel data, up to their delimiter or the buffer's end. */
    List<Value> items() {
        List<Value> items = new ArrayList<>();
        while (bytes.hasRemaining()) {
            Head head = head();
            if (head.code() == SEQUENCE_END) {
                break;
            }
            items.add(value(requireItem(head), 0));
        }
        return items;
    }

    private Value value(Head head, int depth) {
        // A sequence that passed through a system which did not know it is always implicit and little endian.
        boolean isUnknown = head.type().equals("UN");
        ByteOrder order = isUnknown ? ByteOrder.LITTLE_ENDIAN : bytes.order();
        boolean isInnerExplicit = isExplicit && !isUnknown;
        int length = head.length();
        int passed = length;
        if (length == UNDEFINED) {
            passed = new ElementReader(path, bytes.slice().order(order), isInnerExplicit)
                    .skipToDelimiter(head.code() == ITEM, depth);
            length = passed - DELIMITER_BYTES;
        }
        if (length < 0 || passed > bytes.remaining()) {
            throw new BufferUnderflowException();
        }
        ByteBuffer content = bytes.slice(bytes.position(), length).order(order);
        bytes.position(bytes.position() + passed);
        return new Value(content, isInnerExplicit);
    }

    /** Returns the position behind the delimiter of an item or a sequence. */
    private int skipToDelimiter(boolean isItem, int depth) {
        for (Head head = head(); head.code() != (isItem ? ITEM_END : SEQUENCE_END); head = head()) {
            if (!isItem && depth >= MAX_DEPTH) {
                throw DataSet.refused(
                        path,
                        "its sequences are nested deeper than the limit of " + MAX_DEPTH
                                + " levels. Export it again without private elements",
                        null);
            }
            if (isItem == (head.code() == ITEM)) {
                throw damagedSequence();
            }
            value(head, isItem ? depth + 1 : depth);
        }
        return bytes.position();
    }

    private Head requireItem(Head head) {
        if (head.code() != ITEM) {
            throw damagedSequence();
        }
        return head;
    }

    private RuntimeException damagedSequence() {
        return DataSet.refused(path, "it is damaged inside a sequence", null);
    }

    /** An element header; {@code type} is the value representation (VR), or empty if that is implicit. */
    record Head(int code, String type, int length) {}

    /** The bytes of an element or item, and whether the elements inside it name their value representation. */
    record Value(ByteBuffer content, boolean isExplicit) {

        /** A view with a position of its own. */
        ByteBuffer bytes() {
            return content.duplicate().order(content.order());
        }
    }
}
