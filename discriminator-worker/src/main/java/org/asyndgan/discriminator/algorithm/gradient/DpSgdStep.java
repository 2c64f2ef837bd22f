package org.asyndgan.discriminator.algorithm.gradient;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.privacy.GaussianNoise;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.nn.kernel.ParallelFor;
import org.asyndgan.nn.loss.DiscriminatorLoss;
import org.asyndgan.nn.loss.HalfLoss;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.PrivacyStatement;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.runtime.checkpoint.SnapshotException;

/**
 * The gradient of D's loss on real images under differential privacy (DP-SGD, Abadi et al. 2016, algorithm 1):
 *
 * <pre>g = 1/B · (Σᵢ clip(∇ℓ(D(xᵢ, yᵢ), real), C) + N(0, σ²C²))</pre>
 *
 * over the units i of a Poisson sample with rate q. C is 1. B is a constant, not the actual sample size. A non-finite
 * gradient counts as 0. Sums use double precision, and the noisy sum is rounded to a grid of about σC/1024 so that its
 * low-order bits leak nothing (Mironov 2012).
 *
 * <p>Each step is padded to a fixed number of rows, so that its duration does not reveal the sample size.
 */
final class DpSgdStep {

    /** Slightly below 1, so that rounding errors never let a clipped norm exceed C. */
    private static final double CLIP = 1 - 1e-4;

    private static final int GRID = 1024;
    private static final int CHUNK = 1 << 14;

    /** Approximate cost of one Gaussian sample, measured in iterations of a simple loop. */
    private static final long WORK_OF_NOISE = 100;

    private final RunSettings run;
    private final Network network;
    private final DiscriminatorLoss loss;
    private final SharedMasks masks;
    private final List<List<String>> idsOfCases;
    private final PrivacyAccount account;
    private final DpSgdSettings training;
    private final String engine = Engine.fingerprint();
    private InputHashChain history;
    private long steps;
    private long skippedAnswers;

    /** The network must still have its initial weights. */
    DpSgdStep(RunSettings run, Network network, DiscriminatorLoss loss, SharedMasks masks, PrivacyAccount account) {
        this.run = run;
        this.network = network;
        this.loss = loss;
        this.masks = masks;
        this.idsOfCases = masks.idsOfCases();
        this.account = account;
        this.training = account.training();
        // Steps that differ in any input must get different noise, or it would cancel out in their difference.
        this.history = InputHashChain.beginning(
                run.toJson(),
                masks.fingerprint(),
                training.identity(),
                training.units().toString(),
                Long.toHexString(network.parameters().checksum()));
    }

    /**
     * Charges the step that answers a batch; returns false if the budget does not allow it.
     *
     * @param wasAnswered true if the step must have been charged before a restart
     */
    boolean pay(SyntheticBatch batch, boolean wasAnswered) {
        InputHashChain next = historyAfter(batch);
        if (wasAnswered) {
            account.requirePaid(next, steps + 1);
        }
        return account.charge(next);
    }

    /**
     * Sets the network's gradient to ½ g.
     *
     * @return the mean loss of the sampled units, or 0 if there are none or it is not finite; must not leave the site
     * @throws IllegalStateException if the budget does not allow the step
     */
    HalfLoss learn(SyntheticBatch batch) {
        InputHashChain next = historyAfter(batch);
        if (!account.charge(next)) {
            throw new IllegalStateException("The privacy budget does not allow an answer to batch " + batch.id());
        }
        history = next;
        steps++;
        List<AugmentedSample> samples = poissonSample(account.keyedRandom().at("units of a step", history.bytes()));
        double[] sum = new double[network.parameters().count()];
        HalfLoss result = addClipped(samples, masks.samplesOf(batch).get(0), sum);
        network.parameters().assignGradients(noisyHalf(sum));
        return result;
    }

    /** Hashes the batch as D sees it, so a channel that the site lacks does not even change the noise. */
    private InputHashChain historyAfter(SyntheticBatch batch) {
        FloatTensor images = masks.blanked(batch.images(), -1);
        // Another engine or learning rate leads to other weights, which must not meet the same noise.
        return InputHashChain.beginning(history.hash(), engine, Long.toString(skippedAnswers))
                .then(new SyntheticBatch(batch.id(), batch.generatedBy(), batch.masks(), images));
    }

    /**
     * Poisson-samples the units and returns one sample from each. Every unit consumes exactly one random number, which
     * also determines its view, orientation, patch and augmentation, so removing a unit changes the sum by at most C.
     */
    List<AugmentedSample> poissonSample(RandomGenerator keyedRandom) {
        List<AugmentedSample> samples = new ArrayList<>();
        for (List<Integer> unit : training.units()) {
            SplittableRandom own = new SplittableRandom(keyedRandom.nextLong());
            if (own.nextDouble() < training.rate()) {
                List<String> views = idsOfCases.get(unit.get(own.nextInt(unit.size())));
                samples.add(RealSamples.augmented(run, masks, views.get(own.nextInt(views.size())), own));
            }
        }
        return samples;
    }

