package org.asyndgan.discriminator.algorithm.denoiser;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.gradient.Responder;
import org.asyndgan.protocol.DraftLength;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteAnswer;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SiteRefusal;
import org.asyndgan.protocol.SiteReport;
import org.asyndgan.protocol.SyntheticBatch;

/**
 * Answers draft batches from a site's frozen denoiser, or refuses them if the site has none.
 *
 * <p>For a noisy image x, the answer is the mean D(x) of what both halves denoise it to, clipped to [−1, 1]. D(x) − x is the gradient of the
 * site's log density, scaled by the noise's covariance (Tweedie's formula). The answer is NaN in channels that the site
 * lacks, in pixels that it has not labelled, and in its {@link RareClasses}.
 *
 * <p>An answer depends only on its batch, so the centre cannot steer the weights. Not thread-safe.
 */
public final class SiteDenoiser implements Responder, AutoCloseable {

    /** Extra answers allowed for batches still open at the end of the stage, and for steps that the generator lost. */
    private static final int SPARE_ANSWERS = 64;

    private Optional<Loaded> loaded = Optional.empty();

    /** The latest batch and its answer, which the copy check needs first. */
    private Optional<Denoised> latest = Optional.empty();

    private long answers;

    /** Starts to answer from the result of a finished training, if that has passed its check and was saved. */
    public void load(DenoiserTraining training) {
        close();
        DenoiserPlan plan = training.plan();
        loaded = training.passed()
                .map(trained -> new Loaded(plan.run(), plan.open(trained), trained.fingerprint(), trained.keptStep()));
    }

    /** Whether the site answers draft batches. */
    public boolean isLoaded() {
        return loaded.isPresent();
    }

    /** What the centre learns about the length of the training; 0 without a denoiser. */
    public int keptSteps() {
        return loaded.map(own -> DraftLength.reported(own.run(), own.keptStep()))
                .orElse(0);
    }

    /** Identifies the weights; 0 if there are none. */
    public long fingerprint() {
        return loaded.map(Loaded::fingerprint).orElse(0L);
    }

    /** Returns the maximum number of answers in a run, which allows for as many dropped as used answers. */
    public static long maxAnswers(RunSettings run) {
        return 2 * run.draftSteps() + SPARE_ANSWERS;
    }

    @Override
    public boolean accepts(SyntheticBatch batch) {
        return faultOf(batch).isEmpty();
    }

    private Optional<String> faultOf(SyntheticBatch batch) {
        if (loaded.isEmpty()) {
            return Optional.of("is a draft batch, but the site has no denoiser");
        }
        RunSettings run = loaded.get().run();
        long step = batch.generatedBy().step();
        if (step >= run.draftSteps()) {
            return Optional.of("is a draft batch of step " + step + ", but the draft ends at step " + run.draftSteps());
        }
        return loaded.get()
                .denoiser()
                .slices()
                .masks()
                .faultOf(batch, run.geometry().draftBatchShape());
    }

    /** Returns the batch with the denoised images, because an attacker need not send back what it has reconstructed. */
    @Override
    public SyntheticBatch revealedBy(SyntheticBatch batch) {
        return batch.withImages(denoise(batch).images());
    }

    @Override
    public SiteAnswer answer(SyntheticBatch batch) {
        Optional<String> fault = faultOf(batch);
        if (fault.isPresent()) {
            return new SiteRefusal(batch.id(), fault.get());
        }
        RunSettings run = loaded.orElseThrow().run();
        if (answers >= maxAnswers(run)) {
            throw new CodedException(
                    ErrorCode.ANSWER_LIMIT,
                    "The site has answered " + answers + " draft batches, the maximum for a draft of "
                            + run.draftSteps() + " steps, so it leaves the run. Ask the centre why it sends more"
                            + " batches than the run needs.");
        }
        Denoised denoised = denoise(batch);
        FloatTensor known = loaded.orElseThrow().denoiser().whereKnown(denoised.images(), denoised.noisy(), Float.NaN);
        answers++;
        var report = new SiteReport(OptionalDouble.empty(), 0);
        return new SiteCorrection(batch.id(), batch.generatedBy(), known, report);
    }

    private Denoised denoise(SyntheticBatch batch) {
        if (latest.isEmpty() || !latest.get().batch().equals(batch)) {
            SliceDenoiser denoiser = loaded.orElseThrow().denoiser();
            List<DraftSlice> noisy = denoiser.slices().of(batch);
            float[] sigmas = new float[batch.size()];
            for (int row = 0; row < sigmas.length; row++) {
                sigmas[row] = batch.noise().get(row).sigma();
            }
            latest = Optional.of(
                    new Denoised(batch, noisy, denoiser.denoise(noisy, sigmas).clipped()));
        }
        return latest.get();
    }

    @Override
    public long answers() {
        return answers;
    }

    /** Continues after this many answers, unless more have been given. The count is the denoiser's only state. */
    public void skipTo(long sentAnswers) {
        answers = Math.max(answers, sentAnswers);
    }

    /** Closes the network. Draft batches are refused afterwards. */
    @Override
    public void close() {
        loaded.ifPresent(open -> open.denoiser().close());
        loaded = Optional.empty();
        latest = Optional.empty();
    }

    private record Loaded(RunSettings run, SliceDenoiser denoiser, long fingerprint, long keptStep) {}

    private record Denoised(SyntheticBatch batch, List<DraftSlice> noisy, FloatTensor images) {}
}
