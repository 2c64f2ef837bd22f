package org.asyndgan.generator.algorithm.folding;

import static org.asyndgan.nn.architecture.GeneratorArchitecture.IMAGE;
import static org.asyndgan.runtime.checkpoint.Snapshot.AVERAGE;
import static org.asyndgan.runtime.checkpoint.Snapshot.WEIGHTS;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.generator.algorithm.image.GeneratorInput;
import org.asyndgan.networks.GeneratorPasses;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.architecture.GeneratorArchitecture;
import org.asyndgan.nn.architecture.GeneratorArchitecture.Condition;
import org.asyndgan.nn.backend.StoredVector;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.Optimizer;
import org.asyndgan.nn.network.Parameters;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.FoldRecord.Fold;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.RunStage;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.runtime.checkpoint.Snapshot;

/**
 * Trains a network G on the gradients of the sites' discriminators. This is the AsynDGAN paper's method.
 *
 * <p>G generates an image ŷ = G(x) from a segmentation mask x, and from its draft if the run has one. Site j has a loss
 * L_j that measures how much ŷ differs from its real images, and sends the per-pixel gradient ∂L_j/∂ŷ. G minimises Σ_j
 * π_j E[L_j(G(x))] by backpropagating these gradients to its weights and taking an optimiser step.
 *
 * <p>A gradient is valid only for the forward pass that generated its image. G therefore keeps the weights of all open
 * batches, backpropagates through those, and applies the sum to the current weights (delayed gradient descent). Not
 * thread-safe.
 */
final class AdversarialTraining {

    /** The limit of {@link #distance}, for images in [−1, 1]. Sound runs reached 0.7 early on, and recovered. */
    private static final double MAX_DISTANCE = 1;

    /** The limit at the last step, and for an export. Sound runs ended at up to 0.31. */
    static final double MAX_FINAL_DISTANCE = 0.6;

    private static final int DISTANCE_BATCHES = 50;
    static final String DISTANCE = "distance-from-drafts";

    private final RunSettings run;
    private final Network network;
    private final Optimizer optimizer;
    private final Function<BatchId, List<Row>> rowsOf;
    private final ActivationCache passes;
    private final WeightVersions versions = new WeightVersions();

    /** What a backward pass needs besides the activations, for each open batch whose forward pass may be cached. */
    private final Map<BatchId, Generated> generated = new HashMap<>();

    private StoredVector average;

    /** The moving average of the distance between the images and their drafts, over about 50 folded batches. */
    private float distance;

    /**
     * Starts from the network's current weights.
     *
     * @param rowsOf derives a batch's inputs from its id alone, so that a pass can be recomputed at any time
     */
    AdversarialTraining(RunSettings run, Network network, Optimizer optimizer, Function<BatchId, List<Row>> rowsOf) {
        this.run = run;
        this.network = network;
        this.optimizer = optimizer;
        this.rowsOf = rowsOf;
        // A sync step normally folds the most recently generated batches, so no earlier pass is needed.
        this.passes = new ActivationCache(network, run.mode() == FoldMode.ASYNC);
        versions.add(0, network.parameters().stored());
        average = network.parameters().stored();
    }

    /** Makes the current weights those of this step, at which the training begins. */
    void beginAt(long step) {
        network.parameters().assign(versions.current());
        versions.add(step, network.parameters().stored());
    }

    /** Takes one optimiser step on the gradients of a record; {@code state} is that before the record. */
    void descend(FoldStep step, RunState state) {
        SortedMap<Long, List<Fold>> byVersion = step.record().folds().stream()
                .collect(Collectors.groupingBy(Fold::generatedAt, TreeMap::new, Collectors.toList()));
        network.parameters().zeroGradients();
        byVersion.values().forEach(folds -> inPasses(folds).forEach(pass -> backpropagate(pass, step)));
        network.parameters().assign(versions.current());
        optimizer.step(state.learningRate(run));
        long made = step.record().made().step();
        versions.add(made, network.parameters().stored());
        requireFinite(made);
        requireNearDrafts(made, distance, made < run.steps() ? MAX_DISTANCE : MAX_FINAL_DISTANCE);
        // The first steps are averaged uniformly, so that a short run does not keep its initial weights.
        double keep = Math.min(run.generator().averaging(), 1 - 1.0 / (state.adversarialSteps() + 1));
        average.updateAverage(versions.current(), keep);
    }

    /** Reuses the cached forward pass if there is one. Recomputing it gives bit-identical results. */
    private void backpropagate(List<Fold> pass, FoldStep step) {
        List<BatchId> batches = pass.stream().map(Fold::batch).toList();
        long generatedAt = pass.get(0).generatedAt();
        if (passes.resume(batches)) {
            network.parameters().assign(versions.at(generatedAt));
        } else {
            forward(batches, generatedAt);
        }
        NamedTensors penalty = NamedTensors.concatRows(pass.stream()
                .map(fold -> generated.get(fold.batch()).penalty().times(penaltyWeight(fold)))
                .toList());
        FloatTensor gradient =
                FloatTensor.concatRows(pass.stream().map(step::weighted).toList());
        network.accumulateGradients(penalty.with(IMAGE, gradient));
        passes.endLast();
        batches.forEach(batch -> distance += (generated.get(batch).distance() - distance) / DISTANCE_BATCHES);
    }

    /** A site whose gradients are scaled up must not scale up the centre's own loss with them. */
    private double penaltyWeight(Fold fold) {
        return run.mode() == FoldMode.ASYNC ? Math.min(1, fold.weight()) : fold.weight();
    }