    /** Adds the clipped gradients to {@code sum}. The batch is padded with a synthetic sample that has no effect. */
    HalfLoss addClipped(List<AugmentedSample> samples, TrainingSample padding, double[] sum) {
        int rowsPerPass = run.batchSize();
        int rows = Math.max(training.rows(), samples.size());
        double value = 0;
        double realness = 0;
        for (int first = 0; first < rows; first += rowsPerPass) {
            List<AugmentedSample> pass = new ArrayList<>();
            for (int row = first; row < first + rowsPerPass; row++) {
                pass.add(row < samples.size() ? samples.get(row) : AugmentedSample.unchanged(padding));
            }
            int counting = Math.min(rowsPerPass, samples.size() - first);
            List<HalfLoss> losses = HostBatch.unlessOnDevice(run, network, loss, pass)
                    .perSampleGradients((row, gradient) -> add(gradient, sum, row < counting));
            for (int row = 0; row < counting; row++) {
                value += losses.get(row).value() / samples.size();
                realness += losses.get(row).realness() / samples.size();
            }
        }
        return Double.isFinite(value) ? new HalfLoss(value, realness) : new HalfLoss(0, 0);
    }

    /** Adds a clipped gradient. Padding rows do the same work with a factor of 0. */
    private static void add(float[] gradient, double[] sum, boolean counts) {
        double norm = norm(gradient);
        if (!Double.isFinite(norm)) {
            return;
        }
        double factor = counts ? Math.min(1, CLIP / norm) : 0;
        ParallelFor.share(sum.length, 2L * sum.length, (from, to) -> {
            for (int i = from; i < to; i++) {
                sum[i] += factor * gradient[i];
            }
        });
    }

    /** Computes the norm in fixed chunks, so the result does not depend on the number of threads. */
    private static double norm(float[] gradient) {
        double[] squares = new double[(gradient.length + CHUNK - 1) / CHUNK];
        ParallelFor.share(squares.length, gradient.length, (from, to) -> {
            for (int part = from; part < to; part++) {
                int end = Math.min(gradient.length, (part + 1) * CHUNK);
                double even = 0;
                double odd = 0;
                for (int i = part * CHUNK; i < end - 1; i += 2) {
                    even += (double) gradient[i] * gradient[i];
                    odd += (double) gradient[i + 1] * gradient[i + 1];
                }
                int last = end - 1;
                squares[part] =
                        even + odd + ((end - part * CHUNK) % 2 == 0 ? 0 : (double) gradient[last] * gradient[last]);
            }
        });
        return Math.sqrt(Arrays.stream(squares).sum());
    }

    /** Returns ½ · (sum + noise) / B. Each chunk has its own random stream, so threads do not affect the result. */
    float[] noisyHalf(double[] sum) {
        float[] half = new float[sum.length];
        double deviation = training.noise();
        double grid = Math.scalb(1.0, Math.getExponent(deviation / GRID));
        int parts = (sum.length + CHUNK - 1) / CHUNK;
        ParallelFor.share(parts, WORK_OF_NOISE * sum.length, (first, end) -> {
            double[] noise = new double[CHUNK];
            for (int part = first; part < end; part++) {
                int from = part * CHUNK;
                int length = Math.min(CHUNK, sum.length - from);
                GaussianNoise.fill(
                        account.keyedRandom().at("noise of a step " + part, history.bytes()), noise, 0, length);
                for (int i = 0; i < length; i++) {
                    double rounded = Math.rint((sum[from + i] + deviation * noise[i]) / grid) * grid;
                    half[from + i] = (float) (0.5 * rounded / training.expected());
                }
            }
        });
        return half;
    }

    /** Sets the site's count of answers, which determines the learning rate, after a restore or a skipped replay. */
    void continueAfter(long answers) {
        skippedAnswers = answers - steps;
    }

    PrivacyStatement statement() {
        return training.statement(account.spent());
    }

    InputHashChain history() {
        return history;
    }

    /**
     * Resumes from a snapshot.
     *
     * @throws SnapshotException ADG-423 if D was trained without differential privacy
     */
    void restore(InputHashChain saved, long savedSteps) {
        if (saved.equals(InputHashChain.NONE)) {
            throw new SnapshotException(
                    ErrorCode.TRAINED_WITHOUT_PRIVACY,
                    "The discriminator of this run was trained on real images without differential privacy, so its"
                            + " gradients cannot be made private. Remove privacy-epsilon, or join a new run.",
                    null);
        }
        if (savedSteps > 0) {
            account.requirePaid(saved, savedSteps);
        }
        history = saved;
        steps = savedSteps;
    }
}
