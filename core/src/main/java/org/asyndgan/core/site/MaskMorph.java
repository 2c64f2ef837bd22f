package org.asyndgan.core.site;

import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.MaskRecombination;
import org.asyndgan.imaging.image.Warp;

/**
 * Mixes and warps a site's masks, so that no shared mask is a patient's own ({@link MaskRecombination}). Real samples
 * are warped too, so that D cannot recognise synthetic samples by the warp.
 *
 * <p>All randomness is derived from the site's secret. This obscures shapes but is not differential privacy.
 */
final class MaskMorph {

    private final SiteDataset dataset;
    private final byte[] secret;

    /** The secret must be known only to this site. */
    MaskMorph(SiteDataset dataset, byte[] secret) {
        this.dataset = dataset;
        this.secret = secret.clone();
    }

    /** Morphs shared mask {@code number}, using the outline of case {@code caseIndex} cropped by {@code seed}. */
    LabelMap mask(int number, int caseIndex, long seed) {
        SplittableRandom random = random("mask", number);
        LabelMap outline = dataset.mask(caseIndex, seed);
        return MaskRecombination.of(
                outline,
                () -> dataset.trainSize() < 2 ? outline : dataset.mask(other(caseIndex, random), random.nextLong()),
                random);
    }

    /** Applies a random warp, independent of the mask's, to a real sample. */
    TrainingSample warped(int number, TrainingSample sample) {
        Warp warp = MaskRecombination.warp(sample.labels(), random("pair", number));
        return new TrainingSample(warp.of(sample.image()), warp.of(sample.labels()));
    }

    private int other(int caseIndex, SplittableRandom random) {
        int other = random.nextInt(dataset.trainSize() - 1);
        return other < caseIndex ? other : other + 1;
    }

    private SplittableRandom random(String purpose, int number) {
        byte[] hash = SharedMasks.hash("asyndgan morph " + purpose, secret, number);
        return new SplittableRandom(ByteBuffer.wrap(hash).getLong());
    }
}
