package org.asyndgan.unet;

import java.util.List;
import java.util.stream.LongStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.architecture.UNet;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.protocol.RoundReply;
import org.asyndgan.protocol.RunSettings;

/** The centre's part of FedAvg (McMahan et al. 2017, algorithm 1): θ = Σ_j n_j θ_j / Σ_j n_j for sites with n_j patients. */
public final class FederatedAverage {

    /** Allows for rounding, which is coarser on some devices. */
    private static final double TOLERANCE = 1.1;

    private FederatedAverage() {}

    /** Returns the mean of one or more updates, [P]. Its last bits depend on their order. */
    public static FloatTensor of(List<RoundReply.Update> updates) {
        double patients =
                updates.stream().mapToDouble(RoundReply.Update::patients).sum();
        FloatTensor mean = FloatTensor.zeros(updates.get(0).weights().size());
        for (RoundReply.Update update : updates) {
            mean = mean.plus(update.patients() / patients, update.weights());
        }
        return mean;
    }

    /** Shortens each change from the start [P] to at most twice the median's length. Under Muon, honest changes are about equally long. */
    public static List<RoundReply.Update> clipped(List<RoundReply.Update> updates, FloatTensor start) {
        double[] lengths = updates.stream()
                .mapToDouble(update -> update.weights().plus(-1, start).norm())
                .sorted()
                .toArray();
        double limit = 2 * lengths[(lengths.length - 1) / 2];
        return updates.stream()
                .map(update -> {
                    FloatTensor change = update.weights().plus(-1, start);
                    return change.norm() <= limit
                            ? update
                            : new RoundReply.Update(update.patients(), start.plus(limit / change.norm(), change));
                })
                .toList();
    }

    /**
     * Whether a round's steps can lead from its network to these weights. Muon and Adam limit each step whatever the
     * images are, so an honest site always passes, and weights that are not finite never do.
     */
    public static boolean isReachable(FloatTensor weights, RoundNetwork from, RunSettings run) {
        RoundSchedule schedule = RoundSchedule.of(run);
        double rates = LongStream.range(schedule.start(from.round()), schedule.start(from.round() + 1))
                .mapToDouble(step -> run.segmentationRate().at(step, schedule.steps()))
                .sum();
        FloatTensor change = weights.plus(-1, from.weights());
        return run.uNet().layout().stream()
                .allMatch(tensor -> change.rows(tensor.offset(), tensor.offset() + tensor.size())
                                .norm()
                        <= TOLERANCE * rates * UNet.maxStep(tensor));
    }
}
