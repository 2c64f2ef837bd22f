package org.asyndgan.imaging.volume;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.asyndgan.imaging.dicom.DataSet;
import org.asyndgan.imaging.dicom.Tag;

/** A Modality LUT, or one colour of a palette (PS3.3, C.7.6.3.1.5 and C.11.1.1). Values beyond its ends get the nearest entry. */
final class LookupTable {

    private static final int MAX_ENTRIES = 1 << 16;
    private static final int DISCRETE = 0;
    private static final int LINEAR = 1;

    private final int first;
    private final int[] entries;

    private LookupTable(DataSet holder, Tag descriptor, boolean isSigned, int[] entries) {
        int bits = holder.bytes(descriptor).getChar(2);
        this.first = isSigned ? (short) bits : bits;
        this.entries = entries;
    }

    /** Reads a table that lists its entries, with one or two bytes each. */
    static LookupTable listed(DataSet holder, Tag descriptor, Tag data, boolean isSigned) {
        int count = count(holder, descriptor);
        CharBuffer words = holder.bytes(data).asCharBuffer();
        boolean isPacked = words.limit() < count;
        if (isPacked
                && (words.limit() != Math.ceilDiv(count, 2)
                        || holder.bytes(descriptor).getChar(4) != Byte.SIZE)) {
            throw damaged(holder, data);
        }
        int[] entries = IntStream.range(0, count)
                .map(i -> isPacked ? (words.get(i / 2) >> (i % 2 * Byte.SIZE)) & 0xff : words.get(i))
                .toArray();
        return new LookupTable(holder, descriptor, isSigned, entries);
    }

    /** Reads a table that consists of lists and ramps (PS3.3, C.7.9.2). */
    static LookupTable segmented(DataSet holder, Tag descriptor, Tag data, boolean isSigned) {
        int[] entries = new int[count(holder, descriptor)];
        CharBuffer words = holder.bytes(data).asCharBuffer();
        for (int at = 0; at < entries.length; ) {
            if (words.remaining() < 3) {
                throw damaged(holder, data);
            }
            int kind = words.get();
            int length = words.get();
            if (length > entries.length - at
                    || !(kind == DISCRETE ? length <= words.remaining() : kind == LINEAR && at > 0)) {
                throw damaged(holder, data);
            }
            int from = kind == LINEAR ? entries[at - 1] : 0;
            int to = kind == LINEAR ? words.get() : 0;
            for (int i = 1; i <= length; i++) {
                entries[at++] =
                        kind == LINEAR ? (int) Math.round(from + (double) (to - from) * i / length) : words.get();
            }
        }
        return new LookupTable(holder, descriptor, isSigned, entries);
    }

    private static int count(DataSet holder, Tag descriptor) {
        ByteBuffer bytes = holder.bytes(descriptor);
        if (bytes.remaining() != 6) {
            throw damaged(holder, descriptor);
        }
        return bytes.getChar(0) == 0 ? MAX_ENTRIES : bytes.getChar(0);
    }

    private static RuntimeException damaged(DataSet holder, Tag tag) {
        return holder.refused(
                "its lookup table is damaged or unsupported, in the element " + tag + ". Export it again without one");
    }

    int at(int value) {
        return entries[Math.clamp((long) value - first, 0, entries.length - 1)];
    }

    int max() {
        return Arrays.stream(entries).max().orElseThrow();
    }
}
