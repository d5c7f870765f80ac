package io.gokafka.cli.text;

import java.io.PrintStream;
import java.time.Duration;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/**
 * Reports the progress of long-running work on standard error. On a terminal, it overwrites one line, starting after a second. Otherwise it
 * prints a line every ten seconds, so short work leaves nothing in a log.
 *
 * <p>Not thread-safe.
 */
public final class Progress {
    private static final Duration QUIET = Duration.ofSeconds(1);
    private static final Duration TERMINAL_INTERVAL = Duration.ofMillis(500);
    private static final int BAR_WIDTH = 20;
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(10);

    private final PrintStream err;
    private final boolean screen;
    private final LongSupplier nanoClock;
    private final long began;
    private long due;
    private int width;
    private DoubleSupplier done = () -> 0;

    /** Only measures time, for when the user is typing. */
    public static Progress silent(PrintStream err, LongSupplier nanoClock) {
        Progress progress = new Progress(err, false, nanoClock);
        progress.due = Long.MAX_VALUE;
        return progress;
    }

    /** Starts measuring now. */
    public Progress(PrintStream err, boolean screen, LongSupplier nanoClock) {
        this.err = err;
        this.screen = screen;
        this.nanoClock = nanoClock;
        began = nanoClock.getAsLong();
        due = (screen ? QUIET : LOG_INTERVAL).toNanos();
    }

    /** The time since the start. */
    public Duration elapsed() {
        return Duration.ofNanos(nanoClock.getAsLong() - began);
    }

    /** Records progress, and prints it when due. Cheap enough to call for every record. */
    public void update(long records, long bytes) {
        if (isDue()) {
            show(Amounts.plural(records, "record") + ", " + Amounts.bytes(bytes) + ", " + Amounts.rate(bytes, elapsed())
                    + estimate(done.getAsDouble()));
        }
    }

    /**
     * Shows a progress bar, for work of known size.
     *
     * @param what the activity
     * @param total the total bytes, which may be an estimate
     */
    public void update(String what, long bytes, long total) {
        if (isDue()) {
            int percent =
                    (int) Math.clamp(100.0 * bytes / Math.max(1, total), 0, 99); // the caller announces completion
            show(bar(percent) + " " + what + ", " + Amounts.bytes(bytes) + ", " + Amounts.rate(bytes, elapsed())
                    + estimate((double) bytes / Math.max(1, total)));
        }
    }

    /** Adds a time estimate to the record counts. {@code part} is the fraction done, or 0 if unknown. */
    public void estimateBy(DoubleSupplier part) {
        done = part;
    }

    private String estimate(double part) {
        return part > 0 && part < 1
                ? ", about "
                        + Amounts.span(
                                Duration.ofSeconds((long) Math.ceil(elapsed().toMillis() / 1e3 * (1 - part) / part)))
                        + " left"
                : "";
    }

    private static String bar(int percent) {
        int full = percent * BAR_WIDTH / 100;
        return "[" + "#".repeat(full) + ".".repeat(BAR_WIDTH - full) + "] " + percent + "%";
    }

    private boolean isDue() {
        long now = nanoClock.getAsLong() - began;
        if (now < due) {
            return false;
        }
        due = now + (screen ? TERMINAL_INTERVAL : LOG_INTERVAL).toNanos();
        return true;
    }

    /** Clears the progress line. */
    public void end() {
        if (screen && width > 0) {
            err.print("\r" + " ".repeat(width) + "\r");
            err.flush();
            width = 0;
        }
    }

    private void show(String text) {
        if (screen) {
            err.print("\r" + text + " ".repeat(Math.max(0, width - text.length())));
            width = text.length();
        } else {
            err.println(text);
        }
        err.flush();
    }
}
