package org.asyndgan.discriminator.algorithm.denoiser;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.copycheck.CopyFinder;
import org.asyndgan.nn.diffusion.DenoiserTrainer;
import org.asyndgan.runtime.checkpoint.Snapshot;

/**
 * Trains the two halves of a denoiser until they start to memorise.
 *
 * <p>After 100, 200, 400 steps and so on, and after the last, the averaged weights must pass the {@link MemorisationCheck}.
 * The first failure ends the training, and the weights are then taken back by a quarter of that interval at a time until they
 * pass. So the weights that are kept have always been attacked themselves.
 *
 * <p>Deterministic: each step has its own secret seed. Not thread-safe.
 */
final class GuardedTrainer implements AutoCloseable {

    private static final int FIRST_CHECK = 100;
    private static final int CHECKPOINTS_PER_CHECK = 4;

    /**
     * A pre-trained network can memorise a few patients before the first regular checkpoint. The weights of step 1
     * do not pass the style check, but they let a small site take part in a trial with {@code draft.unchecked}.
     */
    private static final Set<Long> EARLY_CHECKPOINTS = Set.of(1L, 12L);

    /** The largest fraction of one half's images that may resemble an image of the other. */
    private static final double MAX_RESEMBLING = 0.2;

    private final DenoiserPlan plan;
    private final long maxSteps;
    private final PatientSplit split;
    private final DenoiserData data;
    private final CopyFinder copies;
    private final SliceDenoiser learner;
    private final List<DenoiserTrainer> optimizers;

    /** Holds the checkpoint that was attacked last. */
    private final SliceDenoiser attacked;

    /** The averaged weights of both halves, by step, from the last ones that have passed. */
    private final NavigableMap<Long, FloatTensor> checkpoints = new TreeMap<>();

    private long steps;
    private boolean isCheckDue;
    private boolean isStopped;
    private boolean hasMemorised;

    GuardedTrainer(DenoiserPlan plan) {
        this.plan = plan;
        this.maxSteps = plan.steps();
        this.split = plan.split();
        this.data = new DenoiserData(plan.run(), plan.masks(), split);
        this.copies = CopyFinder.forDrafts(plan.run(), plan.masks());
        this.learner = plan.open(data.means(), data.slices());
        this.attacked = plan.open(data.means(), data.slices());
        this.optimizers = learner.networks().stream()
                .map(network -> new DenoiserTrainer(network, DenoiserTrainer.Rates.FINE_TUNING))
                .toList();
    }

    long steps() {
        return steps;
    }

    boolean isStopped() {
        return isStopped;
    }

    /** Whether any checkpoint has failed the check, even if an earlier one has passed it. */
    boolean hasMemorised() {
        return hasMemorised;
    }

    /** Whether to call {@link #check} next, and not {@link #train}. */
    boolean isCheckDue() {
        return isCheckDue || isStopped;
    }

    /** Whether any weights are left to check. A stopped training has none only if it diverged in its first steps. */
    boolean hasCheckpoint() {
        return !checkpoints.isEmpty();
    }

    /** Whether the halves' images are too alike to reveal memorisation. */
    boolean areHalvesAlike() {
        CopyFinder aligned = plan.masks().isCropped() ? CopyFinder.forCentres(plan.run(), plan.masks()) : copies;
        return IntStream.range(0, PatientSplit.HALVES)
                .anyMatch(half -> aligned.shareResemblingOthers(split.masksOf(half)) > MAX_RESEMBLING);
    }

    /** Takes one optimiser step in each half, and returns their mean loss. */
    double train() {
        var random = new SplittableRandom(plan.seed("step", steps));
        double loss = 0;
        for (int half = 0; half < PatientSplit.HALVES; half++) {
            List<DraftSlice> batch = data.batch(half, random, plan.guard().restrainsTraining());
            loss += learner.learn(half, batch, data.classWeights(), random) / PatientSplit.HALVES;
            if (!Double.isFinite(optimizers.get(half).step((double) steps / maxSteps))) {
                isStopped = true;
                return loss;
            }
        }
        isStopped = ++steps == maxSteps;
        long interval = FIRST_CHECK * Math.max(1, Long.highestOneBit((steps - 1) / FIRST_CHECK));
        boolean isCheckpoint = EARLY_CHECKPOINTS.contains(steps) || steps % (interval / CHECKPOINTS_PER_CHECK) == 0;
        if (isStopped || (plan.guard().restrainsTraining() && isCheckpoint)) {
            checkpoints.put(
                    steps,
                    FloatTensor.concatRows(optimizers.stream()
                            .map(DenoiserTrainer::averagedWeights)
                            .map(weights -> FloatTensor.adopt(weights, 1, weights.length))
                            .toList()));
            isCheckDue = steps % interval == 0;
        }
        return loss;
    }

    /** Attacks the latest checkpoint. Returns the result once the training has stopped and it passes, or is the only one. */
    Optional<TrainedDenoiser> check() {
        long step = checkpoints.lastKey();
        attacked.assign(checkpoints.get(step));
        ReconstructionAttack attack = ReconstructionAttack.strongest(plan.run(), attacked, split, copies);
        MemorisationCheck check = attack.check();
        isCheckDue = false;
        hasMemorised |= !check.passes();
        isStopped |= hasMemorised;
        if (!check.passes() && checkpoints.size() > 1) {
            checkpoints.remove(step);
            return Optional.empty();
        }
        checkpoints.headMap(step).clear();
        return isStopped
                ? Optional.of(new TrainedDenoiser(
                        steps, step, checkpoints.get(step), data.means(), split.rare(), check, attack.best()))
                : Optional.empty();
    }

    /** Checks the images of the weights that {@link #check} has returned. */
    StyleCheck checkStyle() {
        return StyleCheck.of(plan, split, data, attacked);
    }

    Snapshot<State> snapshot() {
        Map<String, Supplier<float[]>> tensors = new HashMap<>();
        for (DenoiserTrainer optimizer : optimizers) {
            optimizer.state().forEach((name, values) -> tensors.put(nameIn(optimizer, name), () -> values));
        }
        checkpoints.forEach((step, weights) -> tensors.put(checkpointName(step), weights::toArray));
        return new Snapshot<>(
                new State(steps, isCheckDue, isStopped, hasMemorised, List.copyOf(checkpoints.keySet())), tensors);
    }

    void restore(Snapshot<State> snapshot) {
        State state = snapshot.state();
        steps = state.steps();
        isCheckDue = state.isCheckDue();
        isStopped = state.isStopped();
        hasMemorised = state.hasMemorised();
        optimizers.forEach(optimizer -> optimizer.restore(steps, name -> snapshot.tensor(nameIn(optimizer, name))));
        state.checkpoints()
                .forEach(
                        step -> checkpoints.put(step, TrainedDenoiser.inHalves(snapshot.tensor(checkpointName(step)))));
    }

    private String nameIn(DenoiserTrainer optimizer, String tensor) {
        return "half." + optimizers.indexOf(optimizer) + "." + tensor;
    }

    private static String checkpointName(long step) {
        return "checkpoint." + step;
    }

    @Override
    public void close() {
        learner.close();
        attacked.close();
    }

    /** The state of a training apart from its tensors. */
    public record State(
            long steps, boolean isCheckDue, boolean isStopped, boolean hasMemorised, List<Long> checkpoints) {}
}
