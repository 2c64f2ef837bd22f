package org.asyndgan.generator.algorithm.folding;

import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.asyndgan.nn.backend.StoredVector;

/**
 * The generator's weights by step: the current version and all earlier ones that are still needed.
 *
 * <p>This class owns the vectors and closes them. Not thread-safe.
 */
final class WeightVersions {

    private final TreeMap<Long, StoredVector> byStep = new TreeMap<>();

    /** Stores the weights of a step. The latest entry is the current version. */
    void add(long step, StoredVector weights) {
        StoredVector before = byStep.put(step, weights);
        if (before != null) {
            before.close();
        }
    }

    StoredVector current() {
        return byStep.lastEntry().getValue();
    }

    StoredVector at(long step) {
        return byStep.get(step);
    }

    /** Frees all versions except those of the given steps and the current one. */
    @SuppressWarnings("ReferenceEquality") // each vector is freed on its own
    void keep(Set<Long> steps) {
        StoredVector current = current();
        byStep.entrySet().removeIf(version -> {
            boolean isNeeded = version.getValue() == current || steps.contains(version.getKey());
            if (!isNeeded) {
                version.getValue().close();
            }
            return !isNeeded;
        });
    }

    List<Long> earlierSteps() {
        return List.copyOf(byStep.headMap(byStep.lastKey()).keySet());
    }

    void clear() {
        byStep.values().forEach(StoredVector::close);
        byStep.clear();
    }
}
