package org.asyndgan.protocol.memory;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjLongConsumer;
import java.util.stream.LongStream;
import org.asyndgan.protocol.LogLostException;

/** An in-memory topic: an ordered list of records addressed by offset. */
public final class MemoryTopic<T> {

    private final List<T> records = new ArrayList<>();
    private long start;

    public void add(T record) {
        records.add(record);
    }

    /** Offset of the first retained record. */
    public long start() {
        return start;
    }

    /** Offset of the next record to be added. */
    public long end() {
        return start + records.size();
    }

    public List<T> all() {
        return List.copyOf(records);
    }

    /** Deletes the records before an offset, as Kafka's retention does. */
    public void deleteBefore(long offset) {
        records.subList(0, Math.toIntExact(offset - start)).clear();
        start = offset;
    }

    /** Returns the record at an offset; throws {@link LogLostException} if it was deleted. */
    T at(long offset) {
        if (offset < start) {
            throw new LogLostException("The topic begins at offset " + start + ", not at " + offset + ".");
        }
        return records.get(Math.toIntExact(offset - start));
    }

    void read(long from, long to, ObjLongConsumer<T> consumer) {
        LongStream.range(from, Math.min(to, end())).forEach(offset -> consumer.accept(at(offset), offset));
    }
}
