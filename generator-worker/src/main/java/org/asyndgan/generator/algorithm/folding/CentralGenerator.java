package org.asyndgan.generator.algorithm.folding;

import static org.asyndgan.nn.architecture.GeneratorArchitecture.IMAGE;
import static org.asyndgan.runtime.checkpoint.Snapshot.AVERAGE;
import static org.asyndgan.runtime.checkpoint.Snapshot.WEIGHTS;

import java.util.ArrayList;
import java.util.HashMap;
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
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Seed;
import org.asyndgan.generator.algorithm.image.CaseRenderer;
import org.asyndgan.generator.algorithm.image.GeneratorInput;
import org.asyndgan.generator.algorithm.image.Style;
import org.asyndgan.generator.algorithm.mask.MaskLibrary;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.nn.architecture.GeneratorArchitecture;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.nn.backend.StoredVector;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.network.Adam;
import org.asyndgan.nn.network.AdamSettings;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.Optimizer;
import org.asyndgan.nn.network.Parameters;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.FoldRecord.Fold;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteShare;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.protocol.WeightsOrigin;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.runtime.checkpoint.Snapshot;

/**
 * The generator G as a deterministic state machine: each journal record determines the next weights.
 *
 * <p>G generates an image ŷ = G(x) from a segmentation mask x. Site j has a loss L_j that measures how much ŷ differs
 * from its real images, and sends the per-pixel gradient ∂L_j/∂ŷ. G minimises Σ_j π_j E[L_j(G(x))] (docs/paper-map.md)
 * by backpropagating these gradients to its weights and taking an optimiser step.
 *
 * <p>A gradient is valid only for the forward pass that generated its image. G therefore keeps the weights of all open
 * batches, backpropagates through those, and applies the sum to the current weights (delayed gradient descent).
 * {@link Distillation} stands in for sites that are away. Not thread-safe.
 */
public final class CentralGenerator {

    private static final String TEACHER = "teacher.";

    private final RunSettings run;
    private final Network network;
    private final Optimizer optimizer;
    private final Optional<WeightsOrigin> initialOrigin;
    private final MaskLibrary masks;
    private final ActivationCache passes;
    private final WeightVersions versions = new WeightVersions();
    private final Distillation distillation;

    /** The gradient of the centre's own loss, for each open batch whose forward pass may be cached. */
    private final Map<BatchId, NamedTensors> penalties = new HashMap<>();

    private StoredVector average;
    private RunState state = RunState.INITIAL;

    /** The network must have the inputs and outputs of the run's {@link GeneratorArchitecture}. */
    public CentralGenerator(RunSettings run, Network network, Optimizer optimizer) {
        this(run, network, optimizer, Optional.empty());
    }

    public CentralGenerator(
            RunSettings run, Network network, Optimizer optimizer, Optional<WeightsOrigin> initialOrigin) {
        this.initialOrigin = initialOrigin;
        this.run = run;
        this.network = network;
        this.optimizer = optimizer;
        this.masks = new MaskLibrary(run);
        this.distillation = new Distillation(run);
        // A sync step normally folds the most recently generated batches, so no earlier pass is needed.
        this.passes = new ActivationCache(network, run.mode() == FoldMode.ASYNC);
        versions.add(0, network.parameters().stored());
        this.average = versions.current().copy();
    }

    public static CentralGenerator of(RunSettings run, Network network) {
        return of(run, network, Optional.empty());
    }

    /**
     * Creates a generator that is trained with Adam, possibly from pretrained weights.
     *
     * @param initialOrigin provenance of the network's weights; empty if they are random
     */
    public static CentralGenerator of(RunSettings run, Network network, Optional<WeightsOrigin> initialOrigin) {
        return new CentralGenerator(run, network, new Adam(network.parameters(), AdamSettings.GAN), initialOrigin);
    }

    /** The run's network, initialised from its seed. The caller closes it. */
    public static Network network(RunSettings run) {
        return run.generatorNetwork()
                .open(new Seed(run.seed()).at("generator weights").value());
    }

    /**
     * Applies one journal record, during training or replay. Does not generate images.
     *
     * @return the record with the checksum of the resulting weights
     * @throws IllegalStateException if the record folds a batch that is not open
     * @throws CodedException ADG-303 if a weight became NaN or infinite
     */
    public FoldRecord apply(FoldStep step) {
        FoldRecord record = step.record();
        if (!record.folds().isEmpty()) {
            descend(step);
        }
        RunState before = state;
        state = state.after(record);
        if (!record.members().isEmpty() && !before.usableStatistics().equals(state.usableStatistics())) {
            // A replay has no cached passes, and would paint the open batches with the new statistics.
            passes.clear();
        }
        record.members().forEach(change -> masks.freeze(change.site(), change.masksEnd()));
        Set<BatchId> foldable = state.foldable(run.allowedStaleness(members().size()));
        versions.keep(foldable.stream().map(state::generatedAt).collect(Collectors.toSet()));
        passes.keep(foldable);
        penalties.keySet().retainAll(foldable);
        distillation.update(state, average);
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
        step.gradients().values().forEach(distillation::observe);
        distillation
                .lesson(state, step.record().folds().size())
                .filter(lesson -> staysInUse(lesson.site(), step.record()))
                .ifPresent(this::distil);
        network.parameters().assign(versions.current());
        optimizer.step(run.rate().at(version().step(), run.steps()));
        versions.add(step.record().made().step(), network.parameters().stored());
        requireFinite(step.record());
        average.updateAverage(versions.current(), run.generator().averaging());
    }