    /** Throws ADG-303 if a distance from the drafts exceeds the limit. A step that fails is neither journalled nor saved. */
    static void requireNearDrafts(long step, float distance, double limit) {
        if (!(distance <= limit)) {
            throw new CodedException(
                    ErrorCode.TRAINING_DIVERGED,
                    "The generator has diverged at step " + step
                            + ": it changes its drafts or class colours by more than "
                            + Math.round(100 * limit / 2)
                            + " % of their range, so its images no longer show them."
                            + " Start a new run with a lower learningRate in the run file, and without any site that you distrust.");
        }
    }

    private void requireFinite(long step) {
        if (!versions.current().isFinite()) {
            throw new CodedException(
                    ErrorCode.TRAINING_DIVERGED,
                    "A weight of the generator is not finite after step " + step
                            + network.parameters().originOfNonFinite()
                            + ", so the step was not written. Start a new run with a lower learningRate in the run file.");
        }
    }

    /** Frees the weights and activations that no batch needs whose gradient can still be folded. */
    void retainFoldable(RunState state) {
        Set<BatchId> foldable =
                state.foldable(run.allowedStaleness(state.members().size()));
        foldable.removeIf(state::isDraft);
        versions.keep(foldable.stream().map(state::generatedAt).collect(Collectors.toSet()));
        passes.keep(foldable);
        generated.keySet().retainAll(foldable);
    }

    /** Forgets the cached passes, because the inputs of the open batches have changed. */
    void forgetPasses() {
        passes.clear();
    }

    /** Whether the weights of a step are still kept. */
    boolean hasVersion(long step) {
        return versions.at(step) != null;
    }

    /** Generates ŷ = G(x) for batches that were opened at the current step. */
    List<SyntheticBatch> generate(List<BatchId> batches, RunState state) {
        List<SyntheticBatch> messages = new ArrayList<>();
        int size = run.batchSize();
        for (List<BatchId> pass : inPasses(batches)) {
            FloatTensor images = forward(pass, state.version().step());
            for (int i = 0; i < pass.size(); i++) {
                Generated batch = generated.get(pass.get(i));
                messages.add(new SyntheticBatch(
                        pass.get(i), state.version(), batch.uses(), images.rows(i * size, (i + 1) * size)));
            }
        }
        return messages;
    }

    private FloatTensor forward(List<BatchId> batches, long version) {
        List<List<Row>> rows = batches.stream().map(rowsOf).toList();
        GeneratorArchitecture architecture = new RunNetworks(run).generator();
        List<Condition> conditions =
                rows.stream().flatMap(List::stream).map(Row::condition).toList();
        var all = new GeneratorInput(architecture, conditions);
        passes.begin(batches);
        network.parameters().assign(versions.at(version));
        NamedTensors outputs = network.forward(all.tensors(), all.seeds());
        for (int i = 0; i < batches.size(); i++) {
            NamedTensors ofBatch = outputs.rows(i * run.batchSize(), (i + 1) * run.batchSize());
            generated.put(
                    batches.get(i),
                    new Generated(
                            rows.get(i).stream().map(Row::use).toList(), architecture.penaltyGradient(ofBatch), (float)
                                    architecture.distanceFromDraft(ofBatch)));
        }
        return outputs.get(IMAGE);
    }

    /** Async gradients arrive one by one, so each batch has its own pass, which can then be reused. */
    private <T> List<List<T>> inPasses(List<T> batches) {
        return LazyList.partition(
                batches, run.mode() == FoldMode.ASYNC ? 1 : new GeneratorPasses(run).rowsPerPass() / run.batchSize());
    }

    /** Returns the network with the moving average of its weights, until the next call of another method. */
    Network averaged() {
        passes.begin(List.of());
        network.parameters().assign(average);
        return network;
    }

    int parameterCount() {
        return network.parameters().count();
    }

    long checksum() {
        return versions.current().checksum();
    }

    /** Returns a snapshot that is valid until the next step. Its state lists the steps whose weights open batches need. */
    Snapshot<List<Long>> snapshot() {
        Map<String, Supplier<float[]>> tensors = new TreeMap<>();
        tensors.put(WEIGHTS, versions.current()::asArray);
        tensors.put(AVERAGE, average::asArray);
        tensors.put(DISTANCE, () -> new float[] {distance});
        versions.earlierSteps().forEach(step -> tensors.put(WEIGHTS + "." + step, versions.at(step)::asArray));
        return new Snapshot<>(versions.earlierSteps(), tensors).with(optimizer.state());
    }

    void restore(Snapshot<List<Long>> snapshot, RunState state) {
        Parameters parameters = network.parameters();
        passes.clear();
        versions.clear();
        for (long step : snapshot.state()) {
            versions.add(step, parameters.store(snapshot.tensor(WEIGHTS + "." + step)));
        }
        long current = state.stage() == RunStage.DRAFTING ? 0 : state.version().step();
        versions.add(current, parameters.store(snapshot.tensor(WEIGHTS)));
        average.close();
        average = parameters.store(snapshot.tensor(AVERAGE));
        distance = snapshot.tensor(DISTANCE)[0];
        optimizer.restore(snapshot.adam(state.adversarialSteps()));
    }

    /** One image of a batch. */
    record Row(MaskUse use, Condition condition) {}

    /**
     * A batch after its forward pass.
     *
     * @param penalty the gradient of the centre's own loss
     * @param distance of its images from their drafts
     */
    private record Generated(List<MaskUse> uses, NamedTensors penalty, float distance) {}
}
