package org.asyndgan.core.segmentation;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.asyndgan.core.protocol.SyntheticSample;

/**
 * Collects the samples of a synthetic data set and returns them once, as soon as the set is complete.
 *
 * <p>Samples may arrive in any order and more than once, because they are republished after a crash. Not thread-safe.
 */
public final class SampleCollector {

    private final TreeMap<Integer, SyntheticSample> samples = new TreeMap<>();
    private int expected;

    /** Adds a sample. Returns all samples, ordered by index, if this one completes the data set. */
    public Optional<List<SyntheticSample>> add(SyntheticSample sample) {
        if (samples.putIfAbsent(sample.index(), sample) != null) {
            return Optional.empty();
        }
        expected = sample.count();
        return isWhole() ? Optional.of(List.copyOf(samples.values())) : Optional.empty();
    }

    public boolean isWhole() {
        return expected > 0 && samples.size() == expected;
    }

    /** Number of samples received so far. */
    public int gathered() {
        return samples.size();
    }

    /** Size of the data set; 0 before the first sample arrives. */
    public int expected() {
        return expected;
    }
}
