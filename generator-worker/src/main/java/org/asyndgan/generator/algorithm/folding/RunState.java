package org.asyndgan.generator.algorithm.folding;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.asyndgan.generator.algorithm.image.Painter;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.ClassStatistics;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.FoldRecord.MemberChange;
import org.asyndgan.protocol.FoldRecord.Status;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.PrivacyStatement;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteShare;
import org.asyndgan.protocol.SiteWeighting;
import org.asyndgan.protocol.WeightsOrigin;

/**
 * The generator's state apart from its weights, accumulated from the journal's records.
 *
 * @param members every site that has ever joined, sorted by name
 * @param positions next offset to read in each site's gradient topic
 * @param engine fingerprint of the engine that computes the next step; empty before the first record
 * @param revision number of records that have changed members since the latest step
 */
public record RunState(
        GeneratorVersion version,
        Map<SiteId, Member> members,
        Map<SiteId, Long> positions,
        String engine,
        int revision) {

    static final RunState INITIAL = new RunState(GeneratorVersion.INITIAL, Map.of(), Map.of(), "", 0);

    private static final double MIN_LEARNT = 0.1;

    public RunState {
        members = Collections.unmodifiableMap(new TreeMap<>(members));
        positions = Collections.unmodifiableMap(new TreeMap<>(positions));
    }

    RunState after(FoldRecord record) {
        Map<SiteId, Member> after = new TreeMap<>(with(record.members()).members);
        record.folds().forEach(fold -> after.compute(fold.batch().site(), (site, member) -> member.folding(fold)));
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
                record.folds().isEmpty() ? revised : 0);
    }

    RunState with(List<MemberChange> changes) {
        Map<SiteId, Member> after = new TreeMap<>(members);
        for (MemberChange change : changes) {
            after.compute(
                    change.site(), (site, before) -> Member.after(change, Optional.ofNullable(before), version.step()));
        }
        return new RunState(version, after, positions, engine, revision);
    }

    /** This run's contribution to the weights, with the privacy of its weakest site; empty until a site has joined. */
    Optional<WeightsOrigin> origin() {
        return members.values().stream()
                .map(Member::privacy)
                .reduce(PrivacyStatement::weaker)
                .map(weakest -> WeightsOrigin.ofRun(members.size(), version.step(), weakest));
    }

    /**
     * Returns the painter of a site's style. What the site has not published comes from the largest site that has.
     * Class 0 is air at sites that share body masks and includes the patient at others, so the two groups do not mix.
     */
    Painter painter(RunSettings run, SiteId style, boolean sharesBodies) {
        ClassStatistics fallback = usableStatistics().stream()
                .filter(other -> !run.image().body() || other.hasClass(BodyMask.BODY) == sharesBodies)
                .reduce(ClassStatistics.NONE, ClassStatistics::completedBy);
        ClassStatistics own = members.containsKey(style) ? members.get(style).statistics() : ClassStatistics.NONE;
        return new Painter(run.channels(), own, fallback);
    }

    /** The published statistics of the sites whose data may be used, largest site first. */
    List<ClassStatistics> usableStatistics() {
        return members.values().stream()
                .filter(member ->
                        member.status().allowsUse() && !member.statistics().equals(ClassStatistics.NONE))
                .sorted(Comparator.comparingInt(Member::images).reversed())
                .map(Member::statistics)
                .toList();
    }

    public boolean has(SiteId site, Status status) {
        return members.containsKey(site) && members.get(site).status() == status;
    }

    /** Returns the share π_j of each joined site. The shares sum to 1. */
    Map<SiteId, Double> shares(SiteWeighting weighting) {
        return shares(weighting, site -> has(site, Status.JOINED));
    }

    private Map<SiteId, Double> shares(SiteWeighting weighting, Predicate<SiteId> isCounted) {
        Map<SiteId, Integer> images = new TreeMap<>();
        members.keySet().stream()
                .filter(isCounted)
                .forEach(site -> images.put(site, members.get(site).images()));
        return weighting.weigh(images);
    }

    /**
     * Returns π_j among the sites that the generator has learnt: those whose status allows their use, and that have
     * had at least a tenth of their share of all members' gradients or weight. After the first step, that takes at
     * least one gradient.
     */
    public Map<SiteId, Double> learnt(SiteWeighting weighting) {
        Map<SiteId, Double> planned = shares(weighting, site -> true);
        double gradients = sum(Contribution::gradients);
        double weight = sum(Contribution::weight);
        return shares(weighting, site -> {
            Contribution own = members.get(site).contribution();
            return members.get(site).status().allowsUse()
                    && (own.gradients() > 0 || gradients == 0)
                    && (own.gradients() >= MIN_LEARNT * planned.get(site) * gradients
                            || own.weight() >= MIN_LEARNT * planned.get(site) * weight);
        });
    }

    private double sum(ToDoubleFunction<Contribution> value) {
        return members.values().stream()
                .map(Member::contribution)
                .mapToDouble(value)
                .sum();
    }

    /** The learnt sites that have left or are absent. */
    Set<SiteId> away(SiteWeighting weighting) {
        Set<SiteId> away = new TreeSet<>(members.keySet());
        away.removeIf(site ->
                has(site, Status.JOINED) || members.get(site).contribution().gradients() == 0);
        if (!away.isEmpty()) {
            away.retainAll(learnt(weighting).keySet());
        }
        return away;
    }

    /** Returns the planned and actual share of every site that has ever joined. */
    Map<SiteId, SiteShare> siteShares(RunSettings run) {
        Map<SiteId, Double> learnt = learnt(run.weighting());
        double gradients = sum(Contribution::gradients);
        double weight = sum(Contribution::weight);
        Map<SiteId, SiteShare> all = new TreeMap<>();
        shares(run.weighting(), site -> true).forEach((site, planned) -> {
            Contribution own = members.get(site).contribution();
            double clipped = weight == 0 ? 0 : own.weight() / weight;
            double actual = run.mode() == FoldMode.SYNC ? clipped : own.gradients() / Math.max(1, gradients);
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
                .collect(Collectors.toSet());
    }

    /** Returns one new batch for each joined site that has no open one, up to {@code max}. */
    List<BatchId> batchesForIdleSites(long max) {
        return members.keySet().stream()
                .filter(site -> has(site, Status.JOINED) && openOf(site).isEmpty())
                .map(site -> new BatchId(site, nextSequence(site)))
                .limit(max)
                .toList();
    }

    /** A site's next sequence number. Generator epoch n counts from (n - 1) · 2³², so numbers are never reused. */
    long nextSequence(SiteId site) {
        return Math.max(members.get(site).nextSequence(), (version.epoch() - 1L) << Integer.SIZE);
    }
}
