package org.asyndgan.generator.algorithm.folding;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.Seed;
import org.asyndgan.generator.algorithm.draft.DraftTraining;
import org.asyndgan.generator.algorithm.folding.AdversarialTraining.Row;
import org.asyndgan.generator.algorithm.image.CaseRenderer;
import org.asyndgan.generator.algorithm.image.DraftNetworks;
import org.asyndgan.generator.algorithm.image.DraftStyle;
import org.asyndgan.generator.algorithm.image.GeneratorInput;
import org.asyndgan.generator.algorithm.image.Style;
import org.asyndgan.generator.algorithm.mask.MaskLibrary;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.architecture.GeneratorArchitecture.Condition;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.nn.diffusion.DenoisingNetwork;
import org.asyndgan.nn.diffusion.NoiseSchedule;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.Optimizer;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.FoldRecord.Fold;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.LogLostException;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.RunStage;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteShare;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.protocol.port.RunLog;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.runtime.checkpoint.Snapshot;

/**
 * The generator as a deterministic state machine: each journal record determines the next weights.
 *
 * <p>The {@link RunStage} determines what a record trains. First, {@link DraftTraining} learns a coarse image of each mask
 * from the sites' denoisers. Then {@link AdversarialTraining} learns to refine that draft from their discriminators. In
 * a run without a draft, it generates images from the masks alone, in all steps. Not thread-safe.
 */
public final class CentralGenerator implements AutoCloseable {

    private final RunSettings run;
    private final MaskLibrary masks;
    private final long initialChecksum;
    private final AdversarialTraining adversarial;
    private final Optional<Drafts> drafts;
    private RunState state;

    /** Each member's style, for the current state; empty until it is needed. */
    private final Map<SiteId, Style> styles = new TreeMap<>();

    private final Set<SiteId> erased = new TreeSet<>();

    /** The network must have the inputs and outputs of the run's generator. The caller closes it. */
    public CentralGenerator(RunSettings run, Network network, Optimizer optimizer) {
        this.run = run;
        this.masks = new MaskLibrary(run);
        this.adversarial = new AdversarialTraining(run, network, optimizer, this::rowsOf);
        this.initialChecksum = adversarial.checksum();
        this.drafts = run.draftSteps() > 0 ? Optional.of(new Drafts()) : Optional.empty();
        this.state = RunState.initial(run);
    }

    /** Creates a generator that is trained with its architecture's optimiser. */
    public static CentralGenerator of(RunSettings run, Network network) {
        return new CentralGenerator(
                run, network, new RunNetworks(run).generator().optimizer(network.parameters()));
    }

    /** The network that the discriminators train, initialised from its seed. The caller closes it. */
    public static Network network(RunSettings run) {
        return new RunNetworks(run)
                .generator()
                .open(new Seed(run.seed()).at("generator weights").value());
    }

    /** Declares that a site's masks and answers are gone. Call it before restoring a snapshot or applying a record. */
    public void erase(SiteId site) {
        erased.add(site);
        masks.erase(site);
    }

    public boolean isErased(SiteId site) {
        return erased.contains(site);
    }

    /**
     * Reads the gradients of a committed record, so that it can be applied again.
     *
     * @throws LogLostException if {@link FoldStep#read} does, or the record trained while an erased site was in use.
     *     Even the other sites' steps then depend on that site, through its buffered answers and its style
     */
    public FoldStep read(FoldRecord record, RunLog log) {
        RunState after = state.with(record.members());
        boolean trains = !record.folds().isEmpty() || !record.batches().isEmpty();
        for (SiteId site : erased) {
            if (trains && (state.isInUse(site) || after.isInUse(site))) {
                throw new LogLostException(
                        "Step " + record.made().step() + " depends on site " + site + ", which has been erased.");
            }
        }
        return FoldStep.read(record, version(), log);
    }

    /**
     * Applies one journal record, during training or replay. Does not generate images.
     *
     * @return the record with the checksum of the resulting weights
     * @throws IllegalStateException if the record folds a batch that is not open
     * @throws CodedException ADG-303 if a weight became NaN or infinite, or the refiner has left its drafts behind
     */
    public FoldRecord apply(FoldStep step) {
        FoldRecord record = step.record();
        for (Fold fold : record.folds()) {
            if (!openOf(fold.batch().site()).contains(fold.batch())) {
                throw new IllegalStateException("The journal folds batch " + fold.batch() + ", which is not open");
            }
        }
        record.members().forEach(change -> masks.freeze(change.site(), change.masksEnd()));
        if (stage() == RunStage.DRAFTING) {
            foldIntoDraft(step);
        } else if (!record.folds().isEmpty()) {
            adversarial.descend(step, state);
        }

        RunState next = state.after(record);
        if (stage() == RunStage.DRAFTING && next.stage() == RunStage.ADVERSARIAL) {
            drafts.orElseThrow().training.finish();
            adversarial.beginAt(next.version().step());
        }
        state = next;

        if (stage() == RunStage.DRAFTING) {
            record.batches().forEach(drafts.orElseThrow().training::open);
        }
        if (!record.members().isEmpty()) {
            forgetStyles();
        }
        adversarial.retainFoldable(state);
        return record.withChecksum(checksum());
    }

