package org.asyndgan.generator.algorithm.draft;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;

/** What the draft training holds of one site: its sampling chains, its latest answers and its mean intensities. */
final class SiteAnswers {

    /**
     * Enough chains that a batch mixes noise levels, and few enough that they reach the lowest level within 24 answers. A
     * draft network that has not learnt that level leaves grain in its images.
     */
    static final int MIN_CHAINS = 16;

    /** The chains that are in no open batch. */
    final List<NoisySample> idle = new ArrayList<>();

    /** The chains of each open batch, by its sequence number. */
    final Map<Long, List<NoisySample>> open = new TreeMap<>();

    /** The latest answers, oldest first. */
    final List<NoisySample> buffer = new ArrayList<>();

    IntensitySums sums;

    SiteAnswers(IntensitySums sums) {
        this.sums = sums;
    }

    /** Moves {@code size} random idle chains into a new batch, after starting new ones if there are too few. */
    void openBatch(long sequence, int size, SplittableRandom random, Supplier<NoisySample> newChain) {
        while (idle.size() < size || idle.size() + open.size() * size < MIN_CHAINS) {
            idle.add(newChain.get());
        }
        List<NoisySample> chains = new ArrayList<>();
        while (chains.size() < size) {
            chains.add(idle.remove(random.nextInt(idle.size())));
        }
        open.put(sequence, chains);
    }

    /** Adds answers to the buffer, and forgets the oldest beyond {@code capacity}. */
    void remember(List<NoisySample> answers, int capacity) {
        buffer.addAll(answers);
        buffer.subList(0, Math.max(0, buffer.size() - capacity)).clear();
    }

    /** Frees everything except the mean intensities. */
    void clear() {
        idle.clear();
        open.clear();
        buffer.clear();
    }
}
