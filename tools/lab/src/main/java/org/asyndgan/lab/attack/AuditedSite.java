package org.asyndgan.lab.attack;

import java.util.List;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Seed;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunSettings;

/**
 * Everything that an auditor with full access to a site can read.
 *
 * @param dataset the data set that the discriminator was trained on
 * @param heldOutImages whole samples of other patients
 * @param masks the masks that the site shared
 * @param trained the discriminator with its final weights, which no attack changes
 */
public record AuditedSite(
        RunSettings run, SiteDataset dataset, List<TrainingSample> heldOutImages, SharedMasks masks, Network trained) {

    static final int MAX_SAMPLES = 256;

    /** Returns the first held-out samples, cut to patches and quantised to 8 bits like the members. */
    List<Patch> heldOutPatches() {
        return new LazyList<>(Math.min(MAX_SAMPLES, heldOutImages.size()), i -> {
            TrainingSample whole = masks.asTrainedOn(heldOutImages.get(i));
            Crop crop = Crop.classFirst(
                    whole.labels(), whole.unlabelled(), run.geometry().patchSize(), new Seed(i).random());
            return new Patch(whole.cropped(crop).inEightBits(), whole.labels(), crop);
        });
    }

    /** Returns the patch of a shared mask that all attacks use. It is sampled as those of the training are. */
    MaskUse use(String mask) {
        return masks.randomUse(mask, Dihedral.IDENTITY, new Seed(0).at(mask).random());
    }

    /** Returns one patch of each of the first training samples. */
    List<TrainingSample> members() {
        return memberPatches().stream().map(Patch::sample).toList();
    }

    List<Patch> memberPatches() {
        List<List<String>> ids = masks.idsOfCases();
        return new LazyList<>(
                Math.min(MAX_SAMPLES, dataset.trainSize()),
                i -> patch(ids.get(i).get(0)));
    }

    /** Returns the real patch that {@link #use} names. */
    Patch patch(String mask) {
        MaskUse use = use(mask);
        return new Patch(masks.sample(use), masks.wholeSample(mask).labels(), use.patch(run));
    }

    /** A real patch and its place in the whole mask, which the generator needs. */
    record Patch(TrainingSample sample, LabelMap wholeMask, Crop crop) {}
}
