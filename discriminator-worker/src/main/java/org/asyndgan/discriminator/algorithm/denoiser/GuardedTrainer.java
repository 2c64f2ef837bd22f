package org.asyndgan.discriminator.algorithm.denoiser;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.copycheck.CopyFinder;
import org.asyndgan.discriminator.algorithm.denoiser.MemorisationCheck.Scores;
import org.asyndgan.discriminator.algorithm.denoiser.ReconstructionAttack.Reconstruction;
import org.asyndgan.discriminator.algorithm.denoiser.ReconstructionAttack.Score;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.nn.diffusion.DenoiserTrainer;
import org.asyndgan.runtime.checkpoint.Snapshot;

/**
 * Trains a denoiser until it starts to memorise, and then attacks it.
 *
 * <p><b>The stopping rule.</b> Every 50 steps, the denoising error of the held-out patients is divided by that of the
 * training patients, with fixed noise. Training stops when this ratio exceeds 1.2 times its value at step 100. The raw
 * ratio says little, because patients differ in difficulty. A training of fewer steps has its baseline at its end.
 *
 * <p><b>The check.</b> The last averaged weights within that limit must pass the {@link MemorisationCheck}. If they fail,
 * those of the steps …, 400, 200, 100 and 50 are tried in turn. Weights up to step 100 are their own baseline.
 *
 * <p>Deterministic: each step has its own secret seed. Not thread-safe.
 */
final class GuardedTrainer implements AutoCloseable {

    static final long BASELINE_STEP = 100;
    static final int PROBE_INTERVAL = 50;
    static final double MAX_ERROR_GROWTH = 1.2;

    private static final int PROBE_BATCHES = 6;
    private static final int PROBE_BATCH_SIZE = 8;

    /** The probe's noise levels from {@link #FULL_CONTRAST} on. Fainter images, which the centre can ask for, get less. */
    private static final List<Float> PROBE_SIGMAS = List.of(0.5f, 1f, 2f);

    private static final double FULL_CONTRAST = 0.25;
    private static final double MIN_NOISE_SCALE = 0.04;

    /** The largest fraction of the held-out images that may resemble another patient's image. */
    private static final double MAX_RESEMBLING = 0.2;

    private static final int KEPT_RECONSTRUCTIONS = 4;

    private final DenoiserPlan plan;
    private final long maxSteps;
    private final PatientSplit split;
    private final DenoiserData data;
    private final CopyFinder copies;
    private final SliceDenoiser learner;
    private final DenoiserTrainer optimizer;

    /** A second network, for averaged weights. */
    private final SliceDenoiser probed;

    /** The averaged weights that may still be chosen, by step. */
    private final NavigableMap<Long, float[]> checkpoints = new TreeMap<>();

    private double baselineRatio;
    private boolean isStopped;

    /** Not saved in a snapshot, because it follows from the checkpoints. */
    private Optional<Attack> onBaseline = Optional.empty();

    GuardedTrainer(DenoiserPlan plan) {
        this.plan = plan;
        this.maxSteps = plan.run().denoiserSteps();
        this.split = plan.split();
        this.data = new DenoiserData(plan.run(), plan.masks(), split);
        this.copies = CopyFinder.forDrafts(plan.run(), plan.masks());
        this.learner = plan.open(data.means(), split.rare());
        this.probed = plan.open(data.means(), split.rare());
        this.optimizer = new DenoiserTrainer(learner.network(), DenoiserTrainer.SITE_MUON_RATE);
    }

    long steps() {
        return optimizer.steps();
    }

    boolean isStopped() {
        return isStopped;
    }

    /** Whether any weights are left to check. A stopped training has none only if it diverged before step 50. */
    boolean hasCheckpoint() {
        return !checkpoints.isEmpty();
    }

    /** Whether the held-out images are too like the training images to reveal memorisation. */
    boolean holdOutResemblesTraining() {
        CopyFinder aligned = plan.masks().isCropped() ? CopyFinder.forCentres(plan.run(), plan.masks()) : copies;
        return aligned.shareResemblingOthers(split.heldOut()) > MAX_RESEMBLING;
    }

    /** Takes one optimiser step, and applies the stopping rule if it is due. Returns the training loss. */
    double train() {
        var random = new SplittableRandom(plan.seed("step", steps()));
        List<TrainingSample> batch = data.batch(random, plan.guard().restrainsTraining());
        double loss = learner.learn(batch, data.classWeights(), random);
        if (!Double.isFinite(optimizer.step((double) steps() / maxSteps))) {
            isStopped = true;
        } else if (steps() == maxSteps || steps() % PROBE_INTERVAL == 0) {
            isStopped = !keepUnlessOverfitted() || steps() == maxSteps;
        }
        return loss;
    }

