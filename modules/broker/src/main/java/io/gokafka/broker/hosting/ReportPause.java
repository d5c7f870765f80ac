package io.gokafka.broker.hosting;

import io.gokafka.api.request.ReportLeaders;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Spaces the reports of first leaders while many partitions are created. Each report costs all brokers a new image of the metadata. The
 * price is that a new partition takes its first record later by the pause. The report of a later leader ends the pause.
 *
 * <p>Threading: {@link #added} is for any thread, the rest for the one that reports.
 */
final class ReportPause {
    private static final long FIRST_TERM = 1;

    private final Duration forEach;
    private final Duration longest;
    private final Semaphore urgent = new Semaphore(0);
    private long firstInARow;

    /** @param forEach how much longer the pause gets with each first leader that was reported */
    ReportPause(Duration forEach, Duration longest) {
        this.forEach = forEach;
        this.longest = longest;
    }

    /** For a leader that has been queued. */
    void added(ReportLeaders.Led led) {
        if (led.term() > FIRST_TERM) {
            urgent.release();
        }
    }

    /** Before the next leaders are taken from the queue. */
    void taking() {
        urgent.drainPermits();
    }

    /** Waits after a report, or after a look that found nothing to report. */
    void after(List<ReportLeaders.Led> reported) throws InterruptedException {
        long first = reported.stream().filter(led -> led.term() == FIRST_TERM).count();
        firstInARow = first == 0 ? 0 : firstInARow + first;
        var _ = urgent.tryAcquire(Math.min(firstInARow * forEach.toNanos(), longest.toNanos()), TimeUnit.NANOSECONDS);
    }
}
