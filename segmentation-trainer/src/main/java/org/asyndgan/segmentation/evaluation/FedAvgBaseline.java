package org.asyndgan.segmentation.evaluation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.protocol.RoundReply;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.unet.FederatedAverage;
import org.asyndgan.unet.FineTuning;
import org.asyndgan.unet.RoundSchedule;
import org.asyndgan.unet.SegmentationData;
import org.asyndgan.unet.SegmentationTraining;

/**
 * FedAvg from random weights in one process, with the {@link FineTuning} and {@link FederatedAverage} of the workers.
 * Its schedule is {@link RoundSchedule#ofBaseline}.
 *
 * @param patients the number of training patients by site
 */
record FedAvgBaseline(RunSettings run, SegmentationData real, Map<String, Integer> patients) {

    /**
     * Trains until {@code global} is finished, which validates the averages as it would its own steps.
     *
     * @param steps receives the progress, on the scale of the run's steps
     */
    void train(SegmentationTraining global, LongConsumer steps) {
        RoundSchedule schedule = RoundSchedule.ofBaseline(run, patients.size());
        Map<String, FineTuning> sites = new TreeMap<>();
        try {
            for (String site : new TreeSet<>(patients.keySet())) {
                sites.put(
                        site,
                        new FineTuning(run.with("seed", run.seed() ^ sites.size()), schedule, real.training(site)));
            }
            for (int round = 1; round <= schedule.rounds(); round++) {
                FloatTensor mean = average(sites, round, global.weights());
                global.advanceTo(run.segmentation().steps() * round / schedule.rounds(), mean.toArray());
                steps.accept(Math.max(1, global.steps()));
            }
        } finally {
            sites.values().forEach(FineTuning::close);
        }
    }

    private FloatTensor average(Map<String, FineTuning> sites, int round, FloatTensor start) {
        List<RoundReply.Update> updates = new ArrayList<>();
        sites.forEach((site, tuning) -> {
            tuning.begin(round, start);
            updates.add(new RoundReply.Update(patients.get(site), tuning.finishRound()));
        });
        return FederatedAverage.of(updates);
    }
}
