package io.gokafka.broker.hosting;

import io.gokafka.api.request.ReportLeaders;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * Spaces the reports of first leaders while many partitions are created. Each report costs all brokers a new image of the metadata. The
 * price is that a new partition takes its first record later by the pause. The report of a later leader ends the pause.
 *
 * <p>Threading: {@link #added} is for any thread, the rest for the one that reports.
 */
final class ReportPause {
    private static final long FIRST_TERM = 1;

    private final Duration pause;
    private final IntSupplier toCome;
    private final Semaphore urgent = new Semaphore(0);

    /** @param toCome how many replicas this broker has yet to open */
    ReportPause(Duration pause, IntSupplier toCome) {
        this.pause = pause;
        this.toCome = toCome;
    }

    /** A leader was queued for the next report. */
    void added(ReportLeaders.Led led) {
        if (led.term() > FIRST_TERM) {
            urgent.release();
        }
    }

    /** Call this before the next leaders are taken from the queue. */
    void taking() {
        urgent.drainPermits();
    }

    /** Pauses after a report, but only while many replicas are yet to be opened. So creating small topics one by one is not slowed. */
    void after(List<ReportLeaders.Led> reported) throws InterruptedException {
        if (toCome.getAsInt() > Creations.AT_ONCE && reported.stream().allMatch(led -> led.term() == FIRST_TERM)) {
            var _ = urgent.tryAcquire(pause.toNanos(), TimeUnit.NANOSECONDS);
        }
    }
}
