package org.asyndgan.discriminator.attack;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.discriminator.algorithm.denoiser.DraftSlice;
import org.asyndgan.discriminator.algorithm.denoiser.SiteDenoiser;
import org.asyndgan.discriminator.algorithm.denoiser.SliceDenoiser;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.EightBitGradient;
import org.asyndgan.protocol.NoiseLevel;
import org.asyndgan.protocol.RunSettings;

/**
 * An attacker's view of a {@link SiteDenoiser} in one run: the protocol's noise levels, 8 bits in both directions, and
 * the answer limit.
 *
 * <p>It favours the attacker in two ways. It has no copy check. It also accepts the masks of unseen patients, so that
 * the same attack gives the null baseline. Not thread-safe.
 */
final class QueriedDenoiser {

    private final RunSettings run;
    private final SliceDenoiser denoiser;
    private long answers;

    QueriedDenoiser(RunSettings run, SliceDenoiser denoiser) {
        this.run = run;
        this.denoiser = denoiser;
    }

    /** Returns how many slices an attack can cover in one run, if it asks this often about each. */
    static int affordableSlices(RunSettings run, int queries) {
        return (int) Math.min(
                Integer.MAX_VALUE,
                SiteDenoiser.maxAnswers(run) / queries * run.geometry().draftBatchShape()[0]);
    }

    /**
     * Sends images under the masks of these slices, without looking at the slices' own images.
     *
     * @param images [B, C, N, N], at their true scale
     * @return the denoised images [B, C, N, N]; -1 where the site gives no answer
     * @throws IllegalStateException if the site would have left the run
     */
    FloatTensor ask(List<DraftSlice> slices, FloatTensor images, NoiseLevel level) {
        FloatTensor sent = EightBit.rounded(images.times(1.0 / level.range())).times(level.range());
        List<DraftSlice> noisy =
                new LazyList<>(slices.size(), row -> slices.get(row).withImage(sent.row(row)));
        List<FloatTensor> received = new ArrayList<>();
        for (List<DraftSlice> batch : LazyList.partition(noisy, run.geometry().draftBatchShape()[0])) {
            received.add(answer(List.copyOf(batch), level));
        }
        return FloatTensor.concatRows(received);
    }

    private FloatTensor answer(List<DraftSlice> batch, NoiseLevel level) {
        if (answers >= SiteDenoiser.maxAnswers(run)) {
            throw new IllegalStateException("The attack needs more than the site's " + answers + " answers");
        }
        float[] sigmas = new float[batch.size()];
        Arrays.fill(sigmas, level.sigma());
        FloatTensor known = denoiser.whereKnown(denoiser.denoise(batch, sigmas).clipped(), batch, Float.NaN);
        FloatTensor received = EightBitGradient.of(
                        known, new BatchId(denoiser.slices().masks().site(), answers++))
                .toTensor(known.shape());
        return denoiser.whereKnown(received, batch, -1);
    }

    /** Returns the mean squared difference of each answer from its slice's real image, where the site answers. */
    double[] errors(List<DraftSlice> slices, FloatTensor answered) {
        FloatTensor real = DraftSlice.images(slices);
        FloatTensor difference = denoiser.whereKnown(answered.plus(-1, real), slices, 0);
        double[] errors = new double[slices.size()];
        Arrays.setAll(errors, row -> Math.pow(difference.row(row).norm(), 2) * slices.size() / real.size());
        return errors;
    }
}
