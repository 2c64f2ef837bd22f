package org.asyndgan.discriminator.algorithm;

import java.nio.charset.StandardCharsets;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserGuard;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserPlan;
import org.asyndgan.discriminator.algorithm.denoiser.SiteDenoiser;
import org.asyndgan.discriminator.algorithm.gradient.DiscriminatorAugmentation;
import org.asyndgan.discriminator.algorithm.gradient.RealSamples;
import org.asyndgan.discriminator.algorithm.gradient.SiteDiscriminator;
import org.asyndgan.discriminator.algorithm.gradient.WarmUp;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.secret.KeyedRandom;
import org.asyndgan.discriminator.algorithm.secret.SimulatedSecret;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.diffusion.PretrainedWeights;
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

    /** Creates a simulated site, whose secret is derived from the run's seed. */
    public static LocalSite of(RunSettings run, SiteDataset dataset) {
        return of(run, dataset, SimulatedSecret.of(run.seed(), new SiteId(dataset.site())));
    }

    /**
     * Creates a site with the run's discriminator network.
     *
     * @param dataset read with the run's image settings, without augmentation
     * @param secret at least 16 bytes; determines mask ids, initial weights and the choice of real samples
     */
    public static LocalSite of(RunSettings run, SiteDataset dataset, byte[] secret) {
        return of(run, SharedMasks.of(run, dataset, secret), secret);
    }

    /** Creates a site that shares exactly these masks. */
    public static LocalSite of(RunSettings run, SharedMasks masks, byte[] secret) {
        long weights = keyedRandomOf(run, masks.site(), secret)
                .at("initial weights", 0)
                .nextLong();
        Network network = new RunNetworks(run).discriminator().open(weights);
        Optimizer optimizer = new RunNetworks(run).discriminator().optimizer(network.parameters());
        KeyedRandom keyedRandom = keyedRandomOf(run, masks.site(), secret);
        RunSettings own = DiscriminatorAugmentation.enforced(run, masks);
        RealSamples real = RealSamples.of(own, masks, keyedRandom);
        WarmUp warmUp = new WarmUp(WarmUp.STEPS, step -> keyedRandom.at("distortion", step));
        var discriminator = new SiteDiscriminator(own, network, optimizer, masks, real, warmUp);
        return new LocalSite(masks, network, discriminator, denoiserPlan(run, masks, secret), new SiteDenoiser());
    }

    /** Returns the plan of a site that trains a denoiser under the standard guard, if the run and its data allow one. */
    public static DenoiserPlan denoiserPlan(RunSettings run, SharedMasks masks, byte[] secret) {
        KeyedRandom runRandom = keyedRandomOf(run, masks.site(), secret);
        return new DenoiserPlan(
                run,
                masks,
                new KeyedRandom(secret),
                runRandom,
                PretrainedWeights.builtIn(),
                DenoiserGuard.STANDARD,
                /* isWithheld= */ false);
    }

    /** Returns the same site with another plan. Both share their networks, so close only one. */
    public LocalSite with(DenoiserPlan other) {
        return new LocalSite(masks, network, discriminator, other, denoiser);
    }

    /**
     * Derives a run's secret random generator. A run file has one {@link AnswerJournal}, so streams never repeat.
     *
     * <p>A simulated site has no real secret. Its random numbers depend only on the seed, for reproducibility.
     */
    public static KeyedRandom keyedRandomOf(RunSettings run, SiteId site, byte[] secret) {
        String identity = SimulatedSecret.matches(run, site, secret) ? "" : run.toJson();
        return new KeyedRandom(new KeyedRandom(secret).mark("run", identity.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public void close() {
        network.close();
        denoiser.close();
    }
}