    private boolean staysInUse(SiteId site, FoldRecord record) {
        return state.with(record.members()).members().get(site).status().allowsUse();
    }

    /** Reuses the cached forward pass if there is one. Recomputing it gives bit-identical results. */
    private void backpropagate(List<Fold> pass, FoldStep step) {
        List<BatchId> batches = pass.stream().map(Fold::batch).toList();
        if (passes.resume(batches)) {
            network.parameters().assign(versions.at(pass.get(0).generatedAt()));
        } else {
            forward(batches);
        }
        NamedTensors penalty = NamedTensors.concatRows(pass.stream()
                .map(fold -> penalties.get(fold.batch()).times(fold.weight()))
                .toList());
        network.accumulateGradients(penalty.with(IMAGE, step.weighted(pass)));
        passes.endLast();
    }

    private void distil(Distillation.Lesson lesson) {
        SiteId site = lesson.site();
        List<MaskUse> uses = masks.choose(new BatchId(site, version().step()), run.batchSize());
        long[] seeds = new Seed(run.seed())
                .at("teacher")
                .at(version().step())
                .random()
                .longs(uses.size())
                .toArray();
        NamedTensors inputs = patches(uses, site, seeds).tensors();
        passes.begin(List.of());
        network.parameters().assign(lesson.teacher());
        FloatTensor target = network.forward(inputs, seeds).get(IMAGE);
        network.parameters().assign(versions.current());
        FloatTensor images = network.forward(inputs, seeds).get(IMAGE);
        network.accumulateGradients(NamedTensors.of(IMAGE, lesson.gradient(images, target)));
    }

    private void requireFinite(FoldRecord record) {
        if (!versions.current().isFinite()) {
            throw new CodedException(
                    ErrorCode.GENERATOR_DIVERGED,
                    "A weight of the generator is not finite after step "
                            + record.made().step()
                            + network.parameters().originOfNonFinite()
                            + ", so the step was not written. Start a new run with a lower --learning-rate.");
        }
    }

    /** Generates ŷ = G(x) for the batches that the last record opened. */
    public List<SyntheticBatch> generate(List<BatchId> batches) {
        List<SyntheticBatch> generated = new ArrayList<>();
        int size = run.batchSize();
        for (List<BatchId> pass : inPasses(batches)) {
            FloatTensor images = forward(pass);
            for (int i = 0; i < pass.size(); i++) {
                BatchId id = pass.get(i);
                generated.add(new SyntheticBatch(
                        id, version(), masks.choose(id, size), images.rows(i * size, (i + 1) * size)));
            }
        }
        return generated;
    }

    /** Masks and noise are derived from the seed and the batch id, so a pass can be recomputed at any time. */
    private FloatTensor forward(List<BatchId> batches) {
        List<GeneratorInput> inputs = new ArrayList<>();
        LongStream.Builder allSeeds = LongStream.builder();
        for (BatchId batch : batches) {
            Seed seed = new Seed(run.seed()).at("noise").at(batch.site().slug()).at(batch.sequence());
            long[] seeds = IntStream.range(0, run.batchSize())
                    .mapToLong(row -> seed.at(row).value())
                    .toArray();
            inputs.add(patches(masks.choose(batch, run.batchSize()), batch.site(), seeds));
            LongStream.of(seeds).forEach(allSeeds);
        }
        passes.begin(batches);
        network.parameters().assign(versions.at(state.generatedAt(batches.get(0))));
        NamedTensors outputs = network.forward(
                NamedTensors.concatRows(
                        inputs.stream().map(GeneratorInput::tensors).toList()),
                allSeeds.build().toArray());
        for (int i = 0; i < batches.size(); i++) {
            NamedTensors ofBatch = outputs.rows(i * run.batchSize(), (i + 1) * run.batchSize());
            penalties.put(batches.get(i), inputs.get(i).penaltyGradient(ofBatch));
        }
        return outputs.get(IMAGE);
    }

    private GeneratorInput patches(List<MaskUse> uses, SiteId site, long[] seeds) {
        List<LabelMap> patches =
                uses.stream().map(use -> masks.patch(site, use)).toList();
        return GeneratorInput.of(run, patches, site, style(site).painter(), seeds);
    }

