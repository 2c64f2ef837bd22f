package org.asyndgan.generator.worker;

import static org.asyndgan.runtime.telemetry.EventType.debug;
import static org.asyndgan.runtime.telemetry.EventType.info;
import static org.asyndgan.runtime.telemetry.EventType.warn;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.generator.algorithm.GeneratorLoop;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.protocol.EventData.Alerts;
import org.asyndgan.protocol.EventData.SiteChanged;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runtime.telemetry.EventType;
import org.asyndgan.runtime.telemetry.Telemetry;

/** Reports what the generator waits for: the sites' states, a stalled run, and the site that limits its pace. */
final class WaitTelemetry {

    private static final EventType PARTICIPATION = info("participation")
            .published()
            .gauge("asyndgan.generator.site.training", "training", "site")
            .problem("state of {site}", "{problem}");
    private static final EventType SITE_PROGRESS = debug("siteProgress").publishedWithoutText();
    private static final EventType STALLED = warn("stalled")
            .published()
            .gauge("asyndgan.generator.stalled", "stalled")
            .problem("sites", "{reason}");
    private static final EventType UNSTALLED = info("unstalled")
            .published()
            .gauge("asyndgan.generator.stalled", "stalled")
            .problem("sites", "");
    private static final EventType SLOWDOWN =
            debug("slowdown").gauge("asyndgan.generator.site.slowdown", "slowdown", "site");
    private static final EventType PACED = debug("paced").publishedWithoutText().problem("pace of the run", "{reason}");
    private static final EventType BOTTLENECK = info("bottleneck").published();

    private final RunSettings run;
    private final Telemetry telemetry;
    private final Map<SiteId, Participation> participations = new HashMap<>();
    private final Bottleneck bottleneck = new Bottleneck();
    private Set<SiteId> awaited = Set.of();
    private String stall = "";
    private long pollEndNanos;

    WaitTelemetry(RunSettings run, Telemetry telemetry) {
        this.run = run;
        this.telemetry = telemetry;
    }

    void beginPoll(GeneratorLoop loop) {
        loop.participations().forEach((site, participation) -> {
            Participation before = participations.put(site, participation);
            if (participation.equals(before)) {
                return;
            }
            if (before != null && before.is(ParticipationState.TRAINING) && participation.is(before.state())) {
                telemetry
                        .event(SITE_PROGRESS)
                        .data(new SiteChanged(site, participation))
                        .emit();
            } else {
                reportParticipation(site, participation);
            }
        });
        Set<SiteId> missing = loop.missingSites();
        reportStall(stallOf(loop, missing));
        awaited = loop.awaited();
        Set<SiteId> named = missing.isEmpty() ? awaited : missing;
        telemetry.health().waitFor(named.isEmpty() ? "a participating site" : "sites " + names(named));
    }

    /** Accounts for the time since the previous poll. A poll that did work may first have blocked for its record. */
    void endPoll(int work, long blockedNanos) {
        long elapsed = System.nanoTime() - pollEndNanos;
        pollEndNanos += elapsed;
        bottleneck.elapsed(elapsed, work == 0 ? elapsed : blockedNanos, awaited);
    }

    private void reportParticipation(SiteId site, Participation participation) {
        String advice = participation.is(ParticipationState.AWAITING_APPROVAL)
                ? "; the run cannot start until it decides. Ask the site to approve or decline run " + run.name()
                        + ", or restart the generator with --without " + site
                : "";
        boolean isTraining = participation.is(ParticipationState.TRAINING);
        telemetry
                .event(PARTICIPATION)
                .data(new SiteChanged(site, participation))
                .with("site", site)
                .with("state", participation.state().label())
                .with("reason", participation.reason())
                .metered("training", isTraining ? 1 : 0)
                .local(
                        "problem",
                        participation.is(ParticipationState.JOINED) || isTraining
                                ? ""
                                : "site " + site + " " + participation + advice)
                .emit();
    }

