package org.asyndgan.live.view;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.asyndgan.core.protocol.FoldRecord;
import org.asyndgan.core.protocol.GeneratorVersion;
import org.asyndgan.core.protocol.Preview;
import org.asyndgan.core.protocol.RunEvent;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.imaging.dataset.SiteName;
import org.asyndgan.worker.page.Series;

/** The state of a run shown on the live page. A single thread adds each record once; any thread may read. */
public final class RunView {

    /** The page shows an alert if the run takes no step, or a site sends no answer, for this long. */
    static final Duration OVERDUE = Duration.ofMinutes(2);

    static final int MAX_SERIES = 4096;

    private static final int POINTS = 1024;
    private static final int MAX_DIFFERENCES = 10;
    private static final int MAX_SCORES = 16;
    private static final long MAX_PREVIEW_BYTES = 96L << 20;
    private static final String SITE = "site/";

    private final RunSettings run;
    private final Series series = new Series(POINTS, MAX_SERIES);
    private final Series segmentation = new Series(POINTS, MAX_SERIES);
    private final ProbeImages previews = new ProbeImages(MAX_PREVIEW_BYTES);
    private final WorkerMessages messages = new WorkerMessages();
    private final Map<String, SiteStatistics> sites = new TreeMap<>();
    private final Deque<Map<String, Double>> scores = new ArrayDeque<>();
    private final List<String> differences = new ArrayList<>();
    private GeneratorVersion version = GeneratorVersion.INITIAL;
    private boolean isPublished;
    private Optional<String> stall = Optional.empty();
    private String bottleneck = "";
    private Optional<Double> stepsPerSecond = Optional.empty();
    private Optional<Instant> lastStep = Optional.empty();
    private Optional<Instant> lastRecord = Optional.empty();

    /** Creates a view that lists the given sites even before they join. */
    public RunView(RunSettings run, Collection<SiteId> sites) {
        this.run = run;
        sites.forEach(this::site);
    }

    /** Whether the previews' channels are red, green and blue. */
    public boolean isRgb() {
        return run.isRgb();
    }

    /** Adds an event whose source the transport has verified. Site events never affect series or scores. */
    public synchronized void event(RunEvent event) {
        boolean isFromSite = event.source().startsWith(SITE);
        messages.add(event, isFromSite);
        if (!isFromSite) {
            centralEvent(event);
        } else if (event.texts().containsKey("privacy")) {
            site(new SiteId(event.source().substring(SITE.length())))
                    .reportedPrivacy(event.texts().get("privacy"));
        }
    }

    private void centralEvent(RunEvent event) {
        seen(event.at());
        switch (event.type()) {
            case "stepped" -> {
                plot(series, event.step(), event);
                stepsPerSecond = Optional.ofNullable(event.values().get("stepsPerSecond"))
                        .filter(Double::isFinite);
            }
            case "trained", "validated" ->
                plot(
                        segmentation,
                        event.values().getOrDefault("segmentationStep", 0.0).longValue(),
                        event);
            case "scored" -> scored(new TreeMap<>(event.values()));
            case "participation" ->
                Optional.ofNullable(event.texts().get("site"))
                        .filter(SiteName::isAllowed)
                        .ifPresent(name -> site(new SiteId(name))
                                .participates(
                                        event.texts().getOrDefault("state", ""),
                                        event.texts().getOrDefault("reason", "")));
            case "stalled" -> stall = Optional.ofNullable(event.texts().get("reason"));
            case "unstalled", "started" -> stall = Optional.empty();
            case "paced" -> bottleneck = event.texts().getOrDefault("reason", "");
            case "compared" -> differences.clear();
            case "sitesDiffer" -> {
                if (differences.size() < MAX_DIFFERENCES) {
                    differences.add(event.texts().getOrDefault("reason", ""));
                }
            }
            case "published" -> isPublished = true;
            default -> {}
        }
    }

    private static void plot(Series target, long step, RunEvent event) {
        event.values().forEach((name, value) -> {
            if (!name.equals("steps") && !name.startsWith("folds.") && !name.startsWith("pending.")) {
                target.put(name, Math.max(0, step), event.at().toEpochMilli(), value);
            }
        });
    }

    /** Records a score. A run may have several trainers, and a restarted trainer sends its score again. */
    private void scored(Map<String, Double> score) {
        score.values().removeIf(value -> !Double.isFinite(value));
        scores.remove(score);
        scores.addLast(score);
        if (scores.size() > MAX_SCORES) {
            scores.removeFirst();
        }
    }

