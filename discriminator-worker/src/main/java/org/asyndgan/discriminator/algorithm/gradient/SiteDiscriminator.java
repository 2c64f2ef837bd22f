package org.asyndgan.discriminator.algorithm.gradient;

import java.util.List;
import java.util.Optional;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.image.Grey;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.device.DiscriminatorBatch;
import org.asyndgan.nn.loss.DiscriminatorLoss;
import org.asyndgan.nn.loss.HalfLoss;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.Optimizer;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteAnswer;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SiteRefusal;
import org.asyndgan.protocol.SiteReport;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.runtime.checkpoint.Snapshot;

/**
 * One site's discriminator D, which learns to distinguish the site's real images from synthetic ones and returns the
 * gradient that would make each synthetic pixel look more real.
 *
 * <p>A batch holds synthetic images ŷ, generated from segmentation masks x. For each batch, D
 *
 * <ol>
 *   <li>takes one optimiser step on L_D = ½ ℓ(D(x', y), real) + ½ ℓ(D(x, ŷ), fake), where (x', y) are real masks and
 *       images that the site samples secretly, independently of the batch;
 *   <li>returns ∂L_G/∂ŷ, where L_G = ℓ(D(x, ŷ), real) is low if the <em>updated</em> D classifies ŷ as real.
 * </ol>
 *
 * This is the order of the reference code (docs/how-it-works.md). ℓ is the run's {@link DiscriminatorLoss}, a mean over
 * images and positions.
 *
 * <p>A channel that the site lacks is blank in real and synthetic images alike, and its gradient is zero (Chang et al.,
 * Nature Communications 2023). A site with grey images may hide colour from D in a similar way; see {@link GreyProjection}.
 *
 * <p>The generator is not trusted. D warms up before its first answer ({@link WarmUp}), its learning rate depends on
 * its own answer count and has a floor, and that count is limited. See docs/privacy.md for what this prevents.
 *
 * <p>Deterministic: the same batches in the same order give bit-identical gradients. Not thread-safe.
 */
public final class SiteDiscriminator implements Responder {

    /** The minimum learning rate, regardless of the run file, so that D keeps changing while it is queried. */
    public static final double MIN_LEARNING_RATE = 1e-4;

    /** Extra answers allowed for batches still open at the end of a run, and for steps that the generator lost. */
    private static final int SPARE_ANSWERS = 64;

    private final RunSettings run;
    private final Network network;
    private final Optimizer optimizer;
    private final SharedMasks masks;
    private final RealSamples realSamples;
    private final WarmUp warmUp;
    private final DiscriminatorLoss loss;
    private final boolean isGreyInRgb;

    /** The real half of the next step, if its gradient has been precomputed. */
    private Optional<HalfLoss> ahead = Optional.empty();

    /** Both halves of the next step, if {@link #prepare} has computed their gradient. */
    private Optional<PendingStep> prepared = Optional.empty();

    private GeneratorVersion lastAnswered = GeneratorVersion.INITIAL;

    /** Optimiser steps, including those of the warm-up. */
    private long steps;

    private long answers;
    private Scores scores = new Scores(Double.NaN, Double.NaN, 0);

    /**
     * Creates a discriminator from its parts; see {@code LocalSite}.
     *
     * @param network the network with its initial weights; its input is a {@link DiscriminatorInput}
     */
    public SiteDiscriminator(
            RunSettings run,
            Network network,
            Optimizer optimizer,
            SharedMasks masks,
            RealSamples realSamples,
            WarmUp warmUp) {
        this.run = run;
        this.network = network;
        this.optimizer = optimizer;
        this.masks = masks;
        this.realSamples = realSamples;
        this.warmUp = warmUp;
        this.loss = new RunNetworks(run).discriminator().loss(run.loss(), masks.pixels());
        this.isGreyInRgb = GreyProjection.isNeeded(run, masks);
    }

    /**
     * Trains on a batch and returns its gradient, [B, C, H, W]. An invalid batch is refused and leaves D unchanged.
     *
     * @throws CodedException ADG-303 if the training has diverged, ADG-402 after {@link #maxAnswers} answers
     */
    @Override
    public SiteAnswer answer(SyntheticBatch batch) {
        Optional<String> fault = faultOf(batch);
        return fault.isPresent() ? new SiteRefusal(batch.id(), fault.get()) : step(batch);
    }

