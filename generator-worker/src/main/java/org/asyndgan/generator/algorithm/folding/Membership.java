package org.asyndgan.generator.algorithm.folding;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.FoldRecord.MemberChange;
import org.asyndgan.protocol.FoldRecord.Status;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.RunStage;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteManifest;
import org.asyndgan.protocol.port.Arrival;

/**
 * Derives the {@link Status} of each site from its manifests, the operator's decisions and the journal.
 *
 * <p>A site joins when its manifest and all its masks have arrived. The first step waits for sites that are silent,
 * awaiting approval or training their denoiser, but not for sites in any other {@link ParticipationState}. The first rule that applies decides:
 *
 * <pre>
 * status       begins when the site                      ends when it
 * SUSPENDED    exceeds a topic's budget                  never
 * WITHDRAWN    declines the run, or is erased            joins again, unless it is erased
 * QUARANTINED  stops with an unresolved copy alarm       joins again
 * REVOKED      is revoked                                is admitted again
 * LEFT         reports another state, or is not invited  joins again and is invited
 * ABSENT       is late, as defined by the FoldPolicy     answers
 * JOINED       otherwise
 * </pre>
 *
 * Not thread-safe.
 */
final class Membership {

    private final CentralGenerator generator;
    private final Set<SiteId> invited;
    private final TopicBudgets budgets;
    private final Predicate<SiteId> isAbsent;
    private final Set<SiteId> revoked = new HashSet<>();
    private final Map<SiteId, SiteManifest> manifests = new TreeMap<>();
    private final Map<SiteId, Participation> participations = new TreeMap<>();
    private final Map<SiteId, CopyCheckStatus> copyChecks = new TreeMap<>();

    /** Each site's latest decision on the use of its data: JOINED, WITHDRAWN or QUARANTINED. */
    private final Map<SiteId, Status> consents = new HashMap<>();

    Membership(
            CentralGenerator generator, Collection<SiteId> invited, TopicBudgets budgets, Predicate<SiteId> isAbsent) {
        this.generator = generator;
        this.invited = new TreeSet<>(invited);
        this.budgets = budgets;
        this.isAbsent = isAbsent;
    }

    void takeManifest(SiteId site, SiteManifest manifest) {
        Participation participation = manifest.participation();
        if (invited.contains(site)) {
            participations.put(site, participation);
        }
        if (!manifest.isStateOnly()) {
            manifests.put(site, manifest);
            copyChecks.merge(site, manifest.copyCheck(), CopyCheckStatus::and);
        }
        // A full manifest may also carry an alarm that the site has since resolved.
        boolean hasUnresolvedAlarm = participation.equals(Participation.COPY_ALARM)
                || (manifest.isStateOnly() && manifest.copyCheck() == CopyCheckStatus.ALARM);
        if (hasUnresolvedAlarm) {
            copyChecks.put(site, CopyCheckStatus.ALARM);
        }
        if (participation.is(ParticipationState.JOINED)) {
            consents.put(site, Status.JOINED);
        } else if (participation.is(ParticipationState.DECLINED)) {
            consents.put(site, Status.WITHDRAWN);
        } else if (hasUnresolvedAlarm) {
            consents.put(site, Status.QUARANTINED);
        }
    }

    /** A site that is not invited stays revoked, because the generator has stopped reading its manifests. */
    void takeRevocation(Arrival.Revoked revocation) {
        if (revocation.isRevoked()) {
            revoked.add(revocation.site());
        } else if (invited.contains(revocation.site())) {
            revoked.remove(revocation.site());
        }
    }

    /** Returns the changes that the journal does not have yet. */
    List<MemberChange> changes() {
        return known().stream()
                .map(site -> generator.members().containsKey(site) ? changeOf(site) : joining(site))
                .flatMap(Optional::stream)
                .toList();
    }

    /** The members, and the sites that have backed their number of images with masks. */
    private Set<SiteId> known() {
        Set<SiteId> known = new TreeSet<>(manifests.keySet());
        known.removeIf(site -> !hasAllMasks(site));
        known.addAll(generator.members().keySet());
        return known;
    }

    private Optional<MemberChange> joining(SiteId site) {
        SiteManifest manifest = manifests.get(site);
        long masksEnd = generator.masks().end(site);
        var change = new MemberChange(
                site,
                Status.JOINED,
                manifest.images(),
                copyChecks.get(site),
                masksEnd,
                manifest.hasDenoiser(),
                manifest.keptSteps());
        return statusOf(site) == Status.JOINED ? Optional.of(change) : Optional.empty();
    }

    private Optional<MemberChange> changeOf(SiteId site) {
        Member member = generator.members().get(site);
        var copyCheck = member.copyCheck().and(copyChecks.getOrDefault(site, member.copyCheck()));
        boolean hasDenoiser = manifests.containsKey(site) ? manifests.get(site).hasDenoiser() : member.hasDenoiser();
        int keptSteps = manifests.containsKey(site) ? manifests.get(site).keptSteps() : member.keptSteps();
        var change = new MemberChange(
                site, statusOf(site), member.images(), copyCheck, member.masksEnd(), hasDenoiser, keptSteps);
        return change.status() == member.status()
                        && hasDenoiser == member.hasDenoiser()
                        && copyCheck == member.copyCheck()
                ? Optional.empty()
                : Optional.of(change);
    }

