package org.asyndgan.generator.worker;

import static org.asyndgan.runtime.telemetry.EventType.debug;
import static org.asyndgan.runtime.telemetry.EventType.info;
import static org.asyndgan.runtime.telemetry.EventType.warn;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.generator.algorithm.GeneratorLoop;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.RunEvent.SiteChanged;
import org.asyndgan.protocol.RunEvent.Stalled;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runtime.telemetry.EventType;
import org.asyndgan.runtime.telemetry.Telemetry;

/** Reports what the generator waits for: the sites' states, and a stalled run. */
final class WaitTelemetry {

    private static final EventType PARTICIPATION = info("participation")
            .gauge("asyndgan.generator.site.training", "training", "site")
            .problem("state of {site}", "{problem}");
    private static final EventType SITE_PROGRESS = debug("siteProgress");
    private static final EventType STALLED =
            warn("stalled").gauge("asyndgan.generator.stalled", "stalled").problem("sites", "{reason}");
    private static final EventType UNSTALLED =
            info("unstalled").gauge("asyndgan.generator.stalled", "stalled").problem("sites", "");

    private final RunSettings run;
    private final Telemetry telemetry;
    private final Map<SiteId, Participation> participations = new HashMap<>();
    private String stall = "";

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
                        .publishing(new SiteChanged(site, participation))
                        .emit();
            } else {
                reportParticipation(site, participation);
            }
        });
        Set<SiteId> missing = loop.missingSites();
        reportStall(stallOf(loop, missing));
        Set<SiteId> named = missing.isEmpty() ? loop.awaited() : missing;
        telemetry.health().waitFor(named.isEmpty() ? "a participating site" : "sites " + names(named));
    }

    private void reportParticipation(SiteId site, Participation participation) {
        String advice = participation.is(ParticipationState.AWAITING_APPROVAL)
                ? "; the run cannot start until it decides. Ask the site to approve or decline run " + run.name()
                        + ", or restart the generator with --without " + site
                : "";
        boolean isTraining = participation.is(ParticipationState.TRAINING);
        telemetry
                .event(PARTICIPATION)
                .publishing(new SiteChanged(site, participation))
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
                    + " The run continues if such a site resumes, joins or approves the run again. If no site has one, which their logs explain, stop it and start a"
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
                    + names(missing) + ". (" + ErrorCode.RUN_STALLED + ")";
        }
        return "";
    }

    private void reportStall(String reason) {
        if (reason.equals(stall)) {
            return;
        }
        stall = reason;
        if (reason.isEmpty()) {
            telemetry.event(UNSTALLED).with("stalled", 0).emit();
        } else {
            telemetry
                    .event(STALLED)
                    .publishing(new Stalled(reason))
                    .with("stalled", 1)
                    .with("reason", reason)
                    .emit();
        }
    }

    static String names(Set<SiteId> sites) {
        return sites.stream().map(SiteId::slug).collect(Collectors.joining(","));
    }
}