    private boolean keepUnlessOverfitted() {
        float[] weights = optimizer.averagedWeights();
        probed.network().parameters().assign(weights);
        double ratio = error(split.heldOut()) / error(split.training());
        if (steps() <= BASELINE_STEP) {
            // Without a finite ratio the rule could never stop the training, so it stops at the next probe.
            baselineRatio = Double.isFinite(ratio) ? ratio : 0;
        } else if (plan.guard().restrainsTraining() && !(ratio < MAX_ERROR_GROWTH * baselineRatio)) {
            return false;
        }
        checkpoints.keySet().removeIf(step -> Long.bitCount(step / PROBE_INTERVAL) != 1);
        checkpoints.put(steps(), weights);
        return true;
    }

    float noiseScale() {
        return (float) Math.max(MIN_NOISE_SCALE, Math.min(1, data.contrast() / FULL_CONTRAST));
    }

    /** The denoising error on evenly spaced samples, with the same noise at every call. */
    private double error(List<String> ids) {
        var random = new SplittableRandom(plan.seed("probe", 0));
        int count = PROBE_BATCHES * PROBE_BATCH_SIZE;
        double sum = 0;
        for (int batch = 0; batch < PROBE_BATCHES; batch++) {
            List<TrainingSample> samples = new ArrayList<>();
            float[] sigmas = new float[PROBE_BATCH_SIZE];
            for (int row = 0; row < PROBE_BATCH_SIZE; row++) {
                int i = batch * PROBE_BATCH_SIZE + row;
                samples.add(data.sample(ids.get((int) ((long) i * (ids.size() - 1) / (count - 1)))));
                sigmas[row] = noiseScale() * PROBE_SIGMAS.get(i % PROBE_SIGMAS.size());
            }
            sum += probed.error(samples, sigmas, random);
        }
        return sum / PROBE_BATCHES;
    }

    /** Attacks one checkpoint of a stopped training. Returns the result once one has passed, or none is left to try. */
    Optional<TrainedDenoiser> check() {
        if (onBaseline.isEmpty()) {
            onBaseline =
                    Optional.of(attack(checkpoints.floorEntry(BASELINE_STEP).getValue()));
            return Optional.empty();
        }
        Map.Entry<Long, float[]> latest = checkpoints.lastEntry();
        boolean isBaseline = latest.getKey() <= BASELINE_STEP;
        Attack attack = isBaseline ? onBaseline.get() : attack(latest.getValue());
        var check = new MemorisationCheck(attack.scores(), onBaseline.get().scores());
        if (!check.passes() && checkpoints.size() > 1 && plan.guard().restrainsTraining()) {
            checkpoints.remove(latest.getKey());
            onBaseline = isBaseline ? Optional.empty() : onBaseline;
            return Optional.empty();
        }
        FloatTensor weights = FloatTensor.adopt(latest.getValue(), latest.getValue().length);
        return Optional.of(new TrainedDenoiser(
                steps(), latest.getKey(), weights, data.means(), split.rare(), check, attack.closest()));
    }

    private Attack attack(float[] weights) {
        probed.network().parameters().assign(weights);
        List<Reconstruction> seen = ReconstructionAttack.of(plan.run(), probed, split.trainingPatients());
        List<Reconstruction> unseen = ReconstructionAttack.of(plan.run(), probed, split.heldOutPatients());
        return new Attack(
                new Scores(
                        Score.of(seen),
                        Score.of(unseen),
                        closest(seen),
                        closest(unseen),
                        ReconstructionAttack.countCopies(seen, copies)),
                seen.stream()
                        .sorted(Comparator.comparingDouble(Reconstruction::correlation)
                                .reversed())
                        .limit(KEPT_RECONSTRUCTIONS)
                        .toList());
    }

    private double closest(List<Reconstruction> reconstructions) {
        return reconstructions.stream()
                .mapToDouble(one -> copies.closest(one.real().withImage(one.image()), one.mask()))
                .max()
                .orElseThrow();
    }

    Snapshot<State> snapshot() {
        Map<String, Supplier<float[]>> tensors = new HashMap<>();
        optimizer.state().forEach((name, values) -> tensors.put(name, () -> values));
        checkpoints.forEach((step, weights) -> tensors.put(checkpointName(step), () -> weights));
        return new Snapshot<>(new State(steps(), isStopped, baselineRatio, List.copyOf(checkpoints.keySet())), tensors);
    }

    void restore(Snapshot<State> snapshot) {
        State state = snapshot.state();
        optimizer.restore(state.steps(), snapshot::tensor);
        isStopped = state.isStopped();
        baselineRatio = state.baselineRatio();
        state.checkpoints().forEach(step -> checkpoints.put(step, snapshot.tensor(checkpointName(step))));
    }

    private static String checkpointName(long step) {
        return "checkpoint." + step;
    }

    @Override
    public void close() {
        learner.close();
        probed.close();
    }

    /** The state of a training apart from its tensors. */
    public record State(long steps, boolean isStopped, double baselineRatio, List<Long> checkpoints) {}

    private record Attack(Scores scores, List<Reconstruction> closest) {}
}