    /** Async gradients arrive one by one, so each batch has its own pass, which can then be reused. */
    private <T> List<List<T>> inPasses(List<T> batches) {
        return LazyList.partition(batches, run.mode() == FoldMode.ASYNC ? 1 : run.rowsPerPass() / run.batchSize());
    }

    /**
     * Generates images with the moving average of the weights, which improves quality. Does not affect training.
     *
     * @param style the site whose style the images should have
     * @param noise one seed per image
     * @return [B, C, H, W] in [-1, 1]
     */
    public FloatTensor sample(List<LabelMap> labels, SiteId style, long[] noise) {
        passes.begin(List.of());
        network.parameters().assign(average);
        return network.forward(
                        GeneratorInput.of(run, labels, style, style(style).painter(), noise)
                                .tensors(),
                        noise)
                .get(IMAGE);
    }

    /** Returns a renderer with the averaged weights, which is valid until the next step. */
    public CaseRenderer renderer() {
        passes.begin(List.of());
        network.parameters().assign(average);
        return CaseRenderer.of(run, network);
    }

    /** The averaged weights, with their provenance. */
    public NetworkFile averagedWeights() {
        network.parameters().assign(average);
        NetworkFile file = NetworkFile.of("generator", run, network.parameters(), Map.of());
        return origin().map(file::withOrigin).orElse(file);
    }

    public Style style(SiteId site) {
        return new Style(site, state.painter(run, site, masks.hasBodies(site)), masks.hasBodies(site));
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

    /** Every site that has ever joined, sorted by name. */
    public Map<SiteId, Member> members() {
        return state.members();
    }

    /** Returns the planned and actual share of every site that has ever joined, sorted by name. */
    public Map<SiteId, SiteShare> siteShares() {
        return state.siteShares(run);
    }

    /** Whether the weights that generated an open batch are still kept, which they are up to the staleness limit. */
    boolean canFold(BatchId batch) {
        return versions.at(state.generatedAt(batch)) != null;
    }

    /** A site's unanswered batches, oldest first. */
    public List<BatchId> openOf(SiteId site) {
        return state.openOf(site);
    }

    public MaskLibrary masks() {
        return masks;
    }

    public int parameterCount() {
        return network.parameters().count();
    }

    /** Whether this process's engine, given the same state, computes the next record bit for bit as it was recorded. */
    public boolean canReproduce(FoldRecord record) {
        return !record.isHandover()
                && (record.folds().isEmpty() || state.engine().equals(Engine.fingerprint()));
    }

    /** Checksum of the current weights. */
    public long checksum() {
        return versions.current().checksum();
    }

    public Optional<WeightsOrigin> initialOrigin() {
        return initialOrigin;
    }

    /** Provenance of the current weights, including earlier runs; empty while they are random. */
    public Optional<WeightsOrigin> origin() {
        return Stream.concat(initialOrigin.stream(), state.origin().stream()).reduce(WeightsOrigin::then);
    }

    public RunState state() {
        return state;
    }

    /** Returns a snapshot that is valid until the next step. */
    public Snapshot<Saved> snapshot(long journalPosition) {
        Map<String, Supplier<float[]>> tensors = new TreeMap<>();
        tensors.put(WEIGHTS, versions.current()::asArray);
        tensors.put(AVERAGE, average::asArray);
        versions.earlierSteps().forEach(step -> tensors.put(WEIGHTS + "." + step, versions.at(step)::asArray));
        distillation.teachers().forEach((site, teacher) -> tensors.put(TEACHER + site, teacher::asArray));
        return new Snapshot<>(
                        new Saved(
                                journalPosition,
                                state,
                                versions.earlierSteps(),
                                distillation.channels(),
                                origin().orElse(null)),
                        tensors)
                .with(optimizer.state());
    }

    /** Restores a snapshot and returns the journal position from which to continue. */
    public long restore(Snapshot<Saved> snapshot) {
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
        distillation.restore(
                state.away(run.weighting()).stream()
                        .collect(Collectors.toMap(
                                site -> site, site -> parameters.store(snapshot.tensor(TEACHER + site)))),
                snapshot.state().channels());
        optimizer.restore(snapshot.adam(version().step()));
        return snapshot.state().journalPosition();
    }

    /**
     * The JSON part of a snapshot.
     *
     * @param earlierSteps the steps whose weights are still needed by open batches
     * @param channels the image channels that each site has trained
     * @param originOrNull the value of {@link #origin}, needed to export weights from the snapshot
     */
    public record Saved(
            long journalPosition,
            RunState run,
            List<Long> earlierSteps,
            Map<SiteId, Set<Integer>> channels,
            WeightsOrigin originOrNull) {}
}
