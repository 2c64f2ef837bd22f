package org.asyndgan.cli.progress;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import me.tongfei.progressbar.ConsoleProgressBarConsumer;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressState;
import org.asyndgan.base.Progress;
import org.asyndgan.imaging.dataset.WarningCode;
import org.asyndgan.imaging.inspect.Inspection;
import org.asyndgan.segmentation.evaluation.ExperimentObserver;

/**
 * Prints a command's stages. A terminal shows one progress bar with the time left below the current stage; other output
 * gets a line after each of the stage's first three quarters. Thread-safe.
 */
public final class Screen implements ExperimentObserver, AutoCloseable {

    private static final int PARTS = 4;
    private static final Duration MIN_LINE_INTERVAL = Duration.ofSeconds(5);
    private static final int BAR_WIDTH = 24;
    private static final String ERASE_LINE = "\r\033[K";

    private final PrintStream out;
    private final InstantSource clock;
    private final boolean isTerminal;
    private final Instant start;
    private ProgressBar bar;

    /** What the current bar counts; empty before the stage's first update. Another unit starts another bar. */
    private String currentUnit = "";

    /** The progress from which the rate is computed. */
    private long firstDone;

    /** The time of the stage's first advance, which a warm-up or a replay often delays; null until then. */
    private Instant firstAdvance;

    private long printedPart;
    private Instant lastLine;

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
        var screen = new Screen(out, InstantSource.system(), Boolean.getBoolean("org.asyndgan.terminal"));
        Progress.showOn((unit, done, total) -> screen.progress(unit, done, total, ""));
        return screen;
    }

    @Override
    public synchronized void stage(String what) {
        currentUnit = "";
        line(what);
    }

    @Override
    public synchronized void note(String what) {
        line("  " + what);
    }

    /** Prints a command's result after an empty line, without the time. */
    public synchronized void result(List<String> lines) {
        removeBar();
        out.println();
        lines.forEach(out::println);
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
        long part = PARTS * done / Math.max(1, total);
        if (!unit.equals(currentUnit) || part < printedPart) {
            currentUnit = unit;
            firstAdvance = null;
            firstDone = done;
            printedPart = part;
        } else if (firstAdvance == null && done > firstDone) {
            firstDone = done;
            firstAdvance = now;
        }
        String status = (done + " of " + total + " " + unit + timeLeft(done, total, now) + "  " + details).strip();
        if (isTerminal) {
            bar = bar == null ? newBar(total) : bar;
            bar.maxHint(total).stepTo(done).setExtraMessage(status);
        } else if (part > printedPart && done < total && !now.isBefore(lastLine.plus(MIN_LINE_INTERVAL))) {
            printedPart = part;
            note(status);
        }
    }

    /** Removes the progress bar. */
    @Override
    public synchronized void close() {
        Progress.hide();
        removeBar();
    }

    private void removeBar() {
        if (bar != null) {
            bar.close();
            bar = null;
            out.print(ERASE_LINE);
        }
    }

    private String timeLeft(long done, long total, Instant now) {
        if (done <= firstDone || done >= total) {
            return "";
        }
        double seconds = Duration.between(firstAdvance, now).toMillis() / 1000.0;
        return ", " + time((long) Math.ceil(seconds * (total - done) / (done - firstDone))) + " left";
    }

    private ProgressBar newBar(long total) {
        return new ProgressBarBuilder()
                .setInitialMax(total)
                .setUpdateIntervalMillis(500)
                .continuousUpdate()
                .setRenderer(Screen::render)
                .setConsumer(new SameLineConsumer(out))
                .build();
    }

    private static String render(ProgressState state, int columns) {
        int filled = (int) (BAR_WIDTH * state.getNormalizedProgress());
        String text =
                "         [" + "#".repeat(filled) + "-".repeat(BAR_WIDTH - filled) + "] " + state.getExtraMessage();
        return text + " ".repeat(Math.max(0, columns - text.length()));
    }

    private void line(String text) {
        removeBar();
        lastLine = clock.instant();
        out.println("[" + time(Duration.between(start, lastLine).toSeconds()) + "] " + text);
    }

    private static String time(long seconds) {
        return seconds < 3600
                ? String.format(Locale.ROOT, "%d:%02d", seconds / 60, seconds % 60)
                : String.format(Locale.ROOT, "%d:%02d:%02d", seconds / 3600, seconds / 60 % 60, seconds % 60);
    }

    /** Stays on the bar's line when it is closed, so that the next line can take its place. */
    private static final class SameLineConsumer extends ConsoleProgressBarConsumer {

        SameLineConsumer(PrintStream out) {
            super(out);
        }

        @Override
        public void close() {}
    }
}
