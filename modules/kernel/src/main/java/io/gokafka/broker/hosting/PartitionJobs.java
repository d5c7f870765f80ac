package io.gokafka.broker.hosting;

import io.gokafka.api.LogId;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.thread.Loop;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs slow partition work, such as opening logs. Jobs run concurrently, but only one per partition. They run in order of their
 * {@link Urgency}, and then of their arrival.
 *
 * <p>Threading: jobs run on virtual threads, which exit when idle. A job's follow-up runs when the worker of the {@link PartitionHost}
 * calls {@link #settle}; until then the partition is busy. Any thread may call {@link #prefer} and {@link #isInUse}.
 */
final class PartitionJobs implements Loop, AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();

    /** The order in which queued jobs run. */
    enum Urgency {
        /** A request is waiting for the partition, or soon will be. */
        AWAITED,
        NORMAL,
        /** Nobody waits for the job, such as the removal of a replica. */
        BACKGROUND
    }

    interface Limit {
        /** How many jobs may run concurrently; at least 1. Called from any thread. */
        int max(boolean areAwaited);
    }

    private final Limit limit;
    private final Runnable onEnd;
    private final LinkedHashMap<PartitionKey, Runnable> preferred = new LinkedHashMap<>();
    private final LinkedHashMap<PartitionKey, Runnable> others = new LinkedHashMap<>();
    private final LinkedHashMap<PartitionKey, Runnable> background = new LinkedHashMap<>();
    private final Set<Thread> threads = new LinkedHashSet<>();
    private final Map<PartitionKey, LogId> busy = new ConcurrentHashMap<>();
    private final Queue<Runnable> ended = new ConcurrentLinkedQueue<>();
    private final JobPause pause = new JobPause();
    private boolean hasBegun;
    private boolean closed;

    /**
     * Creates the job queue.
     *
     * @param limit may change over time, and depends on whether a request is waiting for the next job
     * @param onEnd called, on any thread, when there is something to settle
     */
    PartitionJobs(Limit limit, Runnable onEnd) {
        this.limit = limit;
        this.onEnd = onEnd;
    }

    /**
     * Enough jobs to keep the processors and the disk busy. With {@code shouldYield}, half of the processors stay free.
     *
     * @param shouldYield whether something else is more urgent: the broker has not found its cluster yet, or a request is waiting
     */
    static int max(boolean shouldYield) {
        return shouldYield ? Math.clamp(PROCESSORS / 2, 1, 16) : Math.clamp(2L * PROCESSORS, 4, 32);
    }

    /** Whether a partition has a job that is queued, running or not yet settled. */
    boolean isBusy(PartitionKey key) {
        return busy.containsKey(key);
    }

    /** Whether a log belongs to a busy partition. */
    boolean isInUse(LogId log) {
        return busy.containsValue(log);
    }

    /**
     * Queues a job. After {@link #close}, the job never runs.
     *
     * @param key the partition, which must not be busy
     * @param log the partition's log
     * @param then the follow-up, which receives the job's exception, if any
     */
    void add(PartitionKey key, LogId log, Urgency urgency, Runnable job, Consumer<Optional<RuntimeException>> then) {
        busy.put(key, log);
        Runnable whole = () -> {
            Optional<RuntimeException> failure = attempt(job);
            ended.add(() -> {
                busy.remove(key);
                then.accept(failure);
            });
            onEnd.run();
        };
        synchronized (this) {
            if (closed) {
                return;
            }
            queueOf(urgency).putLast(key, whole);
            startThread();
        }
    }

    private SequencedMap<PartitionKey, Runnable> queueOf(Urgency urgency) {
        return switch (urgency) {
            case AWAITED -> preferred;
            case NORMAL -> others;
            case BACKGROUND -> background;
        };
    }

    /** Starts running subsequently added jobs on threads. */
    @Override
    public synchronized void begin() {
        hasBegun = true;
    }

    @Override
    public boolean step() {
        Runnable job = poll();
        if (job == null) {
            return false;
        }
        job.run();
        return true;
    }

    private synchronized void startThread() {
        if (hasBegun && threads.size() < limit.max(!preferred.isEmpty())) {
            Thread thread = Thread.ofVirtual().name("partition-job").unstarted(this::work);
            threads.add(thread);
            thread.start();
        }
    }

    private static Optional<RuntimeException> attempt(Runnable job) {
        try {
            job.run();
            return Optional.empty();
        } catch (RuntimeException e) {
            return Optional.of(e);
        }
    }

    /** Moves a partition's queued job ahead of those that nobody is waiting for. */
    synchronized void prefer(PartitionKey key) {
        Runnable job = others.containsKey(key) ? others.remove(key) : background.remove(key);
        if (job != null) {
            preferred.putLast(key, job);
        }
    }

    /** Runs the follow-ups of finished jobs. */
    void settle() {
        for (@Nullable Runnable next = ended.poll(); next != null; next = ended.poll()) {
            next.run();
        }
    }

    private void work() {
        long pausedIn = JobPause.period();
        for (@Nullable Runnable job = next(); job != null; job = next()) {
            job.run();
            if (mayHoldCarriers()) {
                pausedIn = pause.onceAPeriod(pausedIn);
            }
        }
    }

    /** Extra threads only run while replicas are being created, and those jobs block on the disk and on their leaders anyway. */
    private synchronized boolean mayHoldCarriers() {
        return threads.size() <= max(false);
    }

    private synchronized @Nullable Runnable next() {
        boolean areTooMany = threads.size() > limit.max(!preferred.isEmpty());
        Runnable next = areTooMany ? null : poll();
        if (next == null) {
            threads.remove(Thread.currentThread());
            return null;
        }
        if (!preferred.isEmpty() || !others.isEmpty() || !background.isEmpty()) {
            startThread(); // the limit may have risen
        }
        return next;
    }

    private synchronized @Nullable Runnable poll() {
        for (Urgency urgency : Urgency.values()) {
            if (!queueOf(urgency).isEmpty()) {
                return queueOf(urgency).pollFirstEntry().getValue();
            }
        }
        return null;
    }

    /** Interrupts the running jobs, drops the queued jobs, and waits up to {@link #TIMEOUT} for the threads. */
    @Override
    public void close() {
        List<Thread> running;
        synchronized (this) {
            closed = true;
            preferred.clear();
            others.clear();
            background.clear();
            running = new ArrayList<>(threads);
        }
        running.forEach(Thread::interrupt);
        Deadline deadline = Deadline.in(TIMEOUT);
        try {
            for (Thread thread : running) {
                thread.join(deadline.remaining(TIMEOUT));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