    /** Returns why the run cannot continue, or an empty string if it can. */
    private static String stallOf(GeneratorLoop loop, Set<SiteId> missing) {
        if (loop.maskRefusal().isPresent()) {
            return "The run waits for " + names(loop.awaited())
                    + ", because the masks of the other sites do not suffice. "
                    + loop.maskRefusal().get().getMessage();
        }
        if (loop.lacksDenoisers()) {
            return "The run is stalled: its images come from a draft, but no site with a denoiser takes part."
                    + " Each site's log says why it has none. The run continues if such a site joins, approves the run again or resumes. Otherwise stop it and start a"
                    + " new run with --preset paper, which needs no denoiser. ("
                    + ErrorCode.RUN_STALLED + ")";
        }
        if (loop.lacksSites() && loop.isFinished()) {
            return "The data set is not published: every site that the generator has learnt has withdrawn, has an"
                    + " unresolved copy alarm or is excluded. Ask the sites to approve or resume, or stop the"
                    + " generator. (" + ErrorCode.RUN_STALLED
                    + ")";
        }
        if (loop.lacksSites()) {
            return "The run is stalled: too few sites are participating or about to join. Ask the sites to approve or"
                    + " resume, add others with --sites, or create a run that their policies allow. ("
                    + ErrorCode.RUN_STALLED + ")";
        }
        if (!missing.isEmpty()) {
            return "The run waits for " + names(missing) + ", because less than half of the data is present. Ask the"
                    + " sites to reconnect, resume or decline, or restart the generator with --without "
                    + names(missing) + ". (" + ErrorCode.DATA_MISSING + ")";
        }
        return "";
    }

    private void reportStall(String reason) {
        if (reason.equals(stall)) {
            return;
        }
        stall = reason;
        if (reason.isEmpty()) {
            telemetry
                    .event(UNSTALLED)
                    .data(Alerts.of(Alerts.Kind.STALL))
                    .with("stalled", 0)
                    .emit();
        } else {
            telemetry
                    .event(STALLED)
                    .data(Alerts.of(Alerts.Kind.STALL, reason))
                    .with("stalled", 1)
                    .with("reason", reason)
                    .emit();
        }
    }

    /** Reports the current figures after each window, but logs only when the limiting site changes. */
    void reportPace(FoldRecord record, CentralGenerator generator) {
        Optional<SiteId> before = bottleneck.limiting();
        Set<SiteId> joined = new HashSet<>(generator.members().keySet());
        joined.removeIf(site -> generator.members().get(site).status() != FoldRecord.Status.JOINED
                || !generator.state().isNeeded(site));
        Map<SiteId, Double> slowdowns = bottleneck.stepped(record.folds().size(), joined);
        if (slowdowns.isEmpty()) {
            return;
        }
        generator.members().keySet().forEach(site -> telemetry
                .event(SLOWDOWN)
                .with("site", site)
                .with("slowdown", slowdowns.getOrDefault(site, 1.0))
                .emit());
        Optional<String> advice = bottleneck.limiting().map(site -> adviceOn(site, slowdowns.get(site)));
        telemetry
                .event(PACED)
                .data(new Alerts(Alerts.Kind.PACE, advice.stream().toList()))
                .with("reason", advice.orElse(""))
                .emit();
        if (!bottleneck.limiting().equals(before)) {
            String reason = advice.orElse("No single site limits the run any longer.");
            telemetry
                    .event(BOTTLENECK)
                    .data(Alerts.of(Alerts.Kind.BOTTLENECK_CHANGED, reason))
                    .with("reason", reason)
                    .emit();
        }
    }

    private String adviceOn(SiteId site, double slowdown) {
        return String.format(
                Locale.ROOT,
                "Site %1$s limits the run, which would be up to %2$.1f times as fast if the site kept up with the others."
                        + " Give it more cores or a GPU, or, in a federation, restart the generator with --without %1$s,"
                        + " which continues with the others. If its network is slow, use %3$s in the next run.",
                site,
                slowdown,
                run.mode() == FoldMode.SYNC ? "--mode async" : "a higher --max-staleness");
    }

    static String names(Set<SiteId> sites) {
        return sites.stream().map(SiteId::slug).collect(Collectors.joining(","));
    }
}