    private void foldIntoDraft(FoldStep step) {
        Drafts own = drafts.orElseThrow();
        RunState joined = state.with(step.record().members());
        Map<SiteId, Double> shares = joined.draftShares(run.weighting());
        double progress = Math.min(1, (double) version().step() / joined.draftLength(run));
        step.record().drops().forEach(drop -> own.training.drop(drop.batch()));
        for (Fold fold : step.record().folds()) {
            own.training.fold(fold.batch(), step.corrections().get(fold.batch()).values(), shares, progress);
            own.isSamplerCurrent = false;
        }
        forgetStyles();
    }

    /** A borrowed style can change with the members. A replay has no cached passes, and would use the new one. */
    private void forgetStyles() {
        styles.clear();
        if (drafts.isPresent()) {
            adversarial.forgetPasses();
        }
    }

    /** Generates the batches that the last record opened. */
    public List<SyntheticBatch> generate(List<BatchId> batches) {
        if (stage() == RunStage.DRAFTING) {
            return batches.stream()
                    .map(batch -> drafts.orElseThrow().training.batch(batch, version()))
                    .toList();
        }
        return adversarial.generate(batches, state);
    }

    /** Derives the masks, patches and noise of a batch for the discriminator from the seed and the batch id. */
    private List<Row> rowsOf(BatchId batch) {
        SiteId site = batch.site();
        Seed seed = new Seed(run.seed()).at("noise").at(site.slug()).at(batch.sequence());
        List<Row> rows = new ArrayList<>();
        if (drafts.isEmpty()) {
            for (MaskUse use : masks.choose(batch, run.batchSize())) {
                long noise = seed.at(rows.size()).value();
                rows.add(new Row(use, GeneratorInput.ofMask(run, masks.patch(site, use), site, noise)));
            }
            return rows;
        }
        SplittableRandom random = seed.random();
        for (int row = 0; row < run.batchSize(); row++) {
            DraftPool.Entry chosen =
                    drafts.orElseThrow().pool().choose(style(site), batch.sequence() * run.batchSize() + row);
            MaskUse use = masks.withPatch(site, chosen.use(), new Seed(random.nextLong()));
            Condition condition = GeneratorInput.withDraft(
                    run, masks.patch(site, use), chosen.draft(), use.patch(run), style(site), random.nextLong());
            rows.add(new Row(use, condition));
        }
        return rows;
    }

    /** Returns a renderer with the averaged weights, which is valid until the next step. Do not close it. */
    public CaseRenderer renderer() {
        return new CaseRenderer(run, adversarial.averaged(), drafts.map(Drafts::sampler), NoiseSchedule.DEFAULT);
    }

    /** The averaged weights. */
    public NetworkFile averagedWeights() {
        return renderer().weights(Map.of());
    }

    /** Returns a member's style. */
    public Style style(SiteId site) {
        return styles.computeIfAbsent(site, own -> new Style(own, masks.hasBodies(own), draftStyle(own)));
    }

    private DraftStyle draftStyle(SiteId site) {
        Set<SiteId> learnt = state.learntByDraft(run.weighting());
        return drafts.map(own -> own.training.styles().ownOrBorrowed(site, learnt, state::draftAnswers))
                .orElse(DraftStyle.withoutDraft(masks.isGrey(site)));
    }

    /** Whether the run has a draft, but none of the denoisers that it has learnt from has answered for a class. */
    public boolean isMissingFromDraft(int classIndex) {
        Set<SiteId> learnt = state.learntByDraft(run.weighting());
        return drafts.filter(own -> !own.training.styles().hasAnswersFor(classIndex, learnt))
                .isPresent();
    }

    public RunSettings run() {
        return run;
    }

