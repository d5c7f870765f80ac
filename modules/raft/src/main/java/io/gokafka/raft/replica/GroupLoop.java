package io.gokafka.raft.replica;

import io.gokafka.api.DeferredWakeUps;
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
 * Runs the mailboxes of many groups in rounds. A round runs the mailboxes that have work, then sends their messages, then syncs their logs.
 * So the partitions of one request or one packet share one thread, one packet to each peer, and one sync. A round waits for no further input:
 * rounds grow with the load, and a record then costs less.
 *
 * <p>The next round runs while the last round's sync waits for the disk. A mailbox may wait too, as for a vote or a new segment. So a round
 * that lasts longer than {@link #LONGEST_ROUND} is ended, and each remaining mailbox gets a thread of its own.
 *
 * <p><b>Threading.</b> Safe for use by several threads. An idle loop has no thread and no timer. Adding work takes no lock: the threads
 * that receive packets and send heartbeats would wait for seconds behind the virtual threads of many elections.
 */
public final class GroupLoop implements Executor {
    static final Duration LONGEST_ROUND = Duration.ofMillis(10);

    /** New work notices a long round. Without new work, a timer looks this often. That timer shares its wake-up with the spare followers. */
    static final Duration WATCH_PERIOD = SpareFollowers.PERIOD;

    /** A round also runs up to this many tasks that arrive after its start, because a request's partitions arrive one by one. */
    static final int LATE_TASKS = 64;

    private static final System.Logger LOG = System.getLogger(GroupLoop.class.getName());

    private final Executor rounds;
    private final Executor threads;
    private final Timers timers;
    private final Runnable wakeUp = this::wakeNow;
    private final Queue<Runnable> sends = new ConcurrentLinkedQueue<>();
    /** Keeps the messages in order when an ended round still sends. */
    private final ReentrantLock sending = new ReentrantLock();

    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Queue<PendingSync> syncs = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isWatched = new AtomicBoolean();

    /** Callers queue their work before they read this field. A thread that clears this field looks at the queues afterwards. So no work is missed. */
    private final AtomicReference<@Nullable Round> running = new AtomicReference<>();

    /** A round's clock starts when its thread runs, because more threads do not help a round that waits for a CPU. */
    private static final class Round {
        private volatile long startedAt;
        private volatile boolean hasStarted;
    }

    /**
     * Makes an idle loop.
     *
     * @param threads starts a thread for each task
     */
    public GroupLoop(Executor threads, Timers timers) {
        this(threads, threads, timers);
    }

    /**
     * Makes an idle loop whose rounds have threads of another kind.
     *
     * @param rounds runs a round at once; only a few rounds run at a time while the disk answers
     * @param threads starts a thread for each task that leaves a round
     */
    public GroupLoop(Executor rounds, Executor threads, Timers timers) {
        this.rounds = rounds;
        this.threads = threads;
        this.timers = timers;
    }

    /** Runs a mailbox in the present or the next round. */
    @Override
    public void execute(Runnable task) {
        endIfTooLong();
        tasks.add(task);
        wake();
    }

    /** Sends a message at the end of the round, in the order of the calls. The sending must not block. */
    public void send(Runnable message) {
        sends.add(message);
        wake();
    }

    /** Syncs a log at the end of the round. */
    public void sync(PendingSync sync) {
        syncs.add(sync);
        wake();
    }

    /** Begins a round for the queued work, also for work whose wake-up another thread has deferred. */
    void wake() {
        if (!mayWaitForRound()) {
            wakeNow();
        }
    }

    /** Whether a round runs, or the caller has more work to bring. The timer begins the round if that caller blocks. */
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
            // This thread also runs the round that the reports cause, which saves a change of threads.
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

    /** Sends the waiting messages now, as before the network is closed. */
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
            LOG.log(System.Logger.Level.ERROR, "a task of a Raft group has failed", e);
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

    /** Returns the syncs that this thread has awaited. A sync that cannot be shared gets a thread of its own. */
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

    /** Gives a thread to each task that the ended round has not reached. */
    private void endIfTooLong() {
        Round round = running.get();
        if (round != null
                && round.hasStarted
                && timers.nanos() - round.startedAt >= LONGEST_ROUND.toNanos()
                && running.compareAndSet(round, null)) {
            takeAll(tasks).forEach(threads::execute);
        }
    }
}
