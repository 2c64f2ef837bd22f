package org.asyndgan.generator.algorithm.image;

import java.util.SplittableRandom;
import org.asyndgan.base.Seed;
import org.asyndgan.protocol.SiteId;

/**
 * A fixed random embedding of each site, on which the generator is conditioned. The paper does not use one.
 *
 * <p>Two sites may have similar masks but different images. Without the code the generator can produce only one style.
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
}
