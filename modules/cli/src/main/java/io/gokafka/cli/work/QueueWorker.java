package io.gokafka.cli.work;

import io.gokafka.api.request.Job;
import io.gokafka.api.request.ReceiveJobs;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Settlement;
import io.gokafka.cli.error.CliException;
import io.gokafka.client.OperationTimeoutException;
import io.gokafka.client.Queues;
import io.gokafka.common.text.TerminalText;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Receives as many jobs as it has free slots, and runs and settles each on a thread of its own.
 *
 * <p>{@link #stop} and {@link #abort} may be called from any thread.
 */
public final class QueueWorker {
    /** Short, so that a stopping worker can let its last receive finish. Canceling it could strand a job whose response is in transit. */
    private static final Duration WAIT = Duration.ofSeconds(2);

    /** A receive that takes this long after a stop is waiting for an unreachable cluster. */
    private static final Duration LAST_RECEIVE = WAIT.multipliedBy(2);

    private static final Duration RETRY_PAUSE = Duration.ofMillis(250);

    private final Queues queues;
    private final WorkPlan plan;
    private final PrintStream err;
    private final JobLauncher launcher;
    private final Semaphore slots;
    private final CountDownLatch ending = new CountDownLatch(1);
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private volatile boolean isStopped;
    private volatile boolean isAborted;
    private boolean isInOutage; // only used by the receiving thread

    /**
     * Creates a worker that has not started.
     *
     * @param err gets the commands' standard error and the worker's warnings
     * @throws CliException if there is no such command
     */
    public QueueWorker(Queues queues, WorkPlan plan, PrintStream err) throws InterruptedException {
        this.queues = queues;
        this.plan = plan;
        this.err = err;
        launcher = JobLauncher.of(plan, err);
        slots = new Semaphore(plan.concurrency());
    }

    /** Works until it is stopped, reaches its job limit, or fails. In all cases it first finishes the jobs that it has started. */
    public void run() throws InterruptedException {
        Thread receiver = Thread.startVirtualThread(this::receiveAll);
        ending.await();
        if (!receiver.join(LAST_RECEIVE)) {
            receiver.interrupt();
            receiver.join();
        }
        slots.acquire(plan.concurrency());
        switch (failure.get()) {
            case null -> {}
            case RuntimeException e -> throw e;
            case Throwable e -> throw CliException.failed("the worker failed: " + e, e);
        }
    }

    /** Takes no more jobs. */
    public void stop() {
        end();
        warn("stopping after the current jobs; press Ctrl-C again to stop them too");
    }

    /** Takes no more jobs, and stops the commands that are running. */
    public void abort() {
        isAborted = true;
        end();
    }

    private void end() {
        isStopped = true;
        ending.countDown();
    }

    private void fail(Throwable cause) {
        failure.compareAndSet(null, cause);
        end();
    }

    private void receiveAll() {
        try {
            long left = plan.maxJobs();
            while (left > 0 && !isStopped) {
                if (slots.tryAcquire(RETRY_PAUSE.toMillis(), TimeUnit.MILLISECONDS)) {
                    slots.release(); // only this thread takes slots, so they stay free
                    List<Job> jobs = isStopped ? List.of() : receive((int) Math.min(left, slots.availablePermits()));
                    jobs.forEach(this::start);
                    left -= jobs.size();
                }
            }
        } catch (InterruptedException | CancellationException _) {
            // Stopped during an outage.
        } catch (Throwable e) {
            fail(e);
        } finally {
            ending.countDown();
        }
    }

    private List<Job> receive(int maxJobs) throws InterruptedException {
        try {
            List<Job> jobs = queues.receive(new ReceiveJobs(plan.queue(), maxJobs, WAIT, plan.lock(), List.of()))
                    .jobs();
            if (isInOutage) {
                isInOutage = false;
                warn("receiving jobs again");
            }
            return jobs;
        } catch (RequestException | OperationTimeoutException e) {
            if (e instanceof RequestException rejected && !rejected.code().isRetriable()) {
                throw e;
            }
            if (!isInOutage) {
                isInOutage = true;
                warn("cannot receive jobs, and will keep trying: " + e.getMessage());
            }
            Thread.sleep(RETRY_PAUSE);
            return List.of();
        }
    }

    private void start(Job job) {
        JobLock lock = new JobLock(queues, plan.queue(), job);
        boolean isWanted = !isStopped;
        // A platform thread, because the kernel kills a command when the thread that started it ends.
        Thread thread = Thread.ofPlatform().name("job").daemon().unstarted(() -> {
            try (lock) {
                settle(job, lock, isWanted ? attempt(job, lock) : Settlement.of(job, Settlement.Outcome.RETURN));
            } catch (Throwable e) {
                fail(e);
            } finally {
                slots.release();
            }
        });
        slots.acquireUninterruptibly();
        try {
            thread.start();
        } catch (OutOfMemoryError e) { // the system's limit on threads
            lock.close();
            slots.release();
            throw e;
        }
    }

    private Settlement attempt(Job job, JobLock lock) throws InterruptedException {
        try {
            Settlement settlement = new JobAttempt(job, lock, plan.jobTimeout(), () -> isAborted).run(launcher);
            if (settlement.outcome() != Settlement.Outcome.ACCEPT) {
                warn(name(job)
                        + (settlement.outcome() == Settlement.Outcome.REJECT ? " was rejected: " : " failed: ")
                        + JobAttempt.summaryOf(settlement));
            }
            return settlement;
        } catch (IOException e) {
            fail(CliException.failed(
                    "cannot run '" + plan.command().getFirst() + "', so its job goes back to the queue: "
                            + e.getMessage(),
                    e));
            return Settlement.of(job, Settlement.Outcome.RETURN);
        }
    }

    /** Keeps trying through an outage, because the job would otherwise run again. A stopping worker gives up when the lock ends. */
    private void settle(Job job, JobLock lock, Settlement settlement) throws InterruptedException {
        while (true) {
            try {
                queues.settle(plan.queue(), settlement);
                return;
            } catch (RequestException | OperationTimeoutException e) {
                boolean isFinal = e instanceof RequestException rejected
                        && !rejected.code().isRetriable();
                if (isFinal || isAborted || (isStopped && lock.end().passed())) {
                    warn(name(job) + " could not be settled, and may be delivered again: " + e.getMessage());
                    return;
                }
                Thread.sleep(RETRY_PAUSE);
            }
        }
    }

    private static String name(Job job) {
        return "job " + job.topic() + "-" + job.partition() + "@" + job.record().offset() + " (attempt "
                + job.deliveryCount() + ")";
    }

    private void warn(String text) {
        err.println("gokafka: " + TerminalText.printable(text));
    }
}
