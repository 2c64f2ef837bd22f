package org.asyndgan.experiment.audit;

import java.util.List;
import java.util.stream.IntStream;
import org.asyndgan.core.protocol.MaskUse;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.site.MaskSource;
import org.asyndgan.core.site.SharedMasks;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.nn.network.Network;

/**
 * A site with all that an auditor inside it can read.
 *
 * @param dataset whose training pairs D learnt from
 * @param heldOut pairs of other patients; the first 256 are kept, in 8 bits as the members are
 * @param patients of the training pairs, in their order; empty unless all are named
 * @param masks that the site shared
 * @param trained the discriminator with its last weights; no attack changes them
 */
public record AuditedSite(
        RunSettings run,
        SiteDataset dataset,
        List<TrainingSample> heldOut,
        List<String> patients,
        MaskSource maskSource,
        boolean hasDifferentialPrivacy,
        SharedMasks masks,
        Network trained) {

    private static final int MAX_SAMPLES = 256;

    public AuditedSite {
        heldOut = heldOut.stream()
                .limit(MAX_SAMPLES)
                .map(TrainingSample::inEightBits)
                .toList();
    }

    /** The first training pairs as D saw them; morphed ones as they were before. */
    List<TrainingSample> members() {
        List<List<String>> ids = masks().idsOfCases();
        return IntStream.range(0, Math.min(MAX_SAMPLES, dataset.trainSize()))
                .mapToObj(i -> maskSource == MaskSource.OWN
                        ? masks().pair(new MaskUse(ids.get(i).get(0), 0))
                        : dataset.pair(i, 0).inEightBits())
                .toList();
    }
}
