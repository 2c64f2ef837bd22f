package org.asyndgan.core.generator;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.asyndgan.core.protocol.BatchId;
import org.asyndgan.core.protocol.FoldRecord;
import org.asyndgan.core.protocol.FoldRecord.MemberChange;
import org.asyndgan.core.protocol.FoldRecord.Status;
import org.asyndgan.core.protocol.GeneratorVersion;
import org.asyndgan.core.protocol.PrivacyStatement;
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.core.protocol.SiteWeighting;
import org.asyndgan.core.protocol.WeightsOrigin;

/**
 * The generator's state apart from its weights, accumulated from the journal's records.
 *
 * @param members every site that has ever joined, sorted by name
 * @param positions next offset to read in each site's gradient topic
 */
record RunState(GeneratorVersion version, Map<SiteId, Member> members, Map<SiteId, Long> positions) {

    static final RunState INITIAL = new RunState(GeneratorVersion.INITIAL, Map.of(), Map.of());

    RunState {
        members = Collections.unmodifiableMap(new TreeMap<>(members));
        positions = Collections.unmodifiableMap(new TreeMap<>(positions));
    }

    RunState after(FoldRecord record) {
        Map<SiteId, Member> after = new TreeMap<>(with(record.members()).members);
        Stream.concat(
                        record.folds().stream().map(FoldRecord.Fold::batch),
                        record.drops().stream().map(FoldRecord.Drop::batch))
                .forEach(batch -> after.compute(batch.site(), (site, member) -> member.closing(batch)));
        long step = record.made().step();
        record.batches().forEach(batch -> after.compute(batch.site(), (site, member) -> member.opening(batch, step)));
        Map<SiteId, Long> read = new TreeMap<>(positions);
        read.putAll(record.positions());
        return new RunState(record.made(), after, read);
    }

    RunState with(List<MemberChange> changes) {
        Map<SiteId, Member> after = new TreeMap<>(members);
        for (MemberChange change : changes) {
            after.compute(
                    change.site(), (site, before) -> Member.after(change, Optional.ofNullable(before), version.step()));
        }
        return new RunState(version, after, positions);
    }

    /** This run's contribution to the weights, with the privacy of its weakest site; empty until a site has joined. */
    Optional<WeightsOrigin> origin() {
        boolean morphed = members.values().stream().allMatch(Member::morphed);
        return members.values().stream()
                .map(Member::privacy)
                .reduce(PrivacyStatement::weaker)
                .map(weakest -> WeightsOrigin.ofRun(members.size(), version.step(), morphed, weakest));
    }

    boolean has(SiteId site, Status status) {
        return members.containsKey(site) && members.get(site).status() == status;
    }

    /** Returns the share π_j of each joined site. The shares sum to 1. */
    Map<SiteId, Double> shares(SiteWeighting weighting) {
        Map<SiteId, Integer> images = new TreeMap<>();
        members.forEach((site, member) -> images.put(site, member.images()));
        images.keySet().removeIf(site -> !has(site, Status.JOINED));
        return weighting.weigh(images);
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

    /** A site's next sequence number. Generator epoch n counts from (n - 1) · 2³², so numbers are never reused. */
    long nextSequence(SiteId site) {
        return Math.max(members.get(site).nextSequence(), (version.epoch() - 1L) << Integer.SIZE);
    }
}
