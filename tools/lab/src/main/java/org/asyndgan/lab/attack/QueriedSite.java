package org.asyndgan.lab.attack;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.gradient.AugmentedSample;
import org.asyndgan.discriminator.algorithm.gradient.RealSamples;
import org.asyndgan.discriminator.algorithm.gradient.SiteDiscriminator;
import org.asyndgan.discriminator.algorithm.gradient.WarmUp;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.secret.KeyedRandom;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.nn.network.AdamState;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.Optimizer;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.EightBitGradient;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SyntheticBatch;

/**
 * An attacker's view of a real {@link SiteDiscriminator}: it takes 8-bit images and returns 8-bit gradients.
 *
 * <p>It favours the attacker in three ways. It has no copy check, answer limit or enforced augmentation. It accepts the mask of a held-out
 * target, so that the same attack gives the null baseline. Finally, the attacker may choose when the site trains on the
 * target, which a real centre cannot even observe.
 */
final class QueriedSite {

    private final RunSettings run;
    private final Target target;
    private final List<MaskUse> maskUses;
    private final SiteDiscriminator discriminator;
    private boolean trainsOnTarget;

    /**
     * Starts a discriminator with the target's secret.
     *
     * @param shared the samples whose masks it accepts, starting with the target
     * @param training the real images that it trains on
     * @param network the network with the starting weights; the caller closes it
     * @param warmUpSteps 0 for weights that are already trained
     */
    QueriedSite(
            RunSettings run,
            Target target,
            List<TrainingSample> shared,
            SharedMasks training,
            Network network,
            Optimizer optimizer,
            int warmUpSteps) {
        this.run = run;
        this.target = target;
        // Each shared patch is a whole mask to this discriminator.
        RunSettings ofPatches = run.with("image.size", run.geometry().patchSize());
        SiteDataset dataset = SiteDataset.of(training.site().slug(), ofPatches.dataset(), shared);
        SharedMasks masks = SharedMasks.of(ofPatches, dataset, target.secret());
        this.maskUses = masks.idsOfCases().stream()
                .map(ids -> new MaskUse(ids.get(0), 0))
                .toList();
        KeyedRandom keyedRandom = new KeyedRandom(target.secret());
        RealSamples sampled = RealSamples.of(run, training, keyedRandom);
        RealSamples real = step -> step >= warmUpSteps ? withTarget(sampled.at(step)) : sampled.at(step);
        WarmUp warmUp = new WarmUp(warmUpSteps, step -> keyedRandom.at("distortion", step));
        this.discriminator = new SiteDiscriminator(run, network, optimizer, masks, real, warmUp);
    }

    /** Starts a discriminator on the audited site's training images, with a learning rate that does not decay. */
    static QueriedSite of(
            AuditedSite site,
            Target target,
            RunSettings settings,
            Network network,
            Optimizer optimizer,
            int warmUpSteps) {
        RunSettings run = settings.with(Map.of("steps", 1_000_000_000L, "image.views", 1));
        List<TrainingSample> shared = new ArrayList<>(List.of(target.sample()));
        shared.addAll(site.members());
        return new QueriedSite(run, target, shared, site.masks(), network, optimizer, warmUpSteps);
    }

    private List<AugmentedSample> withTarget(List<AugmentedSample> sampled) {
        List<AugmentedSample> samples = new ArrayList<>(sampled);
        if (trainsOnTarget) {
            samples.set(0, AugmentedSample.unchanged(target.sample()));
        }
        return samples;
    }

    /** Returns the pixel count per class over all masks. The site and the attacker derive class weights from it. */
    long[] pixels() {
        return discriminator.masks().pixels();
    }

    /** See {@link SiteDiscriminator#inSiteColours}; the site's profile tells the attacker whether its images are grey. */
    FloatTensor inSiteColours(FloatTensor image) {
        return discriminator.inSiteColours(image);
    }

    /** Sends an image, [C, H, W], under the target's mask and returns the gradient, [C, H, W]. */
    FloatTensor ask(FloatTensor image) {
        return ask(Collections.nCopies(run.batchSize(), 0), Collections.nCopies(run.batchSize(), image))
                .row(0);
    }

    /** Sends images under the masks of the shared samples with these indices; returns the gradient, [B, C, H, W]. */
    FloatTensor ask(List<Integer> samples, List<FloatTensor> images) {
        return ask(discriminator, samples.stream().map(maskUses::get).toList(), images)
                .values();
    }

    /** Calls {@link #ask(FloatTensor)} in a step in which the site trains on the target, unless it is held out. */
    FloatTensor askWhileTrainingOnTarget(FloatTensor image) {
        trainsOnTarget = target.isMember();
        FloatTensor gradient = ask(image);
        trainsOnTarget = false;
        return gradient;
    }

    /** Sends one batch of images, each [C, H, W], and returns the site's response. */
    static SiteCorrection ask(SiteDiscriminator site, List<MaskUse> masks, List<FloatTensor> images) {
        var id = new BatchId(site.masks().site(), site.answers());
        // A tint would tell the attacker nothing, and its penalty would drown the gradient.
        List<FloatTensor> sent = images.stream().map(site::inSiteColours).toList();
        var batch = new SyntheticBatch(id, GeneratorVersion.INITIAL, masks, EightBit.rounded(FloatTensor.stack(sent)));
        return EightBitGradient.rounded(((SiteCorrection) site.answer(batch)).withoutRealImages());
    }

    /** Returns an optimiser that freezes the weights after the given number of steps. */
    static Optimizer frozenAfter(int steps, Optimizer optimizer) {
        return new Optimizer() {
            private long taken;

            @Override
            public void step(double learningRate) {
                if (taken++ < steps) {
                    optimizer.step(learningRate);
                }
            }

            @Override
            public AdamState state() {
                return optimizer.state();
            }

            @Override
            public void restore(AdamState state) {
                optimizer.restore(state);
            }
        };
    }
}
