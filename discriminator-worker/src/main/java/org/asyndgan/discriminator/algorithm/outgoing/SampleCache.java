package org.asyndgan.discriminator.algorithm.outgoing;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.Unlabelled;

/** Keeps samples with one byte per value, up to a fixed budget. The others are read whenever they are needed. Thread-safe. */
final class SampleCache {

    static final long MAX_BYTES = 64L << 20;

    private final Function<String, TrainingSample> source;
    private final Map<String, Packed> kept = new ConcurrentHashMap<>();

    /** Creates an empty cache of samples that all have the same shape. */
    SampleCache(Function<String, TrainingSample> source) {
        this.source = source;
    }

    /** Returns a sample with its image quantised to 8 bits, whether it was kept or not. */
    TrainingSample get(String id) {
        Packed packed = kept.get(id);
        if (packed == null) {
            packed = new Packed(source.apply(id));
            if ((kept.size() + 1L) * packed.bytes() <= MAX_BYTES) {
                kept.put(id, packed);
            }
        }
        return packed.unpack();
    }

    private static final class Packed {

        private final byte[] image;
        private final int[] shape;
        private final LabelMap labels;
        private final Unlabelled unlabelled;

        Packed(TrainingSample sample) {
            this.image = EightBit.encode(sample.image());
            this.shape = sample.image().shape();
            this.labels = sample.labels();
            this.unlabelled = sample.unlabelled();
        }

        /** An upper bound, which includes a map of unknown pixels. */
        long bytes() {
            return image.length + 2L * labels.size();
        }

        TrainingSample unpack() {
            return new TrainingSample(EightBit.decode(image, shape), labels, unlabelled);
        }
    }
}
