package org.asyndgan.core.segmentation;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.asyndgan.core.protocol.SyntheticSample;

/**
 * Gathers the samples of a run's release and hands it over once, the moment it is whole.
 *
 * <p>Samples may come in any order, and twice: a release is published again after a crash. Not thread-safe.
 */
public final class SampleCollector {

    private final TreeMap<Integer, SyntheticSample> samples = new TreeMap<>();
    private int expected;

    /** Takes one sample. @return all samples in the order of their indices, if it was the last that was missing */
    public Optional<List<SyntheticSample>> add(SyntheticSample sample) {
        if (samples.putIfAbsent(sample.index(), sample) != null) {
            return Optional.empty();
        }
        expected = sample.count();
        return isWhole() ? Optional.of(List.copyOf(samples.values())) : Optional.empty();
    }

    /** Whether all samples are here. */
    public boolean isWhole() {
        return expected > 0 && samples.size() == expected;
    }

    /** Samples so far. */
    public int gathered() {
        return samples.size();
    }

    /** Samples of the release; 0 before the first. */
    public int expected() {
        return expected;
    }
}
