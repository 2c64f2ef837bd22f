package org.asyndgan.discriminator.page;

import io.micronaut.context.annotation.Requires;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.Produces;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.asyndgan.base.CodedException;
import org.asyndgan.discriminator.approval.AuditEntry;
import org.asyndgan.discriminator.approval.AuditEvent;
import org.asyndgan.discriminator.approval.SiteDecisions;
import org.asyndgan.discriminator.status.RunOverview;
import org.asyndgan.discriminator.status.SiteStatus;
import org.asyndgan.runtime.telemetry.ConnectionHealth;
import org.asyndgan.runtime.telemetry.WorkerHealth;

/** Serves a site's page and its JSON API. The browser caches no data. */
@Requires(env = "site")
@Controller("/")
@ExecuteOn(TaskExecutors.BLOCKING)
record SiteController(SiteView view, SiteDecisions decisions, WorkerHealth health, ConnectionHealth connections) {

    @Get
    HttpResponse<byte[]> page() {
        return PageFiles.of(PageFiles.INDEX);
    }

    @Get("/page/{+name}")
    HttpResponse<byte[]> file(@PathVariable String name) {
        return PageFiles.of(name);
    }

    /** Returns the site's status, without chart series and images. */
    @Get("/api/site")
    PageStatus site() {
        Instant now = Instant.now();
        var status = new SiteStatus(decisions.log());
        List<RunOverview> runs = status.runs();
        return new PageStatus(
                status.label(runs),
                SiteStatus.current(runs).map(RunOverview::run).orElse(""),
                runs.stream()
                        .map(run -> RunCard.of(run, decisions.review(run.run()), now))
                        .toList(),
                view.summary(now),
                decisions.pause().orElse(null),
                health.waitingFor(),
                connections.problems());
    }

    @Get("/api/series")
    Series.Table series() {
        return view.series();
    }

    /** Renders an image; {@code kind} is mask, overlay, synthetic, real (for the same mask) or nearest. */
    @Get("/api/images/{number}/{row}/{kind}.png")
    @Produces(MediaType.IMAGE_PNG)
    Optional<byte[]> image(@PathVariable long number, @PathVariable int row, @PathVariable String kind) {
        return view.image(number, row).flatMap(scored -> view.real().flatMap(real -> real.png(scored, kind)));
    }

    /** Renders one of the denoiser's closest reconstructions; {@code kind} is mask, real or reconstruction. */
    @Get("/api/reconstructions/{rank}/{kind}.png")
    @Produces(MediaType.IMAGE_PNG)
    Optional<byte[]> reconstruction(@PathVariable int rank, @PathVariable String kind) {
        return view.reconstruction(rank).flatMap(slice -> view.real().flatMap(real -> real.png(slice, kind)));
    }

    /** Returns the site's alarms and the latest entries of its audit log, omitting superseded counts. */
    @Get("/api/audit")
    Audit audit() {
        List<AuditEntry> entries = new ArrayList<>(decisions.log().entries());
        Collections.reverse(entries);
        Set<String> counted = new HashSet<>();
        return new Audit(
                decisions.log().site(),
                decisions.alarmAdvice(),
                latestAlarm(),
                decisions.log().file().toString(),
                view.refusals(),
                copyAlarms(),
                entries.stream()
                        .filter(entry -> entry.type() != AuditEvent.SENT || counted.add(entry.sha256()))
                        .toList());
    }

    /** Handles the choices take-part, pause and leave. Returns 507 if a pause took effect but could not be saved. */
    @Post("/api/participation/{choice}")
    HttpStatus choose(@PathVariable String choice, @QueryValue(defaultValue = "") String by) {
        return switch (choice) {
            case "take-part" -> {
                decisions.resume(author(by));
                yield HttpStatus.OK;
            }
            case "pause", "leave" -> {
                var type = choice.equals("pause") ? AuditEvent.PAUSED : AuditEvent.SHUT_DOWN;
                try {
                    decisions.log().appendRestriction(AuditEntry.of(type, author(by), ""));
                    yield HttpStatus.OK;
                } catch (CodedException e) {
                    yield HttpStatus.INSUFFICIENT_STORAGE;
                }
            }
            default -> HttpStatus.NOT_FOUND;
        };
    }

