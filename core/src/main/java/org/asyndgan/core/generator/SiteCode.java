package org.asyndgan.core.generator;

import java.util.SplittableRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.core.protocol.SiteId;

/**
 * A fixed random embedding of each site, on which the generator is conditioned. The paper does not use one.
 *
 * <p>Two sites may have similar masks but different images. Without the code the generator can produce only one style.
 * The code multiplies the mask's channels, because instance normalisation would remove a constant channel.
 *
 * @param channels embedding length E; 0 disables the code
 */
public record SiteCode(Seed seed, int channels) {

    public SiteCode {
        if (channels < 0) {
            throw new IllegalArgumentException("The site code length " + channels + " must not be negative");
        }
    }

    /** Standard normal numbers that depend only on the seed and the site's name. */
    public float[] of(SiteId site) {
        SplittableRandom random = seed.at("site-code").at(site.slug()).random();
        float[] code = new float[channels];
        for (int i = 0; i < channels; i++) {
            code[i] = (float) random.nextGaussian();
        }
        return code;
    }

    /**
     * Combines a mask with a site's code to form the generator's input.
     *
     * @param oneHot [K, H, W]
     * @return [1, K(1 + E), H, W]
     */
    public FloatTensor join(FloatTensor oneHot, SiteId site) {
        int size = oneHot.size();
        float[] joined = new float[size * (1 + channels)];
        oneHot.copyTo(0, joined, 0, size);
        float[] code = of(site);
        for (int channel = 0; channel < channels; channel++) {
            int at = size * (1 + channel);
            for (int i = 0; i < size; i++) {
                joined[at + i] = code[channel] * joined[i];
            }
        }
        return FloatTensor.adopt(joined, 1, oneHot.dim(0) * (1 + channels), oneHot.dim(1), oneHot.dim(2));
    }
}
