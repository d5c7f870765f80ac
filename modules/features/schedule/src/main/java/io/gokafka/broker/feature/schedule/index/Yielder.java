package io.gokafka.broker.feature.schedule.index;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Lets other virtual threads run during a long read, which never blocks by itself. Single-threaded. */
final class Yielder {
    private static final Duration WORK = Duration.ofMillis(10);
    private static final long PAUSE_NANOS = Duration.ofMillis(1).toNanos();

    private Deadline nextPause = Deadline.in(WORK);

    /** Throws {@link RequestException} when the thread is interrupted. */
    void pauseIfDue() {
        if (nextPause.passed()) {
            LockSupport.parkNanos(PAUSE_NANOS);
            nextPause = Deadline.in(WORK);
        }
        if (Thread.currentThread().isInterrupted()) {
            throw new RequestException(ErrorCode.UNAVAILABLE, "the broker stopped loading the schedules; try again");
        }
    }
}
