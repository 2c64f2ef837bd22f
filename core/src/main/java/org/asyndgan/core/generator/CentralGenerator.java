package org.asyndgan.core.generator;

import static org.asyndgan.core.checkpoint.Snapshot.AVERAGE;
import static org.asyndgan.core.checkpoint.Snapshot.WEIGHTS;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.core.checkpoint.Snapshot;
import org.asyndgan.core.protocol.BatchId;
import org.asyndgan.core.protocol.FoldMode;
import org.asyndgan.core.protocol.FoldRecord;
import org.asyndgan.core.protocol.FoldRecord.Fold;
import org.asyndgan.core.protocol.GeneratorVersion;
import org.asyndgan.core.protocol.NotFiniteException;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.core.protocol.SyntheticBatch;
import org.asyndgan.core.protocol.WeightsOrigin;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.nn.architecture.ResnetGenerator;
import org.asyndgan.nn.backend.StoredVector;
import org.asyndgan.nn.network.Adam;
import org.asyndgan.nn.network.AdamSettings;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.Optimizer;
import org.asyndgan.nn.network.Parameters;

/**
 * The generator G as a deterministic state machine: a journal record goes in, the next weights come out.
 *
 * <p>G is a network that draws an image ŷ = G(x) for a segmentation mask x. Site j has a loss L_j that says how unlike its own
 * images ŷ looks, and sends ∂L_j/∂ŷ: how each pixel changes that loss. G minimises Σ_j π_j E[L_j(G(x))] (docs/paper-map.md).
 * Backpropagation turns the gradients of the pixels into one of the weights, and the optimizer takes a step against it.
 *
 * <p>A gradient is valid only for the forward pass that drew its image. So G keeps the weights that open batches were drawn with,
 * backpropagates through those, and applies the sum to today's weights: delayed gradient descent. Not thread-safe.
 */
public final class CentralGenerator {

    private final RunSettings run;
    private final Network network;
    private final Optimizer optimizer;
    private final Optional<WeightsOrigin> initialOrigin;
    private final MaskLibrary masks;
    private final ActivationCache passes;
    private final WeightVersions versions = new WeightVersions();
    private StoredVector average;
    private RunState state = RunState.INITIAL;

    /** @param network with its initial weights: x [B, K(1 + E), H, W] in, ŷ [B, C, H, W] out; E is the {@link SiteCode}'s length */
    public CentralGenerator(RunSettings run, Network network, Optimizer optimizer) {
        this(run, network, optimizer, Optional.empty());
    }

    CentralGenerator(RunSettings run, Network network, Optimizer optimizer, Optional<WeightsOrigin> initialOrigin) {
        this.initialOrigin = initialOrigin;
        this.run = run;
        this.network = network;
        this.optimizer = optimizer;
        this.masks = new MaskLibrary(run);
        // In sync mode the next step folds what was drawn last, so no earlier pass is needed.
        this.passes = new ActivationCache(network, run.mode() == FoldMode.ASYNC);
        versions.add(0, network.parameters().stored());
        this.average = versions.current().copy();
    }

    /** A generator that learns by Adam. */
    public static CentralGenerator of(RunSettings run, Network network) {
        return of(run, network, Optional.empty());
    }

    /**
     * A generator that learns by Adam and may begin with trained weights.
     *
     * @param initialOrigin of the network's weights; empty if they are random
     */
    public static CentralGenerator of(RunSettings run, Network network, Optional<WeightsOrigin> initialOrigin) {
        return new CentralGenerator(run, network, new Adam(network.parameters(), AdamSettings.GAN), initialOrigin);
    }

    /** The run's network, initialised from its seed. The caller closes it. */
    public static ResnetGenerator network(RunSettings run) {
        return new ResnetGenerator(
                run.generatorNetwork(),
                new Seed(run.seed()).at("generator weights").value());
    }

    /**
     * Moves the state over one record, live and in every replay alike. It draws no images.
     *
     * @return the record with the checksum of the weights that it led to
     * @throws IllegalStateException if the record folds a batch that is not open
     * @throws NotFiniteException ADG-303 if a weight became NaN or infinite
     */
    public FoldRecord apply(FoldStep step) {
        FoldRecord record = step.record();
        if (!record.folds().isEmpty()) {
            descend(step);
        }
        state = state.after(record);
        record.members().forEach(change -> masks.freeze(change.site(), change.masksEnd()));
        Set<BatchId> foldable = state.foldable(run.allowedStaleness());
        versions.keep(foldable.stream().map(state::generatedAt).collect(Collectors.toSet()));
        passes.keep(foldable);
        return record.withChecksum(checksum());
    }

    private void descend(FoldStep step) {
        SortedMap<Long, List<Fold>> byVersion = new TreeMap<>();
        for (Fold fold : step.record().folds()) {
            if (!openOf(fold.batch().site()).contains(fold.batch())) {
                throw new IllegalStateException("The journal folds batch " + fold.batch() + ", which is not open");
            }
            byVersion
                    .computeIfAbsent(fold.generatedAt(), at -> new ArrayList<>())
                    .add(fold);
        }
        network.parameters().zeroGradients();
        byVersion.values().forEach(folds -> inPasses(folds).forEach(pass -> backpropagate(pass, step)));
        network.parameters().assign(versions.current());
        optimizer.step(run.rate().at(version().step(), run.steps()));
        versions.add(step.record().made().step(), network.parameters().stored());
        requireFinite(step.record());
        average.updateAverage(versions.current(), run.generator().averaging());
    }

