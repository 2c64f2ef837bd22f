package org.asyndgan.generator.algorithm.folding;

import java.util.Collections;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.asyndgan.base.method.GeneratorKind;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.DraftLength;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.FoldRecord.MemberChange;
import org.asyndgan.protocol.FoldRecord.Status;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.RunStage;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteShare;
import org.asyndgan.protocol.SiteWeighting;

/**
 * The generator's state apart from its weights, accumulated from the journal's records.
 *
 * @param members every site that has ever joined, sorted by name
 * @param positions next offset to read in each site's gradient topic
 * @param engine fingerprint of the engine that computes the next step; empty before the first record
 * @param draftSteps the step at which the refiner begins, even if the draft {@linkplain #draftLength ends early}; 0 in a run without a draft
 * @param revision number of records that have changed members since the latest step
 */
public record RunState(
        GeneratorVersion version,
        Map<SiteId, Member> members,
        Map<SiteId, Long> positions,
        String engine,
        long draftSteps,
        int revision) {

    private static final double MIN_LEARNT = 0.1;

    public RunState {
        members = Collections.unmodifiableMap(new TreeMap<>(members));
        positions = Collections.unmodifiableMap(new TreeMap<>(positions));
    }

    static RunState initial(RunSettings run) {
        return new RunState(GeneratorVersion.INITIAL, Map.of(), Map.of(), "", run.draftSteps(), 0);
    }

    RunState after(FoldRecord record) {
        Map<SiteId, Member> after = new TreeMap<>(with(record.members()).members);
        record.folds()
                .forEach(fold -> after.compute(fold.batch().site(), (site, member) -> member.folding(fold, stage())));
        record.drops()
                .forEach(drop -> after.compute(drop.batch().site(), (site, member) -> member.closing(drop.batch())));
        long step = record.made().step();
        record.batches().forEach(batch -> after.compute(batch.site(), (site, member) -> member.opening(batch, step)));
        Map<SiteId, Long> read = new TreeMap<>(positions);
        read.putAll(record.positions());
        int revised = record.members().isEmpty() ? revision : revision + 1;
        return new RunState(
                record.made(),
                after,
                read,
                record.engine().isEmpty() ? engine : record.engine(),
                draftSteps,
                record.folds().isEmpty() ? revised : 0);
    }

    RunState with(List<MemberChange> changes) {
        Map<SiteId, Member> after = new TreeMap<>(members);
        for (MemberChange change : changes) {
            after.compute(
                    change.site(), (site, before) -> Member.after(change, Optional.ofNullable(before), version.step()));
        }
        return new RunState(version, after, positions, engine, draftSteps, revision);
    }

    public RunStage stage() {
        return members.isEmpty() ? RunStage.JOINING : RunStage.after(version.step(), draftSteps);
    }

    /** The steps that the draft takes with the denoisers of the sites that have joined so far. */
    public long draftLength(RunSettings run) {
        IntSummaryStatistics kept = members.values().stream()
                .mapToInt(Member::keptSteps)
                .filter(steps -> steps > 0)
                .summaryStatistics();
        return DraftLength.of(run, (int) kept.getCount(), kept.getSum());
    }

    /** The version after the next step. The draft's last step skips the numbers that it has not needed. */
    GeneratorVersion nextVersion(RunSettings run) {
        GeneratorVersion next = version.next();
        boolean endsDraft = version.step() < draftSteps && next.step() >= draftLength(run);
        return endsDraft ? new GeneratorVersion(version.epoch(), draftSteps) : next;
    }

    /** The number of sites whose own style the draft network has learnt, even if they have withdrawn since. */
    public int denoisers(SiteWeighting weighting) {
        return (int) members.keySet().stream()
                .filter(site -> hasTaught(site, Member::draft, weighting))
                .count();
    }

    long draftAnswers(SiteId member) {
        return members.get(member).draft().gradients();
    }

    /** Whether an open batch is a draft batch. */
    boolean isDraft(BatchId batch) {
        return generatedAt(batch) < draftSteps;
    }

    /** The number of steps that the discriminators' gradients have driven. */
    long adversarialSteps() {
        return Math.max(0, version.step() - draftSteps);
    }

    /**
     * The learning rate of the next such step. An async gradient is about as many steps late as batches are open, so with
     * many of them Muon's rate falls in proportion (Zhang et al. 2016). It follows their limit
     * and not their current number, which a site could lower by stalling.
     */
    public double learningRate(RunSettings run) {
        double rate = new RunNetworks(run).generatorRate().at(adversarialSteps(), run.steps() - draftSteps);
        if (run.generator().kind() == GeneratorKind.TRANSPOSED || run.mode() == FoldMode.SYNC) {
            return rate;
        }
        double open = (double) run.allowedStaleness(members.size()) / RunSettings.STALENESS_PER_OPEN_BATCH;
        return rate * Math.min(1, RunSettings.STABLE_OPEN_BATCHES / open);
    }

    /** Whether a member's next answer is the first of its discriminator, which has to warm up for it. */
    public boolean isWarmingUp(SiteId member) {
        return stage() == RunStage.ADVERSARIAL
                && members.get(member).contribution().gradients() == 0;
    }

    /** Whether a site has a part in the current stage. That of the draft has none for a member without a denoiser. */
    public boolean isNeeded(SiteId site) {
        return !members.containsKey(site) || stage().needsSite(members.get(site).hasDenoiser());
    }

    /** Whether a site is joined and gets batches in the current stage. */
    boolean isActive(SiteId site) {
        return has(site, Status.JOINED) && isNeeded(site);
    }

    public boolean has(SiteId site, Status status) {
        return members.containsKey(site) && members.get(site).status() == status;
    }

    /** Whether a site is a member whose masks and style may be used. */
    public boolean isInUse(SiteId site) {
        return members.containsKey(site) && members.get(site).status().allowsUse();
    }

    /** Returns the share π_j of each active site. The shares sum to 1. */
    Map<SiteId, Double> shares(SiteWeighting weighting) {
        return inStage(shares(weighting, this::isActive));
    }

    /** The draft uses the shares' square roots, because a small site needs as many answers per image as a large one. */
    private Map<SiteId, Double> inStage(Map<SiteId, Double> shares) {
        if (stage() != RunStage.DRAFTING) {
            return shares;
        }
        double total = shares.values().stream().mapToDouble(Math::sqrt).sum();
        Map<SiteId, Double> roots = new TreeMap<>(shares);
        roots.replaceAll((site, share) -> Math.sqrt(share) / total);
        return roots;
    }

    /** Whether the draft is finished, but every site that it has learnt from has withdrawn or is excluded. */
    boolean hasLostDraft(SiteWeighting weighting) {
        return draftSteps > 0
                && stage() == RunStage.ADVERSARIAL
                && learntByDraft(weighting).isEmpty();
    }

    private Map<SiteId, Double> shares(SiteWeighting weighting, Predicate<SiteId> isCounted) {
        Map<SiteId, Integer> images = new TreeMap<>();
        members.keySet().stream()
                .filter(isCounted)
                .forEach(site -> images.put(site, members.get(site).images()));
        return weighting.weigh(images);
    }

    /** Returns π_j among the sites with a denoiser whose answers may be used, whether they are present or not. */
    Map<SiteId, Double> draftShares(SiteWeighting weighting) {
        return inStage(shares(weighting, this::mayGetCases));
    }

    /**
     * Returns π_j among the sites that the generator has learnt, which are those of the data set. In a run with a draft,
     * that takes a denoiser: cases in a borrowed style add nothing, and no site has checked them.
     */
    public Map<SiteId, Double> learnt(SiteWeighting weighting) {
        Function<Member, Contribution> stage = draftSteps > 0 ? Member::draft : Member::contribution;
        return shares(
                weighting,
                site -> version.step() == 0 ? mayGetCases(site) : isInUse(site) && hasTaught(site, stage, weighting));
    }

    /** Whether a member can be among the {@link #learnt} sites when the run ends. */
    public boolean mayGetCases(SiteId site) {
        Member member = members.get(site);
        return isInUse(site)
                && (draftSteps == 0 || member.hasDenoiser() || member.draft().gradients() > 0);
    }

    /** The sites whose status allows their use, and whose style the draft network has learnt. */
    Set<SiteId> learntByDraft(SiteWeighting weighting) {
        return shares(
                        weighting,
                        site -> members.get(site).status().allowsUse() && hasTaught(site, Member::draft, weighting))
                .keySet();
    }

    /** Whether a site has had at least one gradient of a stage, and a tenth of its share of them or of their weight. */
    private boolean hasTaught(SiteId site, Function<Member, Contribution> stage, SiteWeighting weighting) {
        double minimum = MIN_LEARNT * shares(weighting, any -> true).get(site);
        Contribution own = stage.apply(members.get(site));
        return own.gradients() > 0
                && (own.gradients() >= minimum * sum(stage, Contribution::gradients)
                        || own.weight() >= minimum * sum(stage, Contribution::weight));
    }

    private double sum(Function<Member, Contribution> stage, ToDoubleFunction<Contribution> value) {
        return members.values().stream().map(stage).mapToDouble(value).sum();
    }

    /** What has been folded from a member in the current stage. */
    Contribution contribution(Member member) {
        return stage() == RunStage.DRAFTING ? member.draft() : member.contribution();
    }

    /** Returns the planned and actual share of every site that has ever joined, in the current stage. */
    Map<SiteId, SiteShare> siteShares(RunSettings run) {
        Map<SiteId, Double> learnt = learnt(run.weighting());
        double gradients = sum(this::contribution, Contribution::gradients);
        double weight = sum(this::contribution, Contribution::weight);
        double influence = sum(this::contribution, Contribution::influence);
        Map<SiteId, SiteShare> all = new TreeMap<>();
        inStage(shares(run.weighting(), site -> true)).forEach((site, planned) -> {
            Contribution own = contribution(members.get(site));
            double weighted = weight == 0 ? 0 : own.weight() / weight;
            double actual = run.mode() == FoldMode.SYNC ? weighted : own.gradients() / Math.max(1, gradients);
            double clipped = run.mode() == FoldMode.SYNC || influence == 0 ? weighted : own.influence() / influence;
            all.put(site, new SiteShare(planned, actual, clipped, learnt.getOrDefault(site, 0.0)));
        });
        return all;
    }

    /** A site's unanswered batches, oldest first. */
    List<BatchId> openOf(SiteId site) {
        Set<Long> open = members.containsKey(site) ? members.get(site).open().keySet() : Set.of();
        return open.stream().map(sequence -> new BatchId(site, sequence)).toList();
    }

    /** The step whose weights generated an open batch. */
    long generatedAt(BatchId batch) {
        return members.get(batch.site()).open().get(batch.sequence());
    }

    /** The open batches that are not too stale to be folded. */
    Set<BatchId> foldable(long maxStaleness) {
        return members.keySet().stream()
                .flatMap(site -> openOf(site).stream())
                .filter(batch -> version.step() - generatedAt(batch) <= maxStaleness)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Returns one new batch for each active site that has no open one, up to {@code max}. */
    List<BatchId> batchesForIdleSites(long max) {
        return members.keySet().stream()
                .filter(site -> isActive(site) && openOf(site).isEmpty())
                .map(site -> new BatchId(site, nextSequence(site)))
                .limit(max)
                .toList();
    }

    /** A site's next sequence number. Generator epoch n counts from (n - 1) · 2³², so numbers are never reused. */
    long nextSequence(SiteId site) {
        return Math.max(members.get(site).nextSequence(), (version.epoch() - 1L) << Integer.SIZE);
    }
}
