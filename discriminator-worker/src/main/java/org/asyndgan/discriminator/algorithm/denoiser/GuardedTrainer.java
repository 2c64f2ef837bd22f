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
 * Trains the two halves of a denoiser, and keeps the latest weights that have not memorised.
 *
 * <p>The training saves checkpoints of the averaged weights, and the last one must pass the {@link MemorisationCheck}. If it
 * fails, a binary search finds a checkpoint that passes while the next one does not. So the weights that are kept have
 * always been attacked themselves, and a training that does not memorise needs a single check.
 *
 * <p>Some checkpoints are <em>probed</em> at once, with only the check's unguided attack, which costs a fifth of it. Two failures
 * in a row stop the training, because later weights would be thrown away. One can be chance, above all in the first steps. A pass
 * proves nothing, and only decides when to probe next.
 *
 * <p>Deterministic: each step has its own secret seed. Not thread-safe.
 */
final class GuardedTrainer implements AutoCloseable {

    /** Checkpoints are this many steps apart up to step 200. Their distance then doubles whenever the steps have. */
    private static final int FIRST_INTERVAL = 25;

    private static final int CHECKPOINTS_PER_DOUBLING = 4;

    /** Of the checkpoints before this fraction of the planned steps, only one per doubling is kept, which bounds their memory. */
    private static final double FINE_FROM = 0.125;

    /**
     * A pre-trained network can memorise a few patients before the first regular checkpoint. The weights of step 1
     * do not pass the style check, but they let a small site take part in a trial with {@code draft.unchecked}.
     */
    private static final Set<Long> EARLY_CHECKPOINTS = Set.of(1L, 12L);

    /** The steps before the first probe, and the fewest between two. A probe costs as much as 7 to 25 steps. */
    private static final int PROBE_INTERVAL = 100;

    /** A probe that is far from the limits is followed by the next one at this multiple of its step. */
    private static final int MAX_PROBE_FACTOR = 3;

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

    /** The averaged weights of both halves, by step. The search removes those that it has ruled out. */
    private final NavigableMap<Long, FloatTensor> checkpoints = new TreeMap<>();

    private long steps;

    /** The first checkpoint from this step on is probed. */
    private long nextProbe = PROBE_INTERVAL;

    private boolean hasLastProbeFailed;

    /** The result of the latest check that has passed in this process. */
    private Optional<TrainedDenoiser> passed = Optional.empty();

    private boolean isStopped;
    private boolean hasMemorised;

    GuardedTrainer(DenoiserPlan plan, CopyFinder copies) {
        this.plan = plan;
        this.split = plan.split();
        this.maxSteps = plan.guard().steps(plan.run(), split.patients());
        this.data = new DenoiserData(plan.run(), plan.masks(), split);
        this.copies = copies;
        this.learner = plan.open(data.means(), data.slices());
        this.attacked = plan.open(data.means(), data.slices());
        this.optimizers = learner.networks().stream()
                .map(network -> new DenoiserTrainer(network, DenoiserTrainer.Rates.FINE_TUNING))
                .toList();
    }

    long steps() {
        return steps;
    }

    /** Whether to call {@link #check} next, and not {@link #train}. */
    boolean isStopped() {
        return isStopped;
    }

    /** Whether any checkpoint has failed the check, even if an earlier one has passed it. */
    boolean hasMemorised() {
        return hasMemorised;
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
        double loss = learner.halves().mapToDouble(this::train).average().orElseThrow();
        if (Double.isNaN(loss)) {
            isStopped = true;
            return loss;
        }
        isStopped = ++steps == maxSteps;
        if (isStopped || (plan.guard().restrainsTraining() && isCheckpoint(steps, maxSteps))) {
            checkpoints.put(
                    steps,
                    FloatTensor.concatRows(optimizers.stream()
                            .map(DenoiserTrainer::averagedWeights)
                            .map(weights -> FloatTensor.adopt(weights, 1, weights.length))
                            .toList()));
        }
        return loss;
    }

    /** Returns NaN if the half has diverged. */
    private double train(int half) {
        var random = new SplittableRandom(plan.seed("step of half " + half, steps));
        List<DraftSlice> batch = data.batch(half, random, plan.guard().restrainsTraining());
        double loss = learner.learn(half, batch, data.classWeights(), random);
        return Double.isFinite(optimizers.get(half).step((double) steps / maxSteps)) ? loss : Double.NaN;
    }

