package org.asyndgan.cli.attack;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Seed;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SharedMask;

/**
 * Everything that an auditor with full access to a site can read.
 *
 * @param dataset the data set that the discriminator was trained on
 * @param heldOutImages whole samples of other patients
 * @param masks the masks that the site shared
 * @param trained the discriminator with its final weights, which no attack changes
 */
public record AuditedSite(
        RunSettings run,
        SiteDataset dataset,
        List<TrainingSample> heldOutImages,
        boolean hasDifferentialPrivacy,
        SharedMasks masks,
        Network trained) {

    static final int MAX_SAMPLES = 256;

    /** Returns the first held-out samples, cut to patches and quantised to 8 bits like the members. */
    List<TrainingSample> heldOut() {
        return new LazyList<>(Math.min(MAX_SAMPLES, heldOutImages.size()), i -> masks.asTrainedOn(heldOutImages.get(i))
                .cropped(heldOutMask(i).patch())
                .inEightBits());
    }

    private SharedMask heldOutMask(int index) {
        TrainingSample sample = masks.asTrainedOn(heldOutImages.get(index));
        LabelMap labels = sample.labels();
        return new SharedMask(
                masks.site(),
                "held-out",
                labels,
                masks.annotatedPatch(labels, sample.unlabelled(), new Seed(index)),
                Optional.empty());
    }

    /** Returns the first training samples as the discriminator saw them. */
    List<TrainingSample> members() {
        List<List<String>> ids = masks().idsOfCases();
        return IntStream.range(0, Math.min(MAX_SAMPLES, dataset.trainSize()))
                .mapToObj(i -> masks().sample(new MaskUse(ids.get(i).get(0), 0)))
                .toList();
    }
}
