package org.asyndgan.segmentation.algorithm;

import java.util.List;
import java.util.function.Consumer;
import org.asyndgan.protocol.SyntheticSample;
import org.asyndgan.protocol.port.TrainerRoundLog;

/** Delivers published synthetic samples in topic order, and then leads to the sites. */
public interface SampleInbox {

    /** Returns the samples received since the last call, possibly none. Unreadable records are skipped. */
    List<SyntheticSample> poll();

    /** If the run is finished, so that no revision can follow, delivers all remaining samples and returns true. */
    boolean drainIfFinished(Consumer<SyntheticSample> consumer);

    /** Connects to the sites of the finished run. */
    TrainerRoundLog openRounds();
}
