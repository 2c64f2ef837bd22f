package org.asyndgan.core.site;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.asyndgan.base.Seed;
import org.asyndgan.core.privacy.KeyedRandom;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.nn.network.Adam;
import org.asyndgan.nn.network.AdamSettings;
import org.asyndgan.nn.network.Network;

/** A site in one run, made from the run's settings and the site's own data. Closing it closes the network. */
public record LocalSite(SharedMasks masks, Network network, SiteDiscriminator discriminator) implements AutoCloseable {

    /** A simulated site: it shares its own masks, has no differential privacy, and its secret follows from the run's seed. */
    public static LocalSite of(RunSettings run, SiteDataset dataset) {
        return of(run, dataset, MaskSource.OWN, secretOf(run.seed(), new SiteId(dataset.site())), Optional.empty());
    }

    /**
     * @param dataset read with the run's image settings, without augmentation
     * @param secret at least 16 bytes; ids of masks, morphs, initial weights and the choice of real pairs follow from it
     * @param account of the site's differential privacy, if it has any
     */
    public static LocalSite of(
            RunSettings run, SiteDataset dataset, MaskSource source, byte[] secret, Optional<PrivacyAccount> account) {
        long weights = keyedRandomOf(run, new SiteId(dataset.site()), secret)
                .at("initial weights", 0)
                .nextLong();
        return of(
                run,
                dataset,
                source,
                secret,
                account,
                run.discriminatorNetwork().open(weights));
    }

    /** The same with a network other than the run's. Under differential privacy it must not have seen the site's images. */
    public static LocalSite of(
            RunSettings run,
            SiteDataset dataset,
            MaskSource source,
            byte[] secret,
            Optional<PrivacyAccount> account,
            Network network) {
        SharedMasks masks = SharedMasks.of(run, dataset, source, secret);
        Adam adam = new Adam(network.parameters(), AdamSettings.GAN);
        KeyedRandom keyedRandom = keyedRandomOf(run, masks.site(), secret);
        RealSamples pairs = RealSamples.of(run, masks, keyedRandom);
        WarmUp warmUp = new WarmUp(WarmUp.STEPS, step -> keyedRandom.at("distortion", step));
        return new LocalSite(masks, network, new SiteDiscriminator(run, network, adam, masks, pairs, warmUp, account));
    }

    /**
     * Derives the secret random numbers of one run. A site never joins two runs of the same name, so no run repeats another.
     *
     * <p>A simulated site has no real secret. Its numbers follow from the seed alone, so that equal seeds give equal results.
     */
    private static KeyedRandom keyedRandomOf(RunSettings run, SiteId site, byte[] secret) {
        String identity = Arrays.equals(secret, secretOf(run.seed(), site)) ? "" : run.name() + " " + run.seed();
        return new KeyedRandom(new KeyedRandom(secret).mark("run", identity.getBytes(StandardCharsets.UTF_8)));
    }

    /** 32 bytes for repeatable runs on one machine. They are no secret to anybody who knows the seed. */
    public static byte[] secretOf(long seed, SiteId site) {
        byte[] secret = new byte[32];
        new Seed(seed).at(site.slug()).at("secret").random().nextBytes(secret);
        return secret;
    }

    @Override
    public void close() {
        network.close();
    }
}
