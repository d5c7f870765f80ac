package io.gokafka.raft.replica;

import io.gokafka.common.thread.DeferredWakeUps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The event loop that runs the mailboxes of many groups in rounds. A round runs the mailboxes that have work, sends their messages, and
 * then fsyncs their logs, so the partitions of one request or packet share one thread, one packet per peer and one fsync. A round never
 * lingers for more input: rounds grow with the load, which lowers the cost per record.
 *
 * <p>The next round runs while the previous round's fsync is in progress. A mailbox can block too, for example to persist a vote or roll a
 * segment, so a round that exceeds {@link #MAX_ROUND} is cut short and each remaining mailbox gets its own thread.
 *
 * <p><b>Threading.</b> Thread-safe. An idle loop has no thread and no timer. Adding work takes no lock, because the threads that receive
 * packets and send heartbeats could otherwise wait for seconds behind the virtual threads of many elections.
 */
public final class GroupLoop implements Executor {
    static final Duration MAX_ROUND = Duration.ofMillis(10);

    /**
     * How often a timer checks for an overlong round; adding a task checks too. Matches the spare followers' period, to share their
     * wake-up.
     */
    static final Duration WATCH_PERIOD = SpareFollowers.PERIOD;

    /** A round also runs up to this many tasks that arrive after its start, because a request's partitions arrive one by one. */
    static final int LATE_TASKS = 64;

    private static final System.Logger LOG = System.getLogger(GroupLoop.class.getName());

    private final Executor rounds;
    private final Executor threads;
    private final Timers timers;
    private final Runnable wakeUp = this::wakeNow;
    private final Queue<Runnable> sends = new ConcurrentLinkedQueue<>();
    /** Keeps messages in order when a round that was cut short is still sending. */
    private final ReentrantLock sending = new ReentrantLock();

    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Queue<PendingSync> syncs = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isWatched = new AtomicBoolean();

    /**
     * The current round, or null. No work is missed, because callers enqueue before reading this, and whoever clears it rechecks the
     * queues.
     */
    private final AtomicReference<@Nullable Round> running = new AtomicReference<>();

    /** A round's clock starts when its thread runs, because more threads do not help a round that waits for a CPU. */
    private static final class Round {
        private volatile long startedAt;
        private volatile boolean hasStarted;
    }

    /**
     * Creates an idle loop.
     *
     * @param threads starts a thread for each task
     */
    public GroupLoop(Executor threads, Timers timers) {
        this(threads, threads, timers);
    }

    /**
     * Creates an idle loop with a separate executor for its rounds.
     *
     * @param rounds starts a round immediately; only a few rounds run at a time as long as the disk is responsive
     * @param threads starts a thread for each task that leaves a round
     */
    public GroupLoop(Executor rounds, Executor threads, Timers timers) {
        this.rounds = rounds;
        this.threads = threads;
        this.timers = timers;
    }

    /** Runs a mailbox in the current or the next round. */
    @Override
    public void execute(Runnable task) {
        endIfTooLong();
        tasks.add(task);
        wake();
    }

    /** Sends a message at the end of the round, preserving call order. The send must not block. */
    public void send(Runnable message) {
        sends.add(message);
        wake();
    }

    /** Syncs a log at the end of the round. */
    public void sync(PendingSync sync) {
        syncs.add(sync);
        wake();
    }

    /** Starts a round for the queued work, including work whose wake-up another thread has deferred. */
    void wake() {
        if (!mayWaitForRound()) {
            wakeNow();
        }
    }

    /**
     * Whether the wake-up can wait, because a round is running or the caller has more work to add. If that caller blocks, the timer starts
     * the round.
     */
    private boolean mayWaitForRound() {
        watchSoon();
        return running.get() != null || DeferredWakeUps.ROUNDS.defer(wakeUp);
    }

    private void wakeNow() {
        Round round = tasks.isEmpty() && syncs.isEmpty() && sends.isEmpty() ? null : begin();
        if (round != null) {
            rounds.execute(() -> work(round));
        }
    }

    /** Returns a round that the caller must run; null while another round runs. */
    private @Nullable Round begin() {
        Round round = new Round();
        return running.compareAndSet(null, round) ? round : null;
    }

    private void watchSoon() {
        if (!isWatched.get() && isWatched.compareAndSet(false, true)) {
            timers.after(WATCH_PERIOD.minusNanos(Math.floorMod(timers.nanos(), WATCH_PERIOD.toNanos())), this::watch);
        }
    }

    private void work(Round first) {
        for (Round round = first; round != null; ) {
            runTasks(round);
            sendPackets();
            running.compareAndSet(round, null);
            List<PendingSync> due = takeAll(syncs);
            wakeNow();
            List<PendingSync> done = syncTogether(due);
            // This thread also runs the round that the reports trigger, which saves a thread switch.
            round = done.isEmpty() ? null : begin();
            done.forEach(PendingSync::report);
        }
    }

    private void runTasks(Round round) {
        round.startedAt = timers.nanos();
        round.hasStarted = true;
        watchSoon();
        for (int left = tasks.size() + LATE_TASKS; left > 0 && round.equals(running.get()); left--) {
            Runnable task = tasks.poll();
            if (task == null) {
                return;
            }
            run(task);
        }
    }

    /** The messages to one peer share a packet, which this thread may write itself. A full socket then holds up this round only. */
    private void sendPackets() {
        DeferredWakeUps.PACKETS.begin();
        try {
            sendAll();
        } finally {
            DeferredWakeUps.PACKETS.end();
        }
    }

    /** Sends the queued messages immediately, for example before the network is closed. */
    public void sendAll() {
        sending.lock();
        try {
            for (Runnable message = sends.poll(); message != null; message = sends.poll()) {
                run(message);
            }
        } finally {
            sending.unlock();
        }
    }

    private static void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) { // the round's other tasks belong to other groups
            LOG.log(System.Logger.Level.ERROR, "Raft group task failed", e);
        }
    }

    /** The list is bounded, because a group queues no second task or sync before the first has run. */
    private static <T> List<T> takeAll(Queue<T> queue) {
        List<T> all = new ArrayList<>();
        for (T next = queue.poll(); next != null; next = queue.poll()) {
            all.add(next);
        }
        return all;
    }

    /** Waits for the fsyncs that can be shared, and returns them. Each of the others gets its own thread. */
    private List<PendingSync> syncTogether(List<PendingSync> due) {
        if (due.size() == 1) {
            due.getFirst().await();
            return due;
        }
        return keepShared(keepShared(due, PendingSync::share), PendingSync::awaitShared);
    }

    private List<PendingSync> keepShared(List<PendingSync> all, Predicate<PendingSync> step) {
        List<PendingSync> shared = new ArrayList<>(all.size());
        for (PendingSync sync : all) {
            if (step.test(sync)) {
                shared.add(sync);
            } else {
                threads.execute(sync);
            }
        }
        return shared;
    }

    private void watch() {
        endIfTooLong();
        isWatched.set(false);
        Round round = running.get();
        if (round != null && round.hasStarted) {
            watchSoon();
        }
        wakeNow();
    }

    /** Cuts an overlong round short, and gives each task that it has not reached its own thread. */
    private void endIfTooLong() {
        Round round = running.get();
        if (round != null
                && round.hasStarted
                && timers.nanos() - round.startedAt >= MAX_ROUND.toNanos()
                && running.compareAndSet(round, null)) {
            takeAll(tasks).forEach(threads::execute);
        }
    }
}