    static boolean isCheckpoint(long steps, long maxSteps) {
        long doubling = FIRST_INTERVAL * Math.max(1, Long.highestOneBit((steps - 1) / FIRST_INTERVAL));
        long interval =
                steps < FINE_FROM * maxSteps ? doubling : Math.max(FIRST_INTERVAL, doubling / CHECKPOINTS_PER_DOUBLING);
        return EARLY_CHECKPOINTS.contains(steps) || steps % interval == 0;
    }

    /** Whether to call {@link #probe} next, and not {@link #train}. Near the end, stopping would save too little. */
    boolean isProbeDue() {
        return !isStopped && steps >= nextProbe && steps + PROBE_INTERVAL < maxSteps && checkpoints.containsKey(steps);
    }

    /** Attacks the current weights without guidance, and stops the training if they fail as the previous ones did. */
    void probe() {
        MemorisationCheck check =
                ReconstructionAttack.unguided(load(steps), split, copies).check();
        if (!check.passes() && hasLastProbeFailed) {
            isStopped = true;
            hasMemorised = true;
            checkpoints.remove(steps);
        }
        hasLastProbeFailed = !check.passes();
        nextProbe = nextProbe(steps, check.passes() ? check.shareOfLimit() : 1);
    }

    /** Returns the step at which a limit would be reached if memorisation grew in proportion to the steps. It mostly grows more slowly. */
    static long nextProbe(long step, double shareOfLimit) {
        return Math.max(step + PROBE_INTERVAL, (long) (step / Math.max(shareOfLimit, 1.0 / MAX_PROBE_FACTOR)));
    }

    /** Attacks one checkpoint of a stopped training. Returns the result once the search has ended; it has failed if all have. */
    Optional<TrainedDenoiser> check() {
        List<Long> open = List.copyOf(checkpoints.keySet());
        long step = open.get(hasMemorised ? open.size() / 2 : open.size() - 1);
        load(step);
        TrainedDenoiser result =
                passed.filter(known -> known.keptStep() == step).orElseGet(() -> attack(step));
        if (result.check().passes()) {
            passed = Optional.of(result);
            checkpoints.headMap(step).clear();
            return checkpoints.size() == 1 ? passed : Optional.empty();
        }
        hasMemorised = true;
        if (open.size() == 1) {
            return Optional.of(result);
        }
        checkpoints.tailMap(step).clear();
        return Optional.empty();
    }

    /** Returns the denoiser of a checkpoint, which is valid until the next one is loaded or checked. */
    SliceDenoiser load(long step) {
        if (!checkpoints.containsKey(step)) {
            throw new IllegalArgumentException(
                    "Step " + step + " has no checkpoint; choose one of " + checkpoints.keySet());
        }
        attacked.assign(checkpoints.get(step));
        return attacked;
    }

    private TrainedDenoiser attack(long step) {
        ReconstructionAttack attack = ReconstructionAttack.strongest(attacked, split, copies);
        return new TrainedDenoiser(
                steps, step, checkpoints.get(step), data.means(), split.rare(), attack.check(), attack.best());
    }

    /** Checks the style of the weights that {@link #check} has returned. */
    StyleCheck checkStyle() {
        return StyleCheck.of(split, attacked);
    }

    Snapshot<State> snapshot() {
        Map<String, Supplier<float[]>> tensors = new HashMap<>();
        for (DenoiserTrainer optimizer : optimizers) {
            optimizer.state().forEach((name, values) -> tensors.put(nameIn(optimizer, name), () -> values));
        }
        checkpoints.forEach((step, weights) -> tensors.put(checkpointName(step), weights::toArray));
        return new Snapshot<>(
                new State(
                        steps,
                        nextProbe,
                        hasLastProbeFailed,
                        isStopped,
                        hasMemorised,
                        List.copyOf(checkpoints.keySet())),
                tensors);
    }

    void restore(Snapshot<State> snapshot) {
        State state = snapshot.state();
        steps = state.steps();

        nextProbe = state.nextProbe();
        hasLastProbeFailed = state.hasLastProbeFailed();
        isStopped = state.isStopped();
        hasMemorised = state.hasMemorised();
        optimizers.forEach(optimizer -> optimizer.restore(steps, name -> snapshot.tensor(nameIn(optimizer, name))));
        checkpoints.clear();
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
            long steps,
            long nextProbe,
            boolean hasLastProbeFailed,
            boolean isStopped,
            boolean hasMemorised,
            List<Long> checkpoints) {}
}
