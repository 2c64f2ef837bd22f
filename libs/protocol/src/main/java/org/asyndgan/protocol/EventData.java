package org.asyndgan.protocol;

import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;

/** The content of a {@link RunEvent}. Sites send only {@link SiteStatus}, so they cannot forge the centre's figures. */
public sealed interface EventData {

    EventData NONE = new None();

    /** The event has only a text. */
    record None() implements EventData {}

    /**
     * Accompanies every event of a site.
     *
     * @param answers batches answered since the worker joined
     * @param isCopyAlarm whether this event reports a copy alarm
     */
    record SiteStatus(long answers, boolean isCopyAlarm) implements EventData {}

    /** The generator has started or restarted. */
    record Started(long parameters, String engine, String javaVersion) implements EventData {}

    /**
     * The generator has taken a step of the draft.
     *
     * @param loss the draft network's latest loss; empty before its first
     * @param folds the number of each site's answers in this step
     */
    record Drafted(double stepsPerSecond, OptionalDouble loss, Map<SiteId, Integer> folds) implements EventData {}

    /** The generator has taken a step with the gradients of these sites' discriminators. */
    record Stepped(double stepsPerSecond, double millis, double learningRate, int drops, Map<SiteId, SiteStep> sites)
            implements EventData {}

    /** One site's part in a step: the number of its gradients, their maximum staleness, and the last one's figures. */
    record SiteStep(
            int folds,
            long staleness,
            double gradientNorm,
            double adversarialLoss,
            double fakeScore,
            OptionalDouble discriminatorLoss,
            OptionalDouble realScore) {}

    /** The generator has learnt of a change in a site's participation. */
    record SiteChanged(SiteId site, Participation participation) implements EventData {}

    /** The generator's warnings of one kind. An empty list means that the earlier ones are resolved. */
    record Alerts(Kind kind, List<String> messages) implements EventData {

        public static Alerts of(Kind kind, String... messages) {
            return new Alerts(kind, List.of(messages));
        }

        /** What the warnings are about. */
        public enum Kind {
            /** The run cannot continue. */
            STALL,
            /** A caveat about the data set. */
            DATASET_WARNING
        }
    }

    /** The sites' shares at the end of the run. */
    record Shares(Map<SiteId, SiteShare> sites) implements EventData {}

    /** The generator has made and checked {@code masks} of the data set's {@code count} new masks. */
    record MasksMade(int masks, int count) implements EventData {}

    /** The generator has published {@code samples} of the data set's {@code count} samples. */
    record Published(int samples, int count) implements EventData {

        public boolean isComplete() {
            return samples == count;
        }
    }

    /** The U-Net has taken a step on synthetic samples. */
    record Trained(long step, double loss, double stepsPerSecond) implements EventData {}

    /**
     * The progress of the rounds at the sites.
     *
     * @param round as in {@link RoundNetwork}
     * @param awaited the sites whose replies the trainer waits for; empty once the rounds are over
     */
    record Round(int round, List<SiteId> awaited, List<String> results, List<String> warnings) implements EventData {}
}