    /** Uses the kept forward pass if there is one. Repeating it gives the same bits. */
    private void backpropagate(List<Fold> pass, FoldStep step) {
        List<BatchId> batches = pass.stream().map(Fold::batch).toList();
        if (passes.resume(batches)) {
            network.parameters().assign(versions.at(pass.get(0).generatedAt()));
        } else {
            forward(batches);
        }
        network.accumulateGradients(step.weighted(pass));
        passes.endLast();
    }

    private void requireFinite(FoldRecord record) {
        if (!versions.current().isFinite()) {
            throw new NotFiniteException(
                    ErrorCode.GENERATOR_DIVERGED,
                    "A weight of the generator is not finite after step "
                            + record.made().step()
                            + network.parameters().originOfNonFinite()
                            + ", so the step was not written. Begin a new run with a lower --learning-rate.");
        }
    }

    /** Draws ŷ = G(x) for batches that the last record has opened. */
    public List<SyntheticBatch> generate(List<BatchId> batches) {
        List<SyntheticBatch> drawn = new ArrayList<>();
        int size = run.batchSize();
        for (List<BatchId> pass : inPasses(batches)) {
            FloatTensor images = forward(pass);
            for (int i = 0; i < pass.size(); i++) {
                BatchId id = pass.get(i);
                drawn.add(new SyntheticBatch(
                        id, version(), masks.choose(id, size), images.rows(i * size, (i + 1) * size)));
            }
        }
        return drawn;
    }

    /** Masks and dropout follow from the seed and the batch's id, so a pass can be repeated at any time. */
    private FloatTensor forward(List<BatchId> batches) {
        List<FloatTensor> inputs = new ArrayList<>();
        LongStream.Builder dropout = LongStream.builder();
        for (BatchId batch : batches) {
            inputs.add(masks.inputs(masks.labels(batch.site(), masks.choose(batch, run.batchSize())), batch.site()));
            Seed seed = new Seed(run.seed()).at("noise").at(batch.site().slug()).at(batch.sequence());
            IntStream.range(0, run.batchSize())
                    .forEach(row -> dropout.add(seed.at(row).value()));
        }
        passes.begin(batches);
        network.parameters().assign(versions.at(state.generatedAt(batches.get(0))));
        return network.forward(FloatTensor.concatRows(inputs), dropout.build().toArray());
    }

    private <T> List<List<T>> inPasses(List<T> batches) {
        int perPass = run.rowsPerPass() / run.batchSize();
        return IntStream.iterate(0, from -> from < batches.size(), from -> from + perPass)
                .mapToObj(from -> batches.subList(from, Math.min(batches.size(), from + perPass)))
                .toList();
    }

    /**
     * Draws images with the moving average of the weights, which gives better ones than the last step's. Training is not affected.
     *
     * @param style the site whose images they should resemble
     * @param noise seed of each image's dropout
     * @return [B, C, H, W] in [-1, 1]
     */
    public FloatTensor sample(List<LabelMap> labels, SiteId style, long[] noise) {
        passes.begin(List.of());
        network.parameters().assign(average);
        return network.forward(masks.inputs(labels, style), noise);
    }

    public RunSettings run() {
        return run;
    }

    public GeneratorVersion version() {
        return state.version();
    }

    public boolean isFinished() {
        return version().step() >= run.steps();
    }

    /** Every site that has ever joined, in the order of names. */
    public Map<SiteId, Member> members() {
        return state.members();
    }

    /** π_j of each joined site; they sum to 1. */
    public Map<SiteId, Double> shares() {
        return state.shares(run.weighting());
    }

    /** A site's unanswered batches, the oldest first. */
    public List<BatchId> openOf(SiteId site) {
        return state.openOf(site);
    }

    public MaskLibrary masks() {
        return masks;
    }

    public int parameterCount() {
        return network.parameters().count();
    }

    /** Checksum of today's weights. */
    public long checksum() {
        return versions.current().checksum();
    }

    Optional<WeightsOrigin> initialOrigin() {
        return initialOrigin;
    }

    /** What the current weights have learnt from, in this run and before it; empty while they are random. */
    Optional<WeightsOrigin> origin() {
        return Stream.concat(initialOrigin.stream(), state.origin().stream()).reduce(WeightsOrigin::then);
    }

    RunState state() {
        return state;
    }

    /** Valid until the next step. */
    Snapshot<Saved> snapshot(long journalPosition) {
        Map<String, Supplier<float[]>> tensors = new TreeMap<>();
        tensors.put(WEIGHTS, versions.current()::asArray);
        tensors.put(AVERAGE, average::asArray);
        versions.earlierSteps().forEach(step -> tensors.put(WEIGHTS + "." + step, versions.at(step)::asArray));
        return new Snapshot<>(
                        new Saved(journalPosition, state, versions.earlierSteps(), origin().orElse(null)), tensors)
                .with(optimizer.state());
    }

    /** @return the position at which the journal goes on after the snapshot */
    long restore(Snapshot<Saved> snapshot) {
        Parameters parameters = network.parameters();
        state = snapshot.state().run();
        members().forEach((site, member) -> masks.freeze(site, member.masksEnd()));
        passes.clear();
        versions.clear();
        for (long step : snapshot.state().earlierSteps()) {
            versions.add(step, parameters.store(snapshot.tensor(WEIGHTS + "." + step)));
        }
        versions.add(version().step(), parameters.store(snapshot.tensor(WEIGHTS)));
        average.close();
        average = parameters.store(snapshot.tensor(AVERAGE));
        optimizer.restore(snapshot.adam(version().step()));
        return snapshot.state().journalPosition();
    }

    /**
     * The JSON part of a snapshot.
     *
     * @param earlierSteps those whose weights open batches still need
     * @param originOrNull {@link #origin}, for an export of the snapshot
     */
    record Saved(long journalPosition, RunState run, List<Long> earlierSteps, WeightsOrigin originOrNull) {}
}
