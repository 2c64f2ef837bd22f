package org.asyndgan.experiment.audit;

import java.util.List;
import java.util.stream.IntStream;
import org.asyndgan.base.Seed;
import org.asyndgan.core.generator.References;
import org.asyndgan.core.protocol.MaskUse;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.site.SharedMasks;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.nn.network.Network;

/**
 * Everything that an auditor with full access to a site can read.
 *
 * @param dataset the data set that the discriminator was trained on
 * @param heldOut samples of other patients; the first 256 are cut to patches and quantised to 8 bits, like the members
 * @param masks the masks that the site shared
 * @param trained the discriminator with its final weights, which no attack changes
 */
public record AuditedSite(
        RunSettings run,
        References references,
        SiteDataset dataset,
        List<TrainingSample> heldOut,
        boolean hasDifferentialPrivacy,
        SharedMasks masks,
        Network trained) {

    static final int MAX_SAMPLES = 256;

    public AuditedSite {
        List<TrainingSample> whole = heldOut;
        heldOut = IntStream.range(0, Math.min(MAX_SAMPLES, whole.size()))
                .mapToObj(i -> whole.get(i)
                        .cropped(SharedMasks.patchOf(run, whole.get(i).labels(), new Seed(i))))
                .map(TrainingSample::inEightBits)
                .toList();
    }

    /** Returns the first training samples as the discriminator saw them. */
    List<TrainingSample> members() {
        List<List<String>> ids = masks().idsOfCases();
        return IntStream.range(0, Math.min(MAX_SAMPLES, dataset.trainSize()))
                .mapToObj(i -> masks().sample(new MaskUse(ids.get(i).get(0), 0)))
                .toList();
    }
}
