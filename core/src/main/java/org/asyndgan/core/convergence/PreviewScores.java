package org.asyndgan.core.convergence;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.asyndgan.core.protocol.Preview;
import org.asyndgan.imaging.metric.MaskContrast;
import org.asyndgan.imaging.metric.RandomFeatures;

/** Measures the previews of one run and keeps the scores of the latest {@value #MAX_STEPS} steps. Not thread-safe. */
public final class PreviewScores {

    static final int MAX_STEPS = 512;

    private final TreeMap<Long, PreviewScore> scores = new TreeMap<>();
    private final Map<Integer, Measurement> latestByProbe = new HashMap<>();

    /**
     * Measures a preview. Previews that are regenerated after a restart are ignored.
     *
     * @return the score of its step, if all known probes have now arrived
     */
    public Optional<PreviewScore> add(Preview preview) {
        long step = preview.generatedBy().step();
        Measurement before = latestByProbe.get(preview.probe());
        if (before != null && step <= before.step()) {
            return Optional.empty();
        }
        double[] features = new RandomFeatures(
                        preview.image().dim(0), preview.labels().classes())
                .of(preview.image(), preview.labels());
        OptionalDouble change = before == null ? OptionalDouble.empty() : change(before.features(), features);
        OptionalDouble contrast = MaskContrast.of(preview.image(), preview.labels());
        latestByProbe.put(preview.probe(), new Measurement(step, preview.site().slug(), features, change, contrast));
        scores.put(step, score(step));
        if (scores.size() > MAX_STEPS) {
            scores.pollFirstEntry();
        }
        boolean isComplete = latestByProbe.values().stream().allMatch(probe -> probe.step() == step);
        return isComplete ? Optional.ofNullable(scores.get(step)) : Optional.empty();
    }

    /** Returns the scores in step order. The last score covers only the probes that have arrived so far. */
    public List<PreviewScore> all() {
        return List.copyOf(scores.values());
    }

    private PreviewScore score(long step) {
        List<Measurement> probes = latestByProbe.values().stream()
                .filter(probe -> probe.step() == step)
                .toList();
        OptionalDouble change = probes.stream()
                .flatMapToDouble(probe -> probe.change().stream())
                .average();
        Map<String, Double> contrast = probes.stream()
                .filter(probe -> probe.contrast().isPresent())
                .collect(Collectors.groupingBy(Measurement::site, Collectors.averagingDouble(probe -> probe.contrast()
                        .orElseThrow())));
        return new PreviewScore(step, change, contrast);
    }

    private static OptionalDouble change(double[] before, double[] now) {
        double[] difference = new double[now.length];
        Arrays.setAll(difference, i -> now[i] - before[i]);
        return norm(before) == 0 ? OptionalDouble.empty() : OptionalDouble.of(norm(difference) / norm(before));
    }

    private static double norm(double[] values) {
        return Math.sqrt(Arrays.stream(values).map(v -> v * v).sum());
    }

    @SuppressWarnings("ArrayRecordComponent") // equals() is never called
    private record Measurement(
            long step, String site, double[] features, OptionalDouble change, OptionalDouble contrast) {}
}
