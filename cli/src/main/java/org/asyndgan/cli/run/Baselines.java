package org.asyndgan.cli.run;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.nn.backend.MemoryEstimate;
import org.asyndgan.nn.kernel.Threads;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runs.plan.LocalData;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.segmentation.evaluation.Comparison;
import org.asyndgan.unet.ModelFiles;
import org.asyndgan.unet.SegmentationTraining;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.TrainingSet.Kind;
import org.asyndgan.unet.UNetScore;

/**
 * Trains the U-Nets that need real images in background threads. Those on real images alone use the CPU while the GAN's
 * workers wait for each other. A resumed run reuses existing scores.
 */
final class Baselines implements AutoCloseable {

    private final ScheduledThreadPoolExecutor threads = new ScheduledThreadPoolExecutor(1);
    private final List<CompletableFuture<UNetScore>> scores = new ArrayList<>();
    private final Map<String, Long> steps = new ConcurrentHashMap<>();
    private final List<TrainingSet> trainedAtSites = new ArrayList<>();
    private final RunSettings run;
    private Comparison comparison;

    Baselines(RunSettings run) {
        this.run = run;
    }

    /** Starts training, one U-Net at a time. */
    void start(LocalData data, RunFolder folder) {
        comparison = data.baselines(run, folder.path().resolve("baselines"));
        for (TrainingSet set : folder.local().scoring().baselines(data.siteNames())) {
            if (set.kind() == Kind.OWN && run.hasRounds()) {
                trainedAtSites.add(set);
            } else {
                scores.add(CompletableFuture.supplyAsync(() -> score(set, List.of()), threads));
            }
        }
    }

    /** Adds the U-Nets on each site's own images. Call it once the sites have trained theirs, which are reused. */
    void addOwn(RunFolder folder) {
        for (TrainingSet set : trainedAtSites) {
            Path file =
                    ModelFiles.ofSite(folder.state(), run.name(), set.owner()).resolve(ModelFiles.OWN);
            scores.add(CompletableFuture.supplyAsync(
                    () -> comparison.scoreOwn(set, file).orElseGet(() -> score(set, List.of())), threads));
        }
    }

    /** Adds each site's U-Net on both kinds of images. The samples must stay readable until this is closed. */
    void addCombined(LocalData data, List<TrainingSample> synthetic) {
        for (TrainingSet set : TrainingSet.of(Kind.BOTH, data.siteNames())) {
            scores.add(CompletableFuture.supplyAsync(() -> score(set, synthetic), threads));
        }
    }

    /** Trains as many U-Nets concurrently as it takes to fill these cores, as far as memory permits. */
    void useCores(int cores) {
        MemoryEstimate each = SegmentationTraining.memory(run);
        int count = 1;
        // Reserve the memory of one extra U-Net for the broker and the images.
        for (MemoryEstimate all = each.plus(each).plus(each);
                count * Threads.count() < cores && all.shortage().isEmpty();
                all = all.plus(each)) {
            count++;
        }
        threads.setCorePoolSize(count);
    }

    int count() {
        return scores.size();
    }

    /** The total number of training steps so far. */
    long steps() {
        return steps.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Whether all U-Nets have their scores. Rethrows a failure. */
    boolean areDone() {
        return finished().size() == count();
    }

    /** Returns the scores available so far, and rethrows the exception of any failed training. */
    List<UNetScore> finished() {
        return scores.stream()
                .filter(CompletableFuture::isDone)
                .map(CompletableFuture::join)
                .toList();
    }

    private UNetScore score(TrainingSet set, List<TrainingSample> synthetic) {
        advance(set, 0);
        UNetScore score = comparison.score(set, synthetic, step -> advance(set, step));
        advance(set, run.segmentation().steps());
        return score;
    }

    private void advance(TrainingSet set, long step) {
        if (threads.isShutdown()) {
            throw new CancellationException();
        }
        steps.put(set.name(), step);
    }

    /** Waits for the steps in progress to finish, because native code must not run while the JVM exits. */
    @Override
    public void close() {
        threads.shutdown();
        scores.forEach(score -> score.exceptionally(cancelled -> null).join());
    }
}