    /** The status that a site has, or will have once its manifest and masks have arrived. */
    private Status statusOf(SiteId site) {
        if (budgets.isBarred(site) || generator.state().has(site, Status.SUSPENDED)) {
            return Status.SUSPENDED;
        }
        Status consent = consentOf(site);
        if (consent != Status.JOINED) {
            return consent;
        }
        if (revoked.contains(site)) {
            return Status.REVOKED;
        }
        if (stateOf(site) != ParticipationState.JOINED || !invited.contains(site)) {
            return Status.LEFT;
        }
        return isAbsent.test(site) ? Status.ABSENT : Status.JOINED;
    }

    /** Falls back on the journal, because compaction keeps only a site's latest manifest. */
    private Status consentOf(SiteId site) {
        if (generator.isErased(site)) {
            return Status.WITHDRAWN;
        }
        if (consents.containsKey(site)) {
            return consents.get(site);
        }
        Member member = generator.members().get(site);
        return member != null && member.status().lacksConsent() ? member.status() : Status.JOINED;
    }

    /** A site that has not sent a manifest yet is expected to join. */
    private ParticipationState stateOf(SiteId site) {
        return participations.getOrDefault(site, Participation.JOINED).state();
    }

    private boolean hasAllMasks(SiteId site) {
        return manifests.containsKey(site)
                && generator.masks().received(site) >= manifests.get(site).masks();
    }

    /** Returns the active sites or, before the first record, the sites that may still join. */
    List<SiteId> expected() {
        boolean hasBegun = generator.stage() != RunStage.JOINING;
        return (hasBegun ? generator.members().keySet() : invited)
                .stream()
                        .filter(generator.state()::isNeeded)
                        .filter(site -> statusOf(site) == Status.JOINED || (!hasBegun && isPreparing(site)))
                        .toList();
    }

    /** Whether every site that may still take part has said that it has no denoiser. Their masks need not have arrived. */
    boolean haveAllJoinedWithoutDenoiser() {
        List<SiteId> sites = invited.stream()
                .filter(site -> !revoked.contains(site) && stateOf(site).mayTakePart())
                .toList();
        return !sites.isEmpty() && sites.stream().allMatch(this::hasJoinedWithoutDenoiser);
    }

    private boolean hasJoinedWithoutDenoiser(SiteId site) {
        return stateOf(site) == ParticipationState.JOINED
                && manifests.containsKey(site)
                && !manifests.get(site).hasDenoiser();
    }

    /** The sites that are not active yet, but may soon be. After the first step, a silent site is no longer counted. */
    Set<SiteId> aboutToJoin() {
        Set<SiteId> sites = new TreeSet<>();
        for (SiteId site : invited) {
            boolean isNew = !generator.members().containsKey(site) && statusOf(site) == Status.JOINED;
            if (isPreparing(site) || (isNew && (generator.version().step() == 0 || manifests.containsKey(site)))) {
                sites.add(site);
            }
        }
        return sites;
    }

    /** Whether a site is about to join: it awaits approval, or trains its denoiser. */
    private boolean isPreparing(SiteId site) {
        ParticipationState state = stateOf(site);
        return (state == ParticipationState.AWAITING_APPROVAL || state == ParticipationState.TRAINING)
                && mayTakePart(site);
    }

    private boolean mayTakePart(SiteId site) {
        return invited.contains(site)
                && generator.state().isNeeded(site)
                && !revoked.contains(site)
                && statusOf(site) != Status.SUSPENDED
                && !(generator.members().containsKey(site) && consentOf(site) == Status.WITHDRAWN)
                && stateOf(site).mayTakePart();
    }

    /** A configured quorum is not reduced for paused sites, only when too few sites are still able to take part. */
    long quorum() {
        if (generator.run().quorum() == 0) {
            return expected().size();
        }
        return invited.stream()
                .filter(this::mayTakePart)
                // A site that has not joined may never have a denoiser.
                .filter(site -> generator.members().containsKey(site)
                        || generator.stage().needsSite(/* hasDenoiser= */ false))
                .limit(generator.run().quorum())
                .count();
    }

    /** Whether an expected site has approved the run and shared all its masks. */
    boolean isReady(SiteId site) {
        return hasAllMasks(site) && !isPreparing(site);
    }

    long joinedOrPreparing() {
        return invited.stream()
                .filter(generator.state()::isNeeded)
                .filter(site -> statusOf(site) == Status.JOINED || isPreparing(site))
                .count();
    }

    /**
     * Returns the sites that are not present if together they hold more than half of the images, and otherwise none.
     * Sites that can no longer take part are not counted, so they never block a run.
     */
    Set<SiteId> missingMajority(Predicate<Status> isPresent) {
        Set<SiteId> missing = new TreeSet<>();
        long presentImages = 0;
        long missingImages = 0;
        for (SiteId site : known()) {
            if (isPresent.test(statusOf(site)) && generator.state().isNeeded(site)) {
                presentImages += imagesOf(site);
            } else if (mayTakePart(site)) {
                missingImages += imagesOf(site);
                missing.add(site);
            }
        }
        return missingImages > presentImages ? missing : Set.of();
    }

    private int imagesOf(SiteId site) {
        Member member = generator.members().get(site);
        return member == null ? manifests.get(site).images() : member.images();
    }

    /** The latest reported state of each invited site. */
    Map<SiteId, Participation> participations() {
        return Collections.unmodifiableMap(participations);
    }
}
