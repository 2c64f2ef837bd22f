package org.asyndgan.discriminator.algorithm.outgoing;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.image.Unlabelled;
import org.asyndgan.runtime.checkpoint.ScratchFile;

/**
 * Keeps small samples with one byte per value, so that each is computed once. They are in a temporary file
 * if the data set is on disk, and otherwise on the heap. Thread-safe.
 */
final class SampleCache {

    private final Optional<Path> folder;
    private final Function<String, TrainingSample> source;
    private final Map<String, Entry> entries = new ConcurrentHashMap<>();

    /** It has no name, and is closed when this cache is collected. */
    private ScratchFile fileOrNull;

    private long fileBytes;

    SampleCache(Optional<Path> folder, Function<String, TrainingSample> source) {

        this.folder = folder;
        this.source = source;
    }

    /** Returns a sample with its image quantised to 8 bits. */
    TrainingSample get(String id) {
        Entry entry = entries.get(id);
        if (entry == null) {
            TrainingSample sample = source.apply(id);
            Supplier<byte[]> levels = keep(EightBit.encode(sample.image()));
            int[] shape = sample.image().shape();
            entry = new Entry(
                    () -> EightBit.decode(levels.get(), shape),
                    keep(sample.labels()),
                    sample.unlabelled().hosts(),
                    sample.unlabelled().pixelsOrNull() == null
                            ? () -> null
                            : keep(sample.unlabelled().pixelsOrNull()));
            entries.put(id, entry);
        }
        return new TrainingSample(
                entry.image().get(),
                entry.labels().get(),
                new Unlabelled(entry.hosts(), entry.unknownOrNull().get()));
    }

    private Supplier<LabelMap> keep(LabelMap labels) {
        Supplier<byte[]> bytes = keep(labels.toArray());
        int side = labels.width();
        int classes = labels.classes();
        return () -> LabelMap.adopt(side, side, classes, bytes.get());
    }

    private synchronized Supplier<byte[]> keep(byte[] bytes) {
        if (folder.isEmpty()) {
            return () -> bytes;
        }
        if (fileOrNull == null) {
            fileOrNull = new ScratchFile(folder.get(), 1, ErrorCode.CACHE_UNUSABLE);
        }
        ScratchFile file = fileOrNull;
        long start = fileBytes;
        int length = bytes.length;
        file.write(start, bytes);
        fileBytes += length;
        return () -> file.read(start, length);
    }

    private record Entry(
            Supplier<FloatTensor> image,
            Supplier<LabelMap> labels,
            Map<Integer, Integer> hosts,
            Supplier<LabelMap> unknownOrNull) {}
}