    private SiteCorrection step(SyntheticBatch batch) {
        if (answers >= maxAnswers(run)) {
            throw new CodedException(
                    ErrorCode.ANSWER_LIMIT,
                    "The site has answered " + answers + " batches, the maximum for " + gradientSteps(run)
                            + " steps with gradients, so it"
                            + " leaves the run. Ask the centre why it sends more batches than the run needs.");
        }
        if (steps == 0) {
            warmUp();
        }
        lastAnswered = batch.generatedBy();
        PendingStep pending =
                prepared.filter(step -> step.batch().equals(batch)).orElseGet(() -> accumulate(batch));
        HalfLoss onReal = pending.onReal();
        HalfLoss onFake = pending.onFake();
        descend();
        answers++;

        DiscriminatorBatch.GeneratorLoss adversarial = pending.fake().generatorLoss();
        FloatTensor gradient = masks.blanked(adversarial.gradient(), 0);
        if (isGreyInRgb) {
            gradient = GreyProjection.backward(batch.images(), gradient);
        }

        double ownLoss = 0.5 * (onReal.value() + onFake.value());
        requireFinite(ownLoss + adversarial.value(), gradient);
        scores = new Scores(onReal.realness(), onFake.realness(), answers);
        var report = new SiteReport(ownLoss, adversarial.value());
        return new SiteCorrection(batch.id(), batch.generatedBy(), gradient, report);
    }

    /** Returns the maximum number of answers in a run, which allows for as many dropped as folded gradients. */
    public static long maxAnswers(RunSettings run) {
        return 2 * gradientSteps(run) + SPARE_ANSWERS;
    }

    /** The draft's steps need no gradient. */
    private static long gradientSteps(RunSettings run) {
        return Math.max(0, run.steps() - run.draftSteps());
    }

    /** The scores at the latest gradient that this object has computed. They never leave the site in a message. */
    public Scores scores() {
        return scores;
    }

    private void warmUp() {
        for (int i = 0; i < warmUp.steps(); i++) {
            List<AugmentedSample> real = realSamples.at(steps);
            network.parameters().zeroGradients();
            batchOf(real).learn(/* isReal= */ true);
            List<AugmentedSample> distorted =
                    warmUp.distort(real.stream().map(AugmentedSample::applied).toList(), steps).stream()
                            .map(sample -> sample.withImage(masks.blanked(sample.image(), -1)))
                            .map(this::inSiteColours)
                            .map(AugmentedSample::unchanged)
                            .toList();
            batchOf(distorted).learn(/* isReal= */ false);
            descend();
        }
    }

    private void descend() {
        optimizer.step(Math.max(
                MIN_LEARNING_RATE,
                new RunNetworks(run).discriminatorRate().at(answers, run.expectedGradients(masks.images()))));
        ahead = Optional.empty();
        prepared = Optional.empty();
        steps++;
    }

    /**
     * Skips answers that cannot be replayed. D warms up again, so that its restored weights are not queried twice, and
     * continues after the steps of those answers, so that no secret choice of real samples repeats.
     */
    public void skipTo(long sentAnswers, long sentSteps) {
        answers = Math.max(answers, sentAnswers);
        steps = Math.max(warmUp.steps(), Math.max(steps, sentSteps));
        optimizer.restore(snapshot().adam(steps));
        warmUp();
    }

    /** Precomputes the real half of the next step while idle. */
    @Override
    public void learnAhead() {
        if (ahead.isEmpty() && steps > 0) {
            ahead = Optional.of(learnReal());
        }
    }

    /**
     * Precomputes the gradient of D's weights for a batch that it {@link #accepts}. Nothing that a snapshot holds changes,
     * so the batch leaves no trace unless it is answered next. Skipped before the warm-up.
     */
    @Override
    public void prepare(SyntheticBatch batch) {
        if (steps > 0) {
            prepared = Optional.of(accumulate(batch));
        }
    }

