package org.asyndgan.core.segmentation;

import java.util.List;
import org.asyndgan.core.protocol.SyntheticSample;

/** Delivers published synthetic samples in topic order. */
public interface SampleInbox {

    /** Returns the samples received since the last call, possibly none. Unreadable records are skipped. */
    List<SyntheticSample> poll();
}