    public RunStage stage() {
        return state.stage();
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

    /**
     * Whether the answer to an open batch is still of use: a draft batch's until the draft is finished, and any other's
     * up to the staleness limit.
     */
    boolean canFold(BatchId batch) {
        return state.isDraft(batch) ? stage() == RunStage.DRAFTING : adversarial.hasVersion(state.generatedAt(batch));
    }

    /** A site's unanswered batches, oldest first. */
    public List<BatchId> openOf(SiteId site) {
        return state.openOf(site);
    }

    public MaskLibrary masks() {
        return masks;
    }

    /** The number of parameters that the discriminators' gradients train. */
    public int parameterCount() {
        return adversarial.parameterCount();
    }

    /** The loss of the draft network's latest update in this process, if there has been one. */
    public OptionalDouble draftLoss() {
        return drafts.map(own -> own.training.loss()).orElse(OptionalDouble.empty());
    }

    /** Whether this process's engine, given the same state, computes the next record bit for bit as it was recorded. */
    public boolean canReproduce(FoldRecord record) {
        return !record.isHandover()
                && (record.folds().isEmpty() || state.engine().equals(Engine.fingerprint()));
    }

    /** Checksum of the weights that the latest step has changed, or of the initial ones. */
    public long checksum() {
        if (version().step() == 0) {
            return initialChecksum;
        }
        return state.adversarialSteps() == 0 ? drafts.orElseThrow().training.checksum() : adversarial.checksum();
    }

    public RunState state() {
        return state;
    }

    /** Returns a snapshot that is valid until the next step. */
    public Snapshot<Saved> snapshot(long journalPosition) {
        Snapshot<List<Long>> ofAdversarial = adversarial.snapshot();
        Optional<Snapshot<DraftTraining.State>> ofDraft = drafts.map(own -> own.training.snapshot());
        Map<String, Supplier<float[]>> tensors = new TreeMap<>(ofAdversarial.tensors());
        ofDraft.ifPresent(snapshot -> tensors.putAll(snapshot.tensors()));
        var saved = new Saved(
                journalPosition,
                state,
                ofAdversarial.state(),
                ofDraft.map(Snapshot::state).orElse(null),
                members().keySet().stream()
                        .filter(site -> !isErased(site))
                        .collect(Collectors.toMap(site -> site, masks::hasBodies)),
                members().keySet().stream().filter(masks::isGrey).toList());
        return new Snapshot<>(saved, tensors);
    }

    /** Restores a snapshot and returns the journal position from which to continue. */
    public long restore(Snapshot<Saved> stored) {
        Snapshot<Saved> snapshot = without(erased, stored);
        Saved saved = snapshot.state();
        state = saved.run();
        members().forEach((site, member) -> masks.freeze(site, member.masksEnd()));
        styles.clear();
        adversarial.restore(new Snapshot<>(saved.earlierSteps(), snapshot.tensors()), state);
        drafts.ifPresent(own -> {
            own.training.restore(saved.draftOrNull(), snapshot::tensor);
            own.isSamplerCurrent = false;
        });
        return saved.journalPosition();
    }

    /** Returns a snapshot without these sites' buffers and styles. The weights keep what they have learnt. */
    public static Snapshot<Saved> without(Set<SiteId> sites, Snapshot<Saved> snapshot) {
        Snapshot<Saved> rest = snapshot;
        for (SiteId site : sites) {
            rest = new Snapshot<>(rest.state().without(site), DraftTraining.tensorsWithout(site, rest));
        }
        return rest;
    }

    /** Frees the networks that the generator has created itself. */
    @Override
    public void close() {
        drafts.ifPresent(Drafts::close);
    }

    /**
     * The JSON part of a snapshot.
     *
     * @param earlierSteps the steps whose weights are still needed by open batches
     * @param draftOrNull null in a run without a draft
     * @param hasBodies for all members that are not erased, needed to generate images from the snapshot
     * @param greySites those of them that have only grey images in a colour run
     */
    public record Saved(
            long journalPosition,
            RunState run,
            List<Long> earlierSteps,
            DraftTraining.State draftOrNull,
            Map<SiteId, Boolean> hasBodies,
            List<SiteId> greySites) {

        public Saved {
            hasBodies = Collections.unmodifiableMap(new TreeMap<>(hasBodies));
        }

        private Saved without(SiteId site) {
            Map<SiteId, Boolean> others = new TreeMap<>(hasBodies);
            others.remove(site);
            return new Saved(
                    journalPosition,
                    run,
                    earlierSteps,
                    draftOrNull == null ? null : draftOrNull.without(site),
                    others,
                    greySites.stream().filter(other -> !other.equals(site)).toList());
        }
    }

    /** The draft's training, the pre-trained network that guides it, and one with its averaged weights, which samples. */
    private final class Drafts {

        final DraftTraining training;
        boolean isSamplerCurrent;

        private final DenoisingNetwork network = DraftStyle.network(run).orElseThrow();
        private final DraftNetworks sampler = DraftNetworks.open(run).orElseThrow();
        private final DenoisingNetwork pretrained = DraftStyle.network(run).orElseThrow();
        private final DraftPool pool = new DraftPool(run, masks, sampler);

        Drafts() {
            training = new DraftTraining(run, masks, network, pretrained);
        }

        DraftNetworks sampler() {
            if (!isSamplerCurrent) {
                sampler.denoiser().parameters().assign(training.averagedWeights());
                pool.clear();
                isSamplerCurrent = true;
            }
            return sampler;
        }

        DraftPool pool() {
            sampler();
            return pool;
        }

        void close() {
            network.close();
            sampler.close();
            pretrained.close();
        }
    }
}
