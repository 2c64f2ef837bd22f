package org.asyndgan.cli.progress;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import me.tongfei.progressbar.ConsoleProgressBarConsumer;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import org.asyndgan.imaging.dataset.WarningCode;
import org.asyndgan.imaging.inspect.Inspection;
import org.asyndgan.segmentation.evaluation.ExperimentObserver;

/** Prints a command's stages with a progress bar, or a line every 4 s if there is no terminal. Thread-safe. */
public final class Screen implements ExperimentObserver, AutoCloseable {

    private static final Duration LINE_INTERVAL = Duration.ofSeconds(4);
    private static final Duration MAX_SILENCE = Duration.ofMillis(4500);
    private static final int MAX_BAR_WIDTH = 160;

    private final PrintStream out;
    private final InstantSource clock;
    private final boolean isTerminal;
    private final Instant start;
    private ProgressBar bar;

    /** The time of the stage's first progress update, from which the rate is computed; null until then. */
    private Instant firstSeen;

    private long firstDone;
    private Instant nextLine;
    private Instant lastLine;
    private boolean isClosed;

    Screen(PrintStream out, InstantSource clock, boolean isTerminal) {
        this.out = out;
        this.clock = clock;
        this.isTerminal = isTerminal;
        this.start = clock.instant();
        this.lastLine = start;
    }

    /** Opens a screen on standard output, in UTF-8 regardless of the locale. */
    public static Screen open() {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        Screen screen = new Screen(out, InstantSource.system(), Boolean.getBoolean("org.asyndgan.terminal"));
        screen.watchSilence();
        return screen;
    }

    private synchronized void watchSilence() {
        if (!isClosed) {
            breakSilence();
            CompletableFuture.delayedExecutor(250, TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(this::watchSilence);
        }
    }

    /** Shows that a stage without a progress bar is still running. */
    synchronized void breakSilence() {
        if (bar == null && clock.instant().isAfter(lastLine.plus(MAX_SILENCE))) {
            note("...");
        }
    }

    @Override
    public synchronized void stage(String what) {
        firstSeen = null;
        line(what);
    }

    @Override
    public synchronized void note(String what) {
        line("  " + what);
    }

    /**
     * Prints the remarks and warnings about a data set.
     *
     * @throws org.asyndgan.imaging.dataset.DatasetException ADG-220 for serious warnings unless they are ignored
     */
    public void show(Inspection inspection, Set<WarningCode> accepted) {
        inspection.remarks().forEach(this::note);
        inspection.requireAccepted(accepted);
        inspection.warnings().forEach(warning -> note(warning.toString()));
    }

    @Override
    public synchronized void progress(String unit, long done, long total, String details) {
        Instant now = clock.instant();
        if (firstSeen == null) {
            firstSeen = now;
            firstDone = done;
            nextLine = now.plus(LINE_INTERVAL);
        }
        if (isTerminal) {
            bar = bar == null ? newBar(unit, done, total) : bar;
            bar.stepTo(done).setExtraMessage(" " + details);
        } else if (!now.isBefore(nextLine) || (done >= total && !nextLine.equals(Instant.MAX))) {
            nextLine = done < total ? now.plus(LINE_INTERVAL) : Instant.MAX;
            note((unit + " " + done + "/" + total + rate(done, total, now) + "  " + details).strip());
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        closeBar();
    }

    private void closeBar() {
        if (bar != null) {
            bar.close();
            bar = null;
        }
    }

    private String rate(long done, long total, Instant now) {
        double perSecond = (done - firstDone)
                * 1000.0
                / Math.max(1, Duration.between(firstSeen, now).toMillis());
        String left = done < total ? ", " + time(Math.round((total - done) / perSecond)) + " left" : "";
        return perSecond > 0 ? String.format(Locale.ROOT, "  %.1f/s", perSecond) + left : "";
    }

    private ProgressBar newBar(String unit, long done, long total) {
        return new ProgressBarBuilder()
                .setTaskName("      ")
                .setInitialMax(total)
                .startsFrom(done, Duration.ZERO)
                .setUnit(" " + unit, 1)
                .showSpeed()
                .setMaxRenderedLength(MAX_BAR_WIDTH)
                .setConsumer(new ConsoleProgressBarConsumer(out))
                .build();
    }

    private void line(String text) {
        closeBar();
        lastLine = clock.instant();
        out.println("[" + time(Duration.between(start, clock.instant()).toSeconds()) + "] " + text);
    }

    private static String time(long seconds) {
        return seconds < 3600
                ? String.format(Locale.ROOT, "%d:%02d", seconds / 60, seconds % 60)
                : String.format(Locale.ROOT, "%d:%02d:%02d", seconds / 3600, seconds / 60 % 60, seconds % 60);
    }
}
