package org.asyndgan.unet;

import org.asyndgan.protocol.RunSettings;

/**
 * The length of FedAvg at each site. One learning-rate schedule spans all rounds.
 *
 * @param stepsPerRound the optimiser steps between two averages
 */
public record RoundSchedule(int rounds, long stepsPerRound) {

    /** No run file can ask for less, because an update from a few steps could be inverted into its images. */
    public static final int MIN_STEPS_PER_ROUND = 20;

    private static final int BASELINE_STEPS_PER_ROUND = 10;

    /** The run's own rounds, in which each site takes half as many steps as the trainer has taken on synthetic images. */
    public static RoundSchedule of(RunSettings run) {
        int rounds = Math.max(1, run.segmentation().rounds());
        return new RoundSchedule(
                rounds, Math.max(MIN_STEPS_PER_ROUND, run.segmentation().steps() / 2 / rounds));
    }

    /** The rounds of FedAvg from random weights: frequent averages, and at least the {@link #totalSteps} in all. */
    public static RoundSchedule ofBaseline(RunSettings run, int sites) {
        double rounds = (double) totalSteps(run, sites) / sites / BASELINE_STEPS_PER_ROUND;
        return new RoundSchedule((int) Math.ceil(rounds), BASELINE_STEPS_PER_ROUND);
    }

    /** The steps that the trainer and this many sites take together for the final model. */
    public static long totalSteps(RunSettings run, int sites) {
        return run.segmentation().steps() + sites * of(run).steps();
    }

    /** The steps of one site in all rounds. */
    public long steps() {
        return rounds * stepsPerRound;
    }

    /** The number of steps before a round. Rounds count from 1. */
    long start(int round) {
        return (round - 1) * stepsPerRound;
    }
}