    /** Ends the site's alarms, unless the latest is another than the one that the person has seen. */
    @Post("/api/alarms/acknowledge")
    HttpResponse<String> acknowledge(@QueryValue String latestAlarm, @QueryValue(defaultValue = "") String by) {
        if (latestAlarm.isEmpty() || !latestAlarm.equals(latestAlarm())) {
            return conflict("The site's alarms have changed since the page showed them. Read them again.");
        }
        decisions.acknowledge(author(by), "");
        return HttpResponse.ok();
    }

    private String latestAlarm() {
        List<AuditEntry> alarms = decisions.log().history().alarms();
        return alarms.isEmpty() ? "" : alarms.getLast().at();
    }

    /** Returns the example masks of a review, unless another review has replaced it. */
    @Get("/api/runs/{run}/masks.png")
    @Produces(MediaType.IMAGE_PNG)
    Optional<byte[]> masks(@PathVariable String run, @QueryValue String sha256) {
        return decisions.review(run).sha256().equals(sha256)
                ? decisions.examples().png(run)
                : Optional.empty();
    }

    /** Returns the real and the synthetic image of a run's latest copy alarm. */
    @Get("/api/runs/{run}/copy-alarm.png")
    @Produces(MediaType.IMAGE_PNG)
    Optional<byte[]> copyAlarm(@PathVariable String run) throws IOException {
        return copyAlarms().containsKey(run)
                ? Optional.of(Files.readAllBytes(decisions.log().layout().copyAlarmPicture(run)))
                : Optional.empty();
    }

    /** The time of the latest copy alarm's picture in epoch milliseconds, for each run that has one. */
    private Map<String, Long> copyAlarms() {
        Map<String, Long> times = new TreeMap<>();
        for (AuditEntry seen : decisions.log().history().openRuns()) {
            File picture = decisions.log().layout().copyAlarmPicture(seen.run()).toFile();
            if (picture.exists()) {
                times.put(seen.run(), picture.lastModified());
            }
        }
        return times;
    }

    @Post("/api/runs/{run}/approve")
    void approve(@PathVariable String run, @QueryValue String sha256, @QueryValue(defaultValue = "") String by) {
        decisions.approve(run, sha256, author(by));
    }

    @Post("/api/runs/{run}/decline")
    void decline(@PathVariable String run, @QueryValue(defaultValue = "") String by) {
        decisions.decline(run, author(by), "");
    }

    @io.micronaut.http.annotation.Error
    HttpResponse<String> refused(CodedException e) {
        return conflict(e.getMessage());
    }

    private static HttpResponse<String> conflict(String message) {
        return HttpResponse.<String>status(HttpStatus.CONFLICT)
                .contentType(MediaType.TEXT_PLAIN_TYPE)
                .body(message);
    }

    private static String author(String name) {
        return (name.isBlank() ? "someone" : name.strip()) + " (page)";
    }

    /**
     * The audit view, with the latest entry first.
     *
     * @param alarms describes each alarm that nobody has acknowledged
     * @param latestAlarm the time of the latest of them; empty if there is none
     */
    record Audit(
            String site,
            List<String> alarms,
            String latestAlarm,
            String file,
            Map<String, String> refusals,
            Map<String, Long> copyAlarms,
            List<AuditEntry> entries) {}

    /**
     * The status that the page polls.
     *
     * @param current the name of the run that matters most; empty if there is none
     * @param pause the entry that has paused the site; null if it is not paused
     * @param waitingFor what the worker is waiting for
     * @param disconnections why the brokers or the registry cannot be reached
     */
    record PageStatus(
            String state,
            String current,
            List<RunCard> runs,
            SiteView.Summary site,
            AuditEntry pause,
            String waitingFor,
            List<String> disconnections) {}
}
