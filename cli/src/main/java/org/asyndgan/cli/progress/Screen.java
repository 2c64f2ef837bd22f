package org.asyndgan.cli.progress;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.Timer;
import java.util.TimerTask;
import me.tongfei.progressbar.ConsoleProgressBarConsumer;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressState;
import org.asyndgan.base.Progress;
import org.asyndgan.base.TimeLeft;
import org.asyndgan.imaging.inspect.Inspection;
import org.asyndgan.imaging.problem.WarningCode;
import org.asyndgan.runs.dataset.ProgressDisplay;

/**
 * Prints a command's stages. A terminal shows one progress bar with the time left below the current stage; other output
 * gets a line after each of the stage's first three quarters, and at least one per minute. Thread-safe.
 */
public final class Screen implements ProgressDisplay, AutoCloseable {

    private static final int PARTS = 4;
    private static final Duration MIN_LINE_INTERVAL = Duration.ofSeconds(5);
    private static final Duration MAX_SILENCE = Duration.ofSeconds(50);

    /** Work in the background is shown only if the stage itself has not advanced for this long. */
    private static final Duration STALLED = Duration.ofSeconds(10);

    private static final int BAR_WIDTH = 24;
    private static final String ERASE_LINE = "\r\033[K";

    private final PrintStream out;
    private final InstantSource clock;
    private final boolean isTerminal;
    private final Instant start;
    private ProgressBar bar;

    /** The loops of the current stage, by what they count. */
    private final Map<String, Loop> loops = new HashMap<>();

    private final Timer timer = new Timer("screen", /* isDaemon= */ true);

    /** The latest progress of the current stage; empty before there is any. */
    private String status = "";

    private Instant lastAdvance = Instant.MIN;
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
        screen.timer.schedule(
                new TimerTask() {
                    @Override
                    public void run() {
                        screen.breakSilence();
                    }
                },
                0,
                MIN_LINE_INTERVAL.toMillis());
        return screen;
    }

    /** Starts a stage, such as {@code U-Net on real-all}. */
    @Override
    public synchronized void stage(String what) {
        loops.clear();
        status = "";
        lastAdvance = Instant.MIN;
        line(what);
    }

    /** Prints a result or remark within the stage. */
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
     * @throws org.asyndgan.imaging.problem.DatasetException ADG-220 for serious warnings unless they are ignored
     */
    public void show(Inspection inspection, Set<WarningCode> accepted) {
        inspection.remarks().forEach(this::note);
        inspection.requireAccepted(accepted);
        inspection.warnings().forEach(warning -> note(warning.toString()));
    }

    /**
     * Shows progress within the stage; may be called at every step.
     *
     * @param unit the unit of work, such as {@code steps}
     * @param details extra text, such as the losses; may be empty
     */
    @Override
    public synchronized void progress(String unit, long done, long total, String details) {
        Instant now = clock.instant();
        Loop loop = loops.computeIfAbsent(unit, first -> new Loop(done, total));
        long previousPart = loop.part;
        if (loop.advance(done, total) || status.isEmpty()) {
            lastAdvance = now;
            show(loop.describe(unit, now) + "  " + details, done, total);
        }
        if (!isTerminal && loop.part > previousPart && done < total) {
            if (now.isBefore(lastLine.plus(MIN_LINE_INTERVAL))) {
                loop.part = previousPart;
            } else {
                note(status);
            }
        }
    }

    /** Takes the progress of another thread, which is shown while the stage waits for it. */
    public synchronized void background(String unit, long done, long total) {
        Instant now = clock.instant();
        Loop loop = loops.computeIfAbsent(unit, first -> new Loop(done, total));
        loop.advance(done, total);
        String text = loop.describe(unit, now);
        if (done < total && now.isAfter(lastAdvance.plus(STALLED))) {
            show(text, done, total);
        }
    }

    private void show(String text, long done, long total) {
        status = text.strip();
        if (isTerminal) {
            bar = bar == null ? newBar(total) : bar;
            bar.maxHint(total).stepTo(done).setExtraMessage(status);
        }
    }

    /** Prints the latest progress if nothing was printed for almost a minute. A terminal's bar needs no such line. */
    synchronized void breakSilence() {
        if (bar == null && !clock.instant().isBefore(lastLine.plus(MAX_SILENCE))) {
            note(status.isEmpty() ? "Still working" : status);
        }
    }

    /** Removes the progress bar. */
    @Override
    public synchronized void close() {
        timer.cancel();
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

    /** How far one loop has come. */
    private static final class Loop {

        private final TimeLeft left;
        private long done;
        private long total;

        /** The quarter that it has reached. */
        private long part;

        Loop(long done, long total) {
            this.left = new TimeLeft(done);
            this.done = -1;
            this.part = PARTS * done / Math.max(1, total);
        }

        /** Returns whether the count has changed. */
        boolean advance(long count, long of) {
            boolean isNew = count != done;
            done = count;
            total = of;
            part = PARTS * count / Math.max(1, of);
            return isNew;
        }

        String describe(String unit, Instant now) {
            OptionalLong seconds = left.seconds(done, total, now);
            return done + " of " + total + " " + unit
                    + (seconds.isPresent() ? ", " + time(seconds.getAsLong()) + " left" : "");
        }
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
