package org.asyndgan.live.view;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.asyndgan.core.protocol.Preview;

/**
 * Previews by step, within a limit of memory. Above the limit every second step is dropped, except the first and the last.
 * Not thread-safe.
 */
final class ProbeImages {

    private final long maxBytes;
    private final TreeMap<Long, TreeMap<Integer, Preview>> bySteps = new TreeMap<>();

    ProbeImages(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    void put(Preview preview) {
        bySteps.computeIfAbsent(preview.generatedBy().step(), step -> new TreeMap<>())
                .put(preview.probe(), preview);
        long bytesEach =
                (long) Float.BYTES * preview.image().size() + preview.labels().size();
        if (bytesEach * bySteps.values().stream().mapToInt(Map::size).sum() > maxBytes) {
            List<Long> steps = steps();
            for (int i = 1; i < steps.size() - 1; i += 2) {
                bySteps.remove(steps.get(i));
            }
        }
    }

    Optional<Preview> at(long step, int probe) {
        return Optional.ofNullable(bySteps.get(step)).map(probes -> probes.get(probe));
    }

    List<Long> steps() {
        return List.copyOf(bySteps.keySet());
    }

    /** The probes of the latest step. */
    List<RunSummary.ProbeMask> probes() {
        Collection<Preview> latest =
                bySteps.isEmpty() ? List.of() : bySteps.lastEntry().getValue().values();
        return latest.stream()
                .map(one -> new RunSummary.ProbeMask(
                        one.probe(),
                        one.site().slug(),
                        one.labels().height(),
                        one.labels().width()))
                .toList();
    }
}
