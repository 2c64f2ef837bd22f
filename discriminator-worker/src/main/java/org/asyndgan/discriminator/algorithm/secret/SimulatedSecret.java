package org.asyndgan.discriminator.algorithm.secret;

import java.util.Arrays;
import org.asyndgan.base.Seed;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;

/** The stand-in for a site's secret in reproducible local runs. Anyone who knows the seed can compute it. */
public final class SimulatedSecret {

    private SimulatedSecret() {}

    /** Derives 32 bytes from the run's seed and the site's name. */
    public static byte[] of(long seed, SiteId site) {
        byte[] secret = new byte[32];
        new Seed(seed).at(site.slug()).at("secret").random().nextBytes(secret);
        return secret;
    }

    /** Returns whether a secret is the publicly computable one that {@link #of} derives. */
    public static boolean matches(RunSettings run, SiteId site, byte[] secret) {
        return Arrays.equals(secret, of(run.seed(), site));
    }
}
