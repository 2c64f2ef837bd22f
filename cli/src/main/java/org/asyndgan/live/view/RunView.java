package org.asyndgan.live.view;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.asyndgan.protocol.EventData;
import org.asyndgan.protocol.EventData.Alerts;
import org.asyndgan.protocol.EventData.Drafted;
import org.asyndgan.protocol.EventData.Published;
import org.asyndgan.protocol.EventData.SiteChanged;
import org.asyndgan.protocol.EventData.SiteStatus;
import org.asyndgan.protocol.EventData.Started;
import org.asyndgan.protocol.EventData.Stepped;
import org.asyndgan.protocol.EventData.Trained;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.Preview;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.protocol.RunEvent;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.RunStage;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runtime.page.ClassColours;
import org.asyndgan.runtime.page.Series;

/** The state of a run shown on the live page. A single thread adds each record once; any thread may read. */
public final class RunView {

    /** The page shows an alert if the run takes no step, or a site sends no answer, for this long. */
    static final Duration OVERDUE = Duration.ofMinutes(2);

    static final int MAX_SERIES = 4096;

    private static final int POINTS = 1024;
    private static final long MAX_PREVIEW_BYTES = 96L << 20;

    private final RunSettings run;
    private final Series series = new Series(POINTS, MAX_SERIES);
    private final Series segmentation = new Series(POINTS, MAX_SERIES);
    private final ProbeImages previews = new ProbeImages(MAX_PREVIEW_BYTES);
    private final WorkerMessages messages = new WorkerMessages();
    private final Map<String, SiteStatistics> sites = new TreeMap<>();
    private final Set<String> datasetWarnings = new LinkedHashSet<>();
    private List<String> stall = List.of();
    private final Map<String, String> provenance = new TreeMap<>();
    private GeneratorVersion version = GeneratorVersion.INITIAL;
    private Optional<EventData.Round> round = Optional.empty();
    private boolean isPublished;
    private RunStage stage = RunStage.JOINING;
    private double stepsPerSecond = Double.NaN;
    private Optional<Instant> lastStep = Optional.empty();
    private Optional<Instant> lastRecord = Optional.empty();

    /** Creates a view that lists the given sites even before they join. */
    public RunView(RunSettings run, Collection<SiteId> sites) {
        this.run = run;
        sites.forEach(this::site);
        run.values().forEach((name, value) -> provenance.put("run " + name, value.toString()));
    }

    public RunSettings run() {
        return run;
    }

    /** Adds an event whose source the transport has verified. Site events never affect series. */
    public synchronized void event(RunEvent event) {
        messages.add(event);
        if (!(event.data() instanceof SiteStatus)) {
            centralEvent(event);
        }
    }

    private void centralEvent(RunEvent event) {
        seen(event.at());
        EventData data = event.data();
        if (data instanceof Started started) {
            stall = List.of();
            provenance.put("generator parameters", Long.toString(started.parameters()));
            provenance.put("generator engine", started.engine());
            provenance.put("generator java", started.javaVersion());
        } else if (data instanceof Stepped stepped) {
            plot(series, event);
            stepsPerSecond = stepped.stepsPerSecond();
        } else if (data instanceof Drafted drafted) {
            plot(series, event);
            stepsPerSecond = drafted.stepsPerSecond();
        } else if (data instanceof Trained) {
            plot(segmentation, event);
        } else if (data instanceof EventData.Round now) {
            round = Optional.of(now);
        } else if (data instanceof SiteChanged change) {
            site(change.site()).participates(change.participation());
        } else if (data instanceof Alerts alerts && alerts.kind() == Alerts.Kind.DATASET_WARNING) {
            datasetWarnings.addAll(alerts.messages());
        } else if (data instanceof Alerts alerts) {
            stall = alerts.messages();
        } else if (data instanceof Published published) {
            isPublished |= published.isComplete();
        }
    }

    private static void plot(Series target, RunEvent event) {
        Scalars scalars = Scalars.of(event);
        long at = event.at().toEpochMilli();
        scalars.values().forEach((name, value) -> target.put(name, scalars.step(), at, value));
    }

    /** Adds a journal record written at the given time. */
    public synchronized void record(FoldRecord record, Instant at) {
        seen(at);
        version = record.made();
        stage = RunStage.after(version.step(), run.draftSteps());
        record.members().forEach(change -> site(change.site()).changed(change, stage, run.draftSteps() > 0, at));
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

        return new RunSummary(
                run.name(),
                state(now),
                isFinished() ? "" : describeStage(),
                version.step(),
                run.steps(),
                version.epoch(),
                Double.isFinite(stepsPerSecond) ? stepsPerSecond : null,
                lastRecord
                        .map(at -> Math.max(0, Duration.between(at, now).toMillis()))
                        .orElse(null),
                rows,
                previews.steps(),
                previews.probes(run.isRgb()),
                ClassColours.of(run).legend(),
                alerts(now, rows),
                messages.latest(),
                new TreeMap<>(provenance),
                series.names(),
                segmentation.names(),
                round.map(this::describe)
                        .orElse(List.of("No site has scored the data set yet, so it is unvalidated.")));
    }

    private List<String> describe(EventData.Round now) {
        String awaited = now.awaited().stream().map(SiteId::slug).collect(Collectors.joining(", "));
        List<String> lines = new ArrayList<>(now.results());
        lines.add(
                0,
                awaited.isEmpty()
                        ? "The trainer has finished."
                        : "The sites are " + RoundNetwork.describe(now.round(), run) + ". The trainer waits for "
                                + awaited + ".");
        return lines;
    }

    private boolean isFinished() {
        return version.step() >= run.steps();
    }

    private String describeStage() {
        return switch (stage) {
            case JOINING -> "";
            case DRAFTING -> "draft, until step " + run.draftSteps();
            case ADVERSARIAL -> run.draftSteps() > 0 ? "refiner" : "generator, without a draft";
        };
    }

    private boolean isStalled(Instant now) {
        return !isFinished()
                && lastStep.filter(at -> at.plus(OVERDUE).isBefore(now)).isPresent();
    }

    private String state(Instant now) {
        if (isFinished()) {
            return isPublished ? "published" : "finished";
        }
        if (lastStep.isEmpty() && sites.values().stream().anyMatch(SiteStatistics::isTraining)) {
            return "training at the sites";
        }
        if (lastStep.isEmpty() || !stall.isEmpty()) {
            return "waiting for sites";
        }
        return isStalled(now) ? "no step" : "training";
    }

    private List<String> alerts(Instant now, List<RunSummary.SiteRow> rows) {
        List<String> alerts = new ArrayList<>();
        String overdue = " for more than " + OVERDUE.toMinutes() + " minutes.";
        if (!isPublished) {
            alerts.addAll(stall);
        }
        if (isStalled(now)) {
            alerts.add("No step" + overdue + " The generator's /health shows what it is waiting for.");
        }
        for (RunSummary.SiteRow row : rows) {
            if (row.state().equals("suspended")) {
                alerts.add("Site " + row.site()
                        + " was suspended for invalid records. Run \"asyndgan dead-letters\" to list them.");
            } else if (row.state().equals("absent") && !isFinished()) {
                alerts.add("Site " + row.site() + " has stopped answering."
                        + (stall.isEmpty() ? " The run continues without it until its next answer." : "")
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
        round.ifPresent(latest -> alerts.addAll(latest.warnings()));
        alerts.addAll(datasetWarnings);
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
