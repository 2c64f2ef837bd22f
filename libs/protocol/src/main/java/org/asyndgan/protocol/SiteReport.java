package org.asyndgan.protocol;

import java.util.OptionalDouble;

/**
 * The losses and scores that a site sends with each gradient.
 *
 * <p>The optional values depend on real images. They leave the site only with {@code send-real-scores}.
 *
 * @param discriminatorLoss L_D before its step, mean of the real and fake terms; depends on real images
 * @param adversarialLoss L_G at this site, mean over the patches, through the updated discriminator
 * @param realScore mean of sigmoid(logit) over the real patches, in [0, 1]; depends on real images
 * @param fakeScore mean of sigmoid(logit) over the fake patches, in [0, 1]
 * @param discriminatorSteps the number of gradients that the site has computed, including this one
 */
public record SiteReport(
        OptionalDouble discriminatorLoss,
        double adversarialLoss,
        OptionalDouble realScore,
        double fakeScore,
        long discriminatorSteps) {

    public SiteReport(
            double discriminatorLoss,
            double adversarialLoss,
            double realScore,
            double fakeScore,
            long discriminatorSteps) {
        this(
                OptionalDouble.of(discriminatorLoss),
                adversarialLoss,
                OptionalDouble.of(realScore),
                fakeScore,
                discriminatorSteps);
    }

    /** A copy without the values that depend on real images. */
    public SiteReport withoutRealImages() {
        return new SiteReport(
                OptionalDouble.empty(), adversarialLoss, OptionalDouble.empty(), fakeScore, discriminatorSteps);
    }
}
