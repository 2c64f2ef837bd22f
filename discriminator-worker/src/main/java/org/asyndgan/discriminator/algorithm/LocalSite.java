package org.asyndgan.discriminator.algorithm;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserGuard;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserPlan;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserTraining;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserVerdict;
import org.asyndgan.discriminator.algorithm.denoiser.SiteDenoiser;
import org.asyndgan.discriminator.algorithm.gradient.DiscriminatorAugmentation;
import org.asyndgan.discriminator.algorithm.gradient.PrivacyAccount;
import org.asyndgan.discriminator.algorithm.gradient.RealSamples;
import org.asyndgan.discriminator.algorithm.gradient.SiteDiscriminator;
import org.asyndgan.discriminator.algorithm.gradient.WarmUp;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.privacy.KeyedRandom;
import org.asyndgan.discriminator.algorithm.privacy.SimulatedSecret;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.nn.network.Adam;
import org.asyndgan.nn.network.AdamSettings;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.Optimizer;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;

/**
 * A site in one run, built from the run's settings and the site's data. Closing it closes its networks.
 *
 * @param network the discriminator's network
 * @param denoiser refuses all batches until it has loaded the result of a training with {@code denoiserPlan}
 */
public record LocalSite(
        SharedMasks masks,
        Network network,
        SiteDiscriminator discriminator,
        DenoiserPlan denoiserPlan,
        SiteDenoiser denoiser)
        implements AutoCloseable {

    /** Creates a simulated site: no differential privacy, and a secret derived from the run's seed. */
    public static LocalSite of(RunSettings run, SiteDataset dataset) {
        return of(run, dataset, SimulatedSecret.of(run.seed(), new SiteId(dataset.site())), Optional.empty());
    }

    /**
     * Creates a site with the run's discriminator network.
     *
     * @param dataset read with the run's image settings, without augmentation
     * @param secret at least 16 bytes; determines mask ids, initial weights and the choice of real samples
     * @param account the site's differential privacy account, if any
     */
    public static LocalSite of(RunSettings run, SiteDataset dataset, byte[] secret, Optional<PrivacyAccount> account) {
        return of(run, shared(run, dataset, secret, account), secret, account);
    }

    /** Creates a site that shares exactly these masks. */
    public static LocalSite of(RunSettings run, SharedMasks masks, byte[] secret, Optional<PrivacyAccount> account) {
        long weights = keyedRandomOf(run, masks.site(), secret)
                .at("initial weights", 0)
                .nextLong();
        return assemble(run, masks, secret, account, run.discriminatorNetwork().open(weights));
    }

    /** Creates a site with a custom network. Under differential privacy it must not have seen the site's images. */
    public static LocalSite of(
            RunSettings run, SiteDataset dataset, byte[] secret, Optional<PrivacyAccount> account, Network network) {
        return assemble(run, shared(run, dataset, secret, account), secret, account, network);
    }

    /** Body masks are derived from the images, and differential privacy does not cover them. */
    private static SharedMasks shared(
            RunSettings run, SiteDataset dataset, byte[] secret, Optional<PrivacyAccount> account) {
        return SharedMasks.of(run, account.isPresent() ? dataset.withoutBody() : dataset, secret);
    }

    private static LocalSite assemble(
            RunSettings run, SharedMasks masks, byte[] secret, Optional<PrivacyAccount> account, Network network) {
        // Muon would enlarge the noise of differential privacy to full-sized steps.
        Optimizer optimizer = account.isPresent()
                ? new Adam(network.parameters(), AdamSettings.GAN)
                : run.discriminatorNetwork().optimizer(network.parameters());
        KeyedRandom keyedRandom = keyedRandomOf(run, masks.site(), secret);
        RunSettings own = account.isPresent() ? run : DiscriminatorAugmentation.enforced(run, masks);
        RealSamples real = RealSamples.of(own, masks, keyedRandom);
        WarmUp warmUp = new WarmUp(WarmUp.STEPS, step -> keyedRandom.at("distortion", step));
        var discriminator = new SiteDiscriminator(own, network, optimizer, masks, real, warmUp, account);
        DenoiserPlan plan = denoiserPlan(run, masks, secret);
        return new LocalSite(
                masks,
                network,
                discriminator,
                account.isPresent() ? plan.excluded(DenoiserVerdict.DIFFERENTIAL_PRIVACY) : plan,
                new SiteDenoiser());
    }

    /** Returns the plan of a site that trains a denoiser under the standard guard, if the run and its data allow one. */
    public static DenoiserPlan denoiserPlan(RunSettings run, SharedMasks masks, byte[] secret) {
        KeyedRandom runRandom = keyedRandomOf(run, masks.site(), secret);
        return new DenoiserPlan(
                run, masks, new KeyedRandom(secret), runRandom, DenoiserGuard.STANDARD, Optional.empty());
    }

    /** Returns the same site with another plan. Both share their networks, so close only one. */
    public LocalSite with(DenoiserPlan other) {
        return new LocalSite(masks, network, discriminator, other, denoiser);
    }

    /** Trains the denoiser to the end without saving it, and loads it if it passes. Returns the finished training. */
    public DenoiserTraining trainDenoiser() {
        DenoiserTraining training = DenoiserTraining.completed(denoiserPlan);
        denoiser.load(training);
        return training;
    }

    /**
     * Derives a run's secret random generator. A run file has one {@link AnswerJournal}, so streams never repeat.
     *
     * <p>A simulated site has no real secret. Its random numbers depend only on the seed, for reproducibility.
     */
    private static KeyedRandom keyedRandomOf(RunSettings run, SiteId site, byte[] secret) {
        String identity = SimulatedSecret.matches(run, site, secret) ? "" : run.toJson();
        return new KeyedRandom(new KeyedRandom(secret).mark("run", identity.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public void close() {
        network.close();
        denoiser.close();
    }
}
