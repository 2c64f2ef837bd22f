package org.asyndgan.core.site;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.core.checkpoint.Snapshot;
import org.asyndgan.core.protocol.GeneratorVersion;
import org.asyndgan.core.protocol.NotFiniteException;
import org.asyndgan.core.protocol.PrivacyStatement;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.protocol.SiteAnswer;
import org.asyndgan.core.protocol.SiteGradient;
import org.asyndgan.core.protocol.SiteRefusal;
import org.asyndgan.core.protocol.SiteReport;
import org.asyndgan.core.protocol.SyntheticBatch;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.nn.architecture.DiscriminatorLoss;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.Optimizer;

/**
 * One site's discriminator D: a network that learns to tell the site's real images from the generator's synthetic ones, and
 * then says how each synthetic pixel should change to look more real. That gradient is all the generator learns from.
 *
 * <p>A batch holds synthetic images ŷ, drawn from masks x (maps of what each pixel shows). For each batch D
 *
 * <ol>
 *   <li>takes one optimiser step on L_D = ½ ℓ(D(x', y), real) + ½ ℓ(D(x, ŷ), fake), where (x', y) are real masks and images
 *       that the site draws in secret, whatever the batch holds;
 *   <li>answers ∂L_G/∂ŷ, where L_G = ℓ(D(x, ŷ), real) is low if the <em>updated</em> D takes ŷ for real.
 * </ol>
 *
 * This is the order of the reference code (docs/paper-map.md). ℓ is the run's {@link DiscriminatorLoss}, a mean over images and
 * positions. Under differential privacy the real half of L_D is clipped and noisy ({@link DpSgdStep}); nothing else reads a
 * real image.
 *
 * <p>The generator is not trusted. D warms up before its first answer ({@link WarmUp}), its learning rate follows its own count of
 * answers and has a floor, and that count has a limit. docs/privacy.md says what this does and does not prevent.
 *
 * <p>Deterministic: the same batches in the same order give the same gradients, bit by bit. Not thread-safe.
 */
public final class SiteDiscriminator {

    /** The floor of the learning rate, whatever the run file says: D keeps changing while it is queried. */
    public static final double MIN_LEARNING_RATE = 1e-4;

    /** Allows for batches that are open at the end of a run, and for steps that a generator has lost. */
    private static final int SPARE_ANSWERS = 64;

    private final RunSettings run;
    private final Network network;
    private final Optimizer optimizer;
    private final SharedMasks masks;
    private final RealSamples realSamples;
    private final WarmUp warmUp;
    private final DiscriminatorLoss loss;
    private final Optional<DpSgdStep> privacy;

    /** The real half of the next step, if the network holds its gradient already. */
    private Optional<HalfLoss> ahead = Optional.empty();

    private GeneratorVersion lastAnswered = GeneratorVersion.INITIAL;

    /** Optimiser steps, including those of the warm-up. */
    private long steps;

    private long answers;

    /**
     * {@link LocalSite} makes all the parts.
     *
     * @param network with its initial weights; takes a {@link DiscriminatorInput}
     * @param account pays for each step under differential privacy; {@code realPairs} and {@code warmUp} are then not used
     */
    public SiteDiscriminator(
            RunSettings run,
            Network network,
            Optimizer optimizer,
            SharedMasks masks,
            RealSamples realSamples,
            WarmUp warmUp,
            Optional<PrivacyAccount> account) {
        this.run = run;
        this.network = network;
        this.optimizer = optimizer;
        this.masks = masks;
        this.realSamples = realSamples;
        this.warmUp = account.isPresent() ? WarmUp.NONE : warmUp;
        this.loss = run.discriminator().kind().loss(run.loss(), masks.pixels());
        this.privacy = account.map(own -> new DpSgdStep(run, network, loss, masks, own));
    }

    /**
     * Learns from a batch and gives its gradient, [B, C, H, W]; or refuses a batch that breaks the run's rules, and stays as it is.
     *
     * @throws NotFiniteException ADG-401 if the training has diverged
     * @throws AnswerLimitException ADG-402 if the site has given {@link #maxAnswers} answers
     * @throws IllegalStateException if the privacy budget is spent
     */
    public SiteAnswer answer(SyntheticBatch batch) {
        Optional<String> fault = faultOf(batch);
        return fault.isPresent() ? new SiteRefusal(batch.id(), fault.get()) : step(batch);
    }

    private SiteGradient step(SyntheticBatch batch) {
        if (answers >= maxAnswers(run)) {
            throw new AnswerLimitException(answers, run.steps());
        }
        if (steps == 0) {
            warmUp();
        }
        lastAnswered = batch.generatedBy();
        DiscriminatorInput fake = DiscriminatorInput.synthetic(run, masks.samplesOf(batch), steps);

        HalfLoss onReal = privacy.isPresent() ? privacy.get().learn(batch) : ahead.orElseGet(this::learnReal);
        HalfLoss onFake = learn(fake, /* isReal= */ false);
        descend();
        answers++;

        DiscriminatorLoss.Result adversarial = loss.ofGenerator(network.forward(fake.tensor()), fake.masks());
        FloatTensor gradient = fake.toImages(network.inputGradient(adversarial.gradient()));

        double ownLoss = 0.5 * (onReal.value() + onFake.value());
        requireFinite(ownLoss + adversarial.value(), gradient);
        var report = new SiteReport(
                ownLoss, adversarial.value(), onReal.realness(), onFake.realness(), answers, /* computeMillis= */ 0);
        return new SiteGradient(batch.id(), batch.generatedBy(), gradient, report);
    }

