package org.asyndgan.unet;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.architecture.UNet;
import org.asyndgan.nn.kernel.Parameter;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.protocol.RoundReply;
import org.asyndgan.protocol.RunSettings;

/** The centre's part of FedAvg (McMahan et al. 2017, algorithm 1): θ = Σ_j n_j θ_j / Σ_j n_j for sites with n_j patients. */
public final class FederatedAverage {

    /** With fewer senders, one of them would be the yardstick for the other. */
    private static final int MIN_SENDERS_TO_CLIP = 3;

    /** Allows for rounding, which is coarser on some devices. */
    private static final double TOLERANCE = 1.1;

    /** Under Muon, honest changes are about equally long. */
    private static final double MAX_LENGTH_PER_MEDIAN = 1.25;

    private static final double MAX_SHARE = 1 / 3.0;
    private static final double MAX_SHARE_PER_EQUAL_SHARE = 2;

    /** No step changes the {@link UnitWindows}, but a mean that is repeated after an erasure rounds them differently. */
    private static final double WINDOW_ROUNDING = 1e-4;

    private FederatedAverage() {}

    /** Returns the mean of one or more updates from trusted sites, [P]. Its last bits depend on their order. */
    public static FloatTensor of(List<RoundReply.Update> updates) {
        double patients =
                updates.stream().mapToDouble(RoundReply.Update::patients).sum();
        FloatTensor mean = FloatTensor.zeros(updates.get(0).weights().size());
        for (RoundReply.Update update : updates) {
            mean = mean.plus(update.patients() / patients, update.weights());
        }
        return mean;
    }

    /**
     * Returns the mean with a bound on each share, because nobody can verify a number of patients. Up to three sites
     * count equally. Among more, a share is at most a third, and at most twice an equal share.
     */
    public static FloatTensor withBoundedShares(List<RoundReply.Update> updates) {
        double equalShare = 1.0 / updates.size();
        double maxShare = Math.max(equalShare, Math.min(MAX_SHARE, MAX_SHARE_PER_EQUAL_SHARE * equalShare));
        // The share that a large site loses goes to the smaller ones.
        List<RoundReply.Update> largestFirst = updates.stream()
                .sorted(Comparator.comparingInt(RoundReply.Update::patients).reversed())
                .toList();
        double remainingPatients =
                updates.stream().mapToDouble(RoundReply.Update::patients).sum();
        double remainingShare = 1;
        FloatTensor mean = FloatTensor.zeros(updates.get(0).weights().size());
        for (RoundReply.Update update : largestFirst) {
            double share = Math.min(maxShare, remainingShare * update.patients() / remainingPatients);
            mean = mean.plus(share, update.weights());
            remainingShare -= share;
            remainingPatients -= update.patients();
        }
        return mean;
    }

    /** The L2 norm to which longer changes from the start [P] are clipped; infinite if there are too few to compare. */
    public static double maxLength(Collection<RoundReply.Update> updates, FloatTensor start) {
        if (updates.size() < MIN_SENDERS_TO_CLIP) {
            return Double.POSITIVE_INFINITY;
        }
        double[] lengths = updates.stream()
                .mapToDouble(update -> update.weights().plus(-1, start).norm())
                .sorted()
                .toArray();
        return MAX_LENGTH_PER_MEDIAN * lengths[(lengths.length - 1) / 2];
    }

    /**
     * Whether a round's steps can lead from its network to these weights. Muon and Adam limit each step whatever the
     * images are, so an honest site always passes, and weights that are not finite never do.
     */
    public static boolean isReachable(FloatTensor weights, RoundNetwork from, RunSettings run) {
        RoundSchedule schedule = RoundSchedule.of(run);
        double rates = LongStream.range(schedule.start(from.round()), schedule.start(from.round() + 1))
                .mapToDouble(step -> new RunNetworks(run).segmentationRate().at(step, schedule.steps()))
                .sum();
        FloatTensor change = weights.plus(-1, from.weights());
        return new RunNetworks(run)
                .uNet().layout().stream()
                        .allMatch(tensor -> norm(tensor, change)
                                <= (tensor.name().equals(UNet.WINDOWS)
                                        ? WINDOW_ROUNDING * norm(tensor, from.weights())
                                        : TOLERANCE * rates * UNet.maxStep(tensor)));
    }

    private static double norm(Parameter tensor, FloatTensor weights) {
        return weights.rows(tensor.offset(), tensor.offset() + tensor.size()).norm();
    }
}
