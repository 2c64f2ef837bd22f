package org.asyndgan.lab.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import org.asyndgan.cli.run.ManagedWorkers;

/**
 * One interruption of a worker or of the broker.
 *
 * @param step the step at which to kill; the trainer's steps are numbered after the generator's, and
 *     {@link #DENOISER} stands for the victim's local training
 * @param delay time to wait after that step, so that kills hit every phase of a step
 * @param isGraceful whether to send SIGTERM instead of SIGKILL, so the worker saves a snapshot for later recoveries
 */
record Kill(String victim, long step, Duration delay, boolean isGraceful) {

    static final String BROKER = "broker";

    /** In place of a step: as soon as the victim, a site, has taken a step of its denoiser's training. */
    static final long DENOISER = 0;

    /** The number of final steps in which no kill is scheduled, so that the target is still running when killed. */
    static final int QUIET_STEPS = 60;

    static final int MIN_COUNT = 3;

    private static final int MAX_DELAY_MILLIS = 100;

    static Kill sigkill(String victim, long step) {
        return new Kill(victim, step, Duration.ZERO, false);
    }

    static Kill sigterm(String victim, long step) {
        return new Kill(victim, step, Duration.ZERO, true);
    }

    /**
     * Samples at least {@link #MIN_COUNT} kills in step order. One in six is graceful. The first hits a site while it trains
     * its denoiser, and the last two hit the trainer.
     */
    static List<Kill> sample(SplittableRandom random, int count, long steps) {
        List<String> victims = new ArrayList<>(List.of(BROKER));
        victims.addAll(Collections.nCopies(5, ManagedWorkers.GENERATOR));
        TinyRun.SITES.forEach(site -> victims.addAll(Collections.nCopies(3, "site-" + site)));
        List<Kill> kills = new ArrayList<>();
        String site = "site-" + TinyRun.SITES.get(random.nextInt(TinyRun.SITES.size()));
        kills.add(new Kill(site, DENOISER, Duration.ZERO, random.nextBoolean()));
        for (long step : random.longs((long) count - MIN_COUNT, 1, steps - QUIET_STEPS)
                .sorted()
                .toArray()) {
            String victim = victims.get(random.nextInt(victims.size()));
            kills.add(new Kill(
                    victim, step, Duration.ofMillis(random.nextInt(MAX_DELAY_MILLIS)), random.nextInt(6) == 0));
        }
        kills.add(sigterm(ManagedWorkers.SEGMENTER, steps + 1));
        kills.add(sigkill(ManagedWorkers.SEGMENTER, steps + TinyRun.SEGMENTATION_STEPS / 3));
        return kills;
    }

    String kind() {
        if (victim.equals(BROKER)) {
            return "broker restart";
        }
        return isGraceful ? "SIGTERM" : "SIGKILL";
    }
}