    /** Returns the maximum number of answers in a run. An async step folds at most two gradients per site. */
    public static long maxAnswers(RunSettings run) {
        return 2 * run.steps() + SPARE_ANSWERS;
    }

    private void warmUp() {
        for (int i = 0; i < warmUp.steps(); i++) {
            List<TrainingSample> real = realSamples.at(steps);
            network.parameters().zeroGradients();
            learn(DiscriminatorInput.real(run, real), /* isReal= */ true);
            learn(DiscriminatorInput.real(run, warmUp.distort(real, steps)), /* isReal= */ false);
            descend();
        }
    }

    private void descend() {
        optimizer.step(Math.max(MIN_LEARNING_RATE, run.discriminatorRate().at(answers, run.steps())));
        ahead = Optional.empty();
        steps++;
    }

    /** Continues after answers that cannot be replayed. D warms up again, so that its restored weights are not queried twice. */
    void skipTo(long sentAnswers) {
        answers = sentAnswers;
        warmUp();
    }

    /** Computes the real half of the next step while its batch is on the way. A private half must be paid for, so it waits. */
    void learnAhead() {
        if (privacy.isEmpty() && ahead.isEmpty() && steps > 0) {
            ahead = Optional.of(learnReal());
        }
    }

    private HalfLoss learnReal() {
        network.parameters().zeroGradients();
        return learn(DiscriminatorInput.real(run, realSamples.at(steps)), /* isReal= */ true);
    }

    /** Adds ½ ∂ℓ/∂θ to the gradient of D's weights θ. */
    private HalfLoss learn(DiscriminatorInput input, boolean isReal) {
        FloatTensor logits = network.forward(input.tensor());
        DiscriminatorLoss.Result result = loss.ofDiscriminator(logits, input.masks(), isReal);
        network.accumulateGradients(result.gradient().times(0.5));
        return new HalfLoss(result.value(), loss.realness(logits));
    }

    /** Whether {@link #answer} would give a gradient instead of a refusal. */
    boolean accepts(SyntheticBatch batch) {
        return faultOf(batch).isEmpty();
    }

    /** Completes "the batch …". The generator is not trusted: these rules keep it from steering D's steps. */
    private Optional<String> faultOf(SyntheticBatch batch) {
        int size = run.image().size();
        int[] shape = {run.batchSize(), run.image().channels(), size, size};
        GeneratorVersion version = batch.generatedBy();
        if (!Arrays.equals(batch.images().shape(), shape)) {
            return Optional.of("has images " + batch.images() + ", but the run's are " + Arrays.toString(shape));
        }
        if (!batch.images().isFinite()) {
            return Optional.of("has images that are not finite");
        }
        if (!batch.masks().stream().allMatch(use -> masks.contains(use.mask()))) {
            return Optional.of("names a mask that this site has not shared");
        }
        if (version.step() >= run.steps()) {
            return Optional.of("is of step " + version.step() + ", but the run ends at step " + run.steps());
        }
        if (version.epoch() == lastAnswered.epoch() && version.step() < lastAnswered.step()) {
            return Optional.of("goes back from step " + lastAnswered.step() + " to step " + version.step());
        }
        return Optional.empty();
    }

    private void requireFinite(double losses, FloatTensor gradient) {
        if (!Double.isFinite(losses) || !gradient.isFinite()) {
            throw new NotFiniteException(
                    ErrorCode.DISCRIMINATOR_DIVERGED,
                    "The discriminator's loss or gradient is not finite at its step " + steps
                            + network.parameters().originOfNonFinite() + ". Nothing was sent or saved, and a restart"
                            + " would repeat it. Begin a new run with a lower --discriminator-learning-rate.");
        }
    }

    /**
     * Charges the answer to a batch to the privacy budget, if there is one.
     *
     * @param wasAnswered true if it was answered before a restart: then it must have been charged already
     * @return false if the budget does not allow the answer
     */
    boolean pay(SyntheticBatch batch, boolean wasAnswered) {
        return privacy.isEmpty() || faultOf(batch).isPresent() || privacy.get().pay(batch, wasAnswered);
    }

    /** The site's differential privacy and how much of it is spent; empty if it has none. */
    public Optional<PrivacyStatement> privacy() {
        return privacy.map(DpSgdStep::statement);
    }

    public SharedMasks masks() {
        return masks;
    }

    /** Returns the number of gradients computed so far. */
    public long answers() {
        return answers;
    }

    /** Checksum of D's weights. */
    public long checksum() {
        return network.parameters().checksum();
    }

    Snapshot<SiteState> snapshot(long position) {
        InputHashChain history = privacy.map(DpSgdStep::history).orElse(InputHashChain.NONE);
        return Snapshot.of(new SiteState(position, steps, answers, lastAnswered, history))
                .with(Snapshot.WEIGHTS, network.parameters()::values)
                .with(optimizer.state());
    }

    void restore(Snapshot<SiteState> snapshot) {
        SiteState state = snapshot.state();
        privacy.ifPresent(half -> half.restore(state.history(), state.steps()));
        steps = state.steps();
        lastAnswered = state.lastAnswered();
        answers = state.answers();
        network.parameters().assign(snapshot.tensor(Snapshot.WEIGHTS));
        optimizer.restore(snapshot.adam(steps));
    }
}
