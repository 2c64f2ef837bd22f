package org.asyndgan.live.view;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.asyndgan.protocol.Preview;
import org.asyndgan.runtime.page.Drawing;

/**
 * Stores previews by step within a memory limit. When the limit is exceeded, every other step is evicted, except the
 * first and the last. Not thread-safe.
 */
final class ProbeImages {

    private final long maxBytes;
    private final TreeMap<Long, TreeMap<Integer, Preview>> byStep = new TreeMap<>();

    ProbeImages(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    void put(Preview preview) {
        byStep.computeIfAbsent(preview.generatedBy().step(), step -> new TreeMap<>())
                .put(preview.probe(), preview);
        long bytesPerPreview =
                (long) Float.BYTES * preview.image().size() + preview.labels().size();
        if (bytesPerPreview * byStep.values().stream().mapToInt(Map::size).sum() > maxBytes) {
            List<Long> steps = steps();
            for (int i = 1; i < steps.size() - 1; i += 2) {
                byStep.remove(steps.get(i));
            }
        }
    }

    Optional<Preview> at(long step, int probe) {
        return Optional.ofNullable(byStep.get(step)).map(probes -> probes.get(probe));
    }

    List<Long> steps() {
        return List.copyOf(byStep.keySet());
    }

    /** Returns the probe masks of the latest step. */
    List<RunSummary.ProbeMask> probes(boolean isRgb) {
        Collection<Preview> latest =
                byStep.isEmpty() ? List.of() : byStep.lastEntry().getValue().values();
        return latest.stream()
                .map(preview -> new RunSummary.ProbeMask(
                        preview.probe(),
                        preview.site().slug(),
                        preview.labels().height(),
                        preview.labels().width(),
                        Drawing.tiles(preview.image().dim(0), isRgb)))
                .toList();
    }
}