    /** Adds a journal record written at the given time. */
    public synchronized void record(FoldRecord record, Instant at) {
        seen(at);
        version = record.made();
        record.members().forEach(change -> site(change.site()).changed(change, at));
        record.folds().forEach(fold -> site(fold.batch().site()).folded(fold, at));
        record.drops().forEach(drop -> site(drop.batch().site()).dropped(drop, at));
        record.batches().forEach(batch -> site(batch.site()).generated(batch, at));
        if (!record.folds().isEmpty()) {
            lastStep = Optional.of(at);
        }
    }

    /** Adds a preview. */
    public synchronized void preview(Preview preview) {
        previews.put(preview);
    }

    private SiteStatistics site(SiteId site) {
        return sites.computeIfAbsent(site.slug(), name -> new SiteStatistics());
    }

    private void seen(Instant at) {
        lastRecord = Optional.of(lastRecord.filter(at::isBefore).orElse(at));
    }

    public synchronized RunSummary summary(Instant now) {
        List<RunSummary.SiteRow> rows = new ArrayList<>();
        sites.forEach((name, site) -> rows.add(site.row(name, now, isFinished() ? lastStep : Optional.empty())));

        Map<String, String> provenance = messages.provenance();
        run.values().forEach((name, value) -> provenance.put("run " + name, value.toString()));
        return new RunSummary(
                run.name(),
                state(now),
                version.step(),
                run.steps(),
                version.epoch(),
                stepsPerSecond.orElse(null),
                lastRecord
                        .map(at -> Math.max(0, Duration.between(at, now).toMillis()))
                        .orElse(null),
                List.copyOf(scores),
                rows,
                previews.steps(),
                previews.probes(isRgb()),
                alerts(now, rows),
                messages.latest(),
                provenance,
                series.names(),
                segmentation.names());
    }

    private boolean isFinished() {
        return version.step() >= run.steps();
    }

    private boolean isStalled(Instant now) {
        return !isFinished()
                && lastStep.filter(at -> at.plus(OVERDUE).isBefore(now)).isPresent();
    }

    private String state(Instant now) {
        if (isFinished() && !scores.isEmpty()) {
            return "scored";
        }
        if (isFinished()) {
            return isPublished ? "published" : "finished";
        }
        if (lastStep.isEmpty() || stall.isPresent()) {
            return "waiting for sites";
        }
        return isStalled(now) ? "no step" : "training";
    }

    private List<String> alerts(Instant now, List<RunSummary.SiteRow> rows) {
        List<String> alerts = new ArrayList<>();
        String overdue = " for more than " + OVERDUE.toMinutes() + " minutes.";
        stall.filter(reason -> !isPublished).ifPresent(alerts::add);
        if (isStalled(now)) {
            alerts.add("No step" + overdue + " The generator's /health shows what it is waiting for.");
        }
        for (RunSummary.SiteRow row : rows) {
            if (row.state().equals("suspended")) {
                alerts.add("Site " + row.site()
                        + " was suspended for invalid records. Run \"asyndgan dead-letters\" to list them.");
            } else if (row.state().equals("absent") && !isFinished()) {
                alerts.add("Site " + row.site() + " has stopped answering."
                        + (stall.isPresent() ? "" : " The run continues without it until its next answer.")
                        + " Check its /health and its log.");
            } else if (row.state().equals("withdrawn")) {
                alerts.add("Site " + row.site() + " has withdrawn. Its masks and style are left out of the data set.");
            } else if (row.state().equals("quarantined")) {
                alerts.add("Site " + row.site() + " has an unresolved copy alarm. Its masks and style are left out of"
                        + " the data set unless it resumes before that is published.");
            } else if (row.state().equals("awaiting approval") && lastStep.isEmpty()) {
                alerts.add(
                        "Site " + row.site() + " has not approved the run yet. Ask it to approve or decline, or restart"
                                + " the generator with --without " + row.site() + ".");
            } else if (row.state().equals("no answer") && state(now).equals("training")) {
                // The journal records answers only while training is advancing.
                alerts.add("Site " + row.site() + " has not answered" + overdue);
            }
        }
        if (!bottleneck.isEmpty() && state(now).equals("training")) {
            alerts.add(bottleneck);
        }
        alerts.addAll(differences);
        return alerts;
    }

    /** Returns the named series, or all series if the list is empty. */
    public synchronized Series.Table series(List<String> names) {
        return series.table(names);
    }

    /** Returns the minimum, maximum and mean of one kind of series across all sites. */
    public synchronized Series.Table across(String kind) {
        return series.across(kind);
    }

    /** Returns the segmentation trainer's series, indexed by its own step count. */
    public synchronized Series.Table segmentation() {
        return segmentation.table(List.of());
    }

    public synchronized Optional<Preview> previewAt(long step, int probe) {
        return previews.at(step, probe);
    }
}
