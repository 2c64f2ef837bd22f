package org.asyndgan.lab.attack;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.gradient.DiscriminatorInput;
import org.asyndgan.discriminator.algorithm.gradient.SiteDiscriminator;
import org.asyndgan.discriminator.algorithm.gradient.WarmUp;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.loss.DiscriminatorLoss;
import org.asyndgan.nn.network.AdamState;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.Optimizer;
import org.asyndgan.protocol.RunSettings;

/**
 * A hostile centre's attack on the first real image of a new run (gradient inversion, Zhu et al. 2019).
 *
 * <p>The centre derives the initial weights θ₀ from its run file's seed and sends noise. The discriminator takes one
 * optimiser step on one real image y. For a guess ŷ, the centre computes the site's expected
 * answer had ŷ been that image. The actual answer minus this one is the gradient of a loss that is lowest at ŷ = y.
 *
 * <p>This works if θ₀ is public, the first answer follows the first step, and the weights then stay frozen.
 */
final class GradientMatching {

    private static final ImageDescent DESCENT =
            new ImageDescent(300, /* stepSize= */ 0.1, /* smoothing= */ 0.1, /* jitter= */ 0.04);

    private final Network replica;
    private final RunSettings run;
    private final Target target;
    private final DiscriminatorLoss loss;
    private final float[] initialWeights;
    private final Optimizer replicaOptimizer;
    private final AdamState initialMoments;

    private GradientMatching(Network replica, RunSettings run, Target target, long[] pixels) {
        this.replica = replica;
        this.run = run;
        this.target = target;
        this.loss = new RunNetworks(run).discriminator().loss(run.loss(), pixels);
        this.initialWeights = replica.parameters().values();
        this.replicaOptimizer = new RunNetworks(run).discriminator().optimizer(replica.parameters());
        this.initialMoments = replicaOptimizer.state();
    }

    /** Returns the audited run with the changes that help the attack and that the default policy allows. */
    static RunSettings withinPolicy(RunSettings audited) {
        return audited.with(Map.of("batchSize", 1, "image.symmetry", "NONE", "discriminator.augmented", false))
                .with("discriminator.learningRate", SiteDiscriminator.MIN_LEARNING_RATE);
    }

    /** Returns the run best suited to the attack: a deep PatchGAN with hinge loss. The default policy declines it. */
    static RunSettings outsidePolicy(RunSettings audited) {
        int layers =
                Math.min(4, 31 - Integer.numberOfLeadingZeros(audited.geometry().patchSize() / 4));
        return withinPolicy(audited)
                .with(Map.of("loss", "HINGE", "discriminator.kind", "PATCH"))
                .with(Map.of("discriminator.width", 32, "discriminator.layers", layers));
    }

    /**
     * Opens a run and attacks it.
     *
     * @param isProtected false for the positive control: public initial weights, no warm-up, and frozen after one step
     * @return the reconstruction, [C, H, W]
     */
    static FloatTensor attack(AuditedSite site, Target target, RunSettings run, boolean isProtected) {
        long publicSeed = target.seed().at("public").value();
        long secretSeed = target.seed().at("secret weights").value();
        try (Network attacked = new RunNetworks(run).discriminator().open(isProtected ? secretSeed : publicSeed);
                Network replica = new RunNetworks(run).discriminator().open(publicSeed)) {
            Optimizer optimizer = new RunNetworks(run).discriminator().optimizer(attacked.parameters());
            QueriedSite queried = isProtected
                    ? QueriedSite.of(site, target, run, attacked, optimizer, WarmUp.STEPS)
                    : QueriedSite.of(site, target, run, attacked, QueriedSite.frozenAfter(1, optimizer), 0);
            return new GradientMatching(replica, run, target, queried.pixels()).reconstruct(queried);
        }
    }

    private FloatTensor reconstruct(QueriedSite site) {
        SplittableRandom random = target.seed().random();
        float[] pixels = new float[target.sample().image().size()];
        for (int i = 0; i < pixels.length; i++) {
            pixels[i] = random.nextBoolean() ? 1 : -1;
        }
        FloatTensor noise = FloatTensor.adopt(pixels, target.sample().image().shape());
        float[] ofNoise = weightGradient(input(site.inSiteColours(noise)), /* isReal= */ false);
        site.askWhileTrainingOnTarget(noise);
        return DESCENT.from(
                target.firstGuess(), guess -> site.ask(guess).plus(-1, expectedAnswer(site, guess, ofNoise)), random);
    }

    /** Returns what the site would answer if the guess had been the real image of its first step. */
    private FloatTensor expectedAnswer(QueriedSite site, FloatTensor guess, float[] ofNoise) {
        DiscriminatorInput input = input(site.inSiteColours(guess));
        float[] gradient = weightGradient(input, /* isReal= */ true);
        for (int i = 0; i < gradient.length; i++) {
            gradient[i] += ofNoise[i];
        }
        replica.parameters().assignGradients(gradient);
        replicaOptimizer.restore(initialMoments);
        replicaOptimizer.step(run.discriminator().learningRate());
        var adversarial = loss.ofGenerator(replica.forward(input.tensors()), input.masks());
        return site.inSiteColours(
                input.imageGradient(replica, adversarial.gradient()).reshape(guess.shape()));
    }

    private float[] weightGradient(DiscriminatorInput input, boolean isReal) {
        replica.parameters().assign(initialWeights);
        replica.parameters().zeroGradients();
        var result = loss.ofDiscriminator(replica.forward(input.tensors()), input.masks(), isReal);
        replica.accumulateGradients(result.gradient().times(0.5));
        return replica.parameters().gradients();
    }

    private DiscriminatorInput input(FloatTensor image) {
        return DiscriminatorInput.of(run, List.of(target.sample().withImage(EightBit.rounded(image))));
    }
}
