package io.gokafka.cli.work;

import io.gokafka.api.request.Job;
import io.gokafka.api.request.ReceiptFailure;
import io.gokafka.api.request.RequestException;
import io.gokafka.client.OperationTimeoutException;
import io.gokafka.client.Queues;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;

/** Renews a job's lock in the background until it is closed, and tells how long the job is certain to be held. Thread-safe. */
final class JobLock implements AutoCloseable {
    /** Renewing more often than a long lock needs keeps most of it in reserve for an outage, and notices a reset soon. */
    private static final Duration MAX_INTERVAL = Duration.ofSeconds(30);

    private static final Duration RETRY_PAUSE = Duration.ofMillis(100);

    private final Queues queues;
    private final String queue;
    private final Job job;
    private final Thread renewing;
    private volatile Deadline end;
    private volatile Optional<String> loss = Optional.empty();

    /** Starts renewing the lock of a job that has just been received. */
    JobLock(Queues queues, String queue, Job job) {
        this.queues = queues;
        this.queue = queue;
        this.job = job;
        end = Deadline.in(job.lock().minus(job.lock().dividedBy(10))); // it began before the response was sent
        renewing = Thread.startVirtualThread(this::renewUntilClosed);
    }

    /** When another worker may get the job, unless the lock is renewed first. */
    Deadline end() {
        return end;
    }

    /** The broker's explanation, if it has reported that this worker no longer holds the job. */
    Optional<String> loss() {
        return loss;
    }

    @Override
    public void close() {
        renewing.interrupt();
    }

    private void renewUntilClosed() {
        Duration interval = Duration.ofNanos(Math.min(job.lock().toNanos() / 4, MAX_INTERVAL.toNanos()));
        try {
            Deadline next = Deadline.in(interval);
            while (loss.isEmpty()) {
                Thread.sleep(next.remaining());
                Deadline regular = Deadline.in(interval);
                next = renew() ? regular : Deadline.in(RETRY_PAUSE);
            }
        } catch (InterruptedException | CancellationException _) {
            // Closed.
        }
    }

    private boolean renew() {
        Deadline renewed = Deadline.in(job.lock()); // the broker starts counting later
        try {
            List<ReceiptFailure> failures = queues.extend(queue, List.of(job.receipt()), job.lock());
            if (failures.isEmpty()) {
                end = renewed;
            } else if (!failures.getFirst().failure().code().isRetriable()) {
                loss = Optional.of(failures.getFirst().failure().message());
            }
            return failures.isEmpty();
        } catch (RequestException | OperationTimeoutException _) {
            return false; // the lock holds until its end, and the worker's next receive reports the cause
        }
    }
}