    private PendingStep accumulate(SyntheticBatch batch) {
        List<TrainingSample> samples =
                masks.samplesOf(batch).stream().map(this::inSiteColours).toList();
        DiscriminatorBatch fake = batchOf(AugmentedSample.synthetic(run, samples, steps));
        HalfLoss onReal = ahead.orElseGet(this::learnReal);
        ahead = Optional.empty();
        return new PendingStep(batch, fake, onReal, fake.learn(/* isReal= */ false));
    }

    private TrainingSample inSiteColours(TrainingSample synthetic) {
        return synthetic.withImage(inSiteColours(synthetic.image()));
    }

    /** Returns an image [C, H, W] as D sees it: grey if the site hides colour, and otherwise unchanged. */
    public FloatTensor inSiteColours(FloatTensor image) {
        return isGreyInRgb ? Grey.of(image) : image;
    }

    private HalfLoss learnReal() {
        prepared = Optional.empty();
        network.parameters().zeroGradients();
        return batchOf(realSamples.at(steps)).learn(/* isReal= */ true);
    }

    private DiscriminatorBatch batchOf(List<AugmentedSample> samples) {
        return HostBatch.unlessOnDevice(run, network, loss, samples);
    }

    /** Returns the batch itself. A gradient is no image, so an attacker must send its reconstructions to refine them. */
    @Override
    public SyntheticBatch revealedBy(SyntheticBatch batch) {
        return batch;
    }

    @Override
    public boolean accepts(SyntheticBatch batch) {
        return faultOf(batch).isEmpty();
    }

    /** Returns the reason to refuse a batch, if any. These rules keep an untrusted generator from steering D. */
    private Optional<String> faultOf(SyntheticBatch batch) {
        Optional<String> misfit = masks.faultOf(batch, run.geometry().batchShape());
        if (misfit.isPresent()) {
            return misfit;
        }
        GeneratorVersion version = batch.generatedBy();
        if (version.step() >= run.steps()) {
            return Optional.of("is from step " + version.step() + ", but the run ends at step " + run.steps());
        }
        if (version.epoch() == lastAnswered.epoch() && version.step() < lastAnswered.step()) {
            return Optional.of("goes back from step " + lastAnswered.step() + " to step " + version.step());
        }
        return Optional.empty();
    }

    private void requireFinite(double losses, FloatTensor gradient) {
        if (!Double.isFinite(losses) || !gradient.isFinite()) {
            throw new CodedException(
                    ErrorCode.TRAINING_DIVERGED,
                    "The discriminator's loss or gradient is not finite at its step " + steps
                            + network.parameters().originOfNonFinite() + ". Nothing was sent or saved, and a restart"
                            + " would repeat it. Start a new run with a lower discriminator.learningRate in the run file.");
        }
    }

    public SharedMasks masks() {
        return masks;
    }

    @Override
    public long answers() {
        return answers;
    }

    public long steps() {
        return steps;
    }

    public Snapshot<State> snapshot() {
        return Snapshot.of(new State(steps, answers, lastAnswered))
                .with(Snapshot.WEIGHTS, network.parameters()::values)
                .with(optimizer.state());
    }

    public void restore(Snapshot<State> snapshot) {
        State state = snapshot.state();
        steps = state.steps();
        lastAnswered = state.lastAnswered();
        answers = state.answers();
        network.parameters().assign(snapshot.tensor(Snapshot.WEIGHTS));
        optimizer.restore(snapshot.adam(steps));
    }

    /**
     * The state of D apart from its weights and its optimiser's moments.
     *
     * @param steps optimiser steps, including warm-ups and steps that were skipped
     * @param answers gradients computed so far
     * @param lastAnswered the generator version of the last batch that was answered with a gradient
     */
    public record State(long steps, long answers, GeneratorVersion lastAnswered) {}

    /**
     * How real D found the images of one step: the mean of sigmoid(logit) over their patches, in [0, 1].
     *
     * @param answers the number of gradients that the site has computed, including this one
     */
    public record Scores(double real, double fake, long answers) {}

    /** A step whose gradient is in the network, but has not been applied. */
    private record PendingStep(SyntheticBatch batch, DiscriminatorBatch fake, HalfLoss onReal, HalfLoss onFake) {}
}
