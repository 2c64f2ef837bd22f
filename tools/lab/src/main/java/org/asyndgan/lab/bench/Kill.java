package org.asyndgan.lab.bench;

import static org.asyndgan.cli.run.WorkerCommands.GENERATOR;
import static org.asyndgan.cli.run.WorkerCommands.SEGMENTER;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/**
 * One interruption of a worker or of the broker. If the run has already left the phase, it happens at once.
 *
 * @param at the progress to wait for in that phase: a step of the generator or of the U-Net, the number of networks sent, or else how many training
 *     logs, masks or samples must have been added since the previous kill
 * @param delay time to wait after that, so that kills hit every part of a step
 * @param isGraceful whether to send SIGTERM instead of SIGKILL, so the worker saves a snapshot for later recoveries
 */
record Kill(String victim, Phase phase, long at, Duration delay, boolean isGraceful) {

    static final String BROKER = "broker";

    /** The number of final steps of a stage in which no kill is scheduled, so that a kill does not come too late. */
    private static final int QUIET_STEPS = 60;

    private static final int SAMPLES_PER_KILL = 16;
    private static final int MAX_UNET_STEP = 100;
    private static final int MAX_DELAY_MILLIS = 100;

    /** Lengthens each phase of a run just enough for its share of {@code count} kills. */
    static TinyRun withRoomFor(TinyRun run, int count, long stepsPerKill) {
        long draft = Phase.DRAFT.shareOf(count) * stepsPerKill + QUIET_STEPS;
        return run.with("steps", draft + Phase.REFINER.shareOf(count) * stepsPerKill + QUIET_STEPS)
                .with("draft.steps", draft)
                .with("generator.samples", 300 + 2 * SAMPLES_PER_KILL * Phase.PUBLISHING.shareOf(count))
                .with("segmentation.steps", TinyRun.SEGMENTATION_STEPS + 50L * Phase.UNET.shareOf(count))
                .withManyMasks();
    }

    /** Samples at least one kill per phase, in order, for a run {@linkplain #withRoomFor with room for them}. */
    static List<Kill> sample(SplittableRandom random, int count, TinyRun run) {
        long draft = run.settings().draftSteps();
        List<Kill> kills = new ArrayList<>();
        for (Phase phase : Phase.values()) {
            int share = phase.shareOf(count);
            long[] moments = switch (phase) {
                case DENOISER, MASKS -> random.longs(share, 1, 2).toArray();
                case DRAFT ->
                    random.longs(share, 1, draft - QUIET_STEPS + 1).sorted().toArray();
                case REFINER ->
                    random.longs(share, draft + 1, run.settings().steps() - QUIET_STEPS + 1)
                            .sorted()
                            .toArray();
                case PUBLISHING -> random.longs(share, 1, SAMPLES_PER_KILL).toArray();
                case UNET -> random.longs(share, 1, MAX_UNET_STEP).toArray();
                case ROUNDS ->
                    random.longs(share, 1, run.settings().finalRound()).sorted().toArray();
            };
            for (int i = 0; i < share; i++) {
                List<String> victims = victims(phase, i == 0);
                // All masks are shared within a fraction of a second.
                int millis = phase == Phase.MASKS ? 0 : random.nextInt(MAX_DELAY_MILLIS);
                kills.add(new Kill(
                        victims.get(random.nextInt(victims.size())),
                        phase,
                        moments[i],
                        Duration.ofMillis(millis),
                        phase != Phase.MASKS && random.nextInt(6) == 0));
            }
        }
        return kills;
    }

    /** The processes that work in a phase, each as often as it should be chosen. The main one gets the first kill. */
    private static List<String> victims(Phase phase, boolean isFirst) {
        List<String> victims = new ArrayList<>();
        switch (phase) {
            case DENOISER -> victims.add(TinyRun.LARGEST_SITE_ROLE);
            case MASKS -> victims.addAll(List.of(TinyRun.LARGEST_SITE_ROLE, GENERATOR));
            case DRAFT, REFINER -> {
                victims.addAll(Collections.nCopies(5, GENERATOR));
                TinyRun.SITES.forEach(site -> victims.addAll(Collections.nCopies(3, "site-" + site)));
                victims.add(BROKER);
            }
            case PUBLISHING -> {
                victims.addAll(Collections.nCopies(6, GENERATOR));
                victims.addAll(List.of(SEGMENTER, SEGMENTER, BROKER));
            }
            case UNET -> victims.add(SEGMENTER);
            case ROUNDS -> {
                TinyRun.SITES.forEach(site -> victims.add("site-" + site));
                victims.addAll(List.of(SEGMENTER, SEGMENTER, BROKER));
            }
        }
        return isFirst ? victims.subList(0, 1) : victims;
    }

    /** The kind of the victim: generator, site, segmenter or broker. */
    String kind() {
        return victim.startsWith("site-") ? "site" : victim;
    }

    String signal() {
        if (victim.equals(BROKER)) {
            return "restart";
        }
        return isGraceful ? "SIGTERM" : "SIGKILL";
    }
}
