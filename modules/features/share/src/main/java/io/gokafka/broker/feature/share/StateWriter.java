package io.gokafka.broker.feature.share;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.RequestException;
import io.gokafka.common.request.WriteShareStates;
import io.gokafka.common.request.WriteShareStates.Outcome;
import io.gokafka.common.request.WriteShareStates.Write;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Sends the writes of this broker's queues to one partition of {@code __share_group_state}. Writes that arrive while requests are in flight
 * are batched into the next one. A write without a response is retried until its outcome is known or its queue abandons it.
 *
 * <p>Threading: thread-safe; {@link #add} does not block. Virtual threads send as long as there are writes.
 */
final class StateWriter {
    /** With only one request in flight, each write would also wait for the previous commit. */
    private static final int MAX_SENDERS = 3;

    private static final int MAX_RANGES = 5_000;
    private static final Duration FIRST_TIMEOUT = Duration.ofMillis(700);
    static final Duration LATE = Duration.ofSeconds(5);
    private static final Failure NO_ANSWER =
            Failure.of(ErrorCode.TIMEOUT, "no response within " + LATE.toSeconds() + " s");

    /** A write and its queue. The methods are called on the sending threads and by {@link #tick}, and must be short. */
    interface Pending {
        Write write();

        /** Called at most once, when the outcome is known. */
        void settled(Outcome outcome);

        /**
         * Called when the outcome has been unknown for five seconds, or the write is abandoned. May be called repeatedly, even just after
         * {@link #settled}.
         */
        void late(Failure why);

        /** Whether to retry the write after a failure. */
        boolean isWanted();
    }

    /** Sends one request. Throws {@link RequestException} if there is no response. */
    interface Coordinator {
        WriteShareStates.Result ask(WriteShareStates request, Duration timeout) throws InterruptedException;
    }

    private static final class Waiting {
        private final Pending pending;
        private final long since;
        private volatile boolean isSettled;
        private volatile Failure lastFailure = NO_ANSWER;

        Waiting(Pending pending, long since) {
            this.pending = pending;
            this.since = since;
        }
    }

    private final Coordinator coordinator;
    private final Function<Throwable, RequestException> failures;
    private final LongSupplier nanos;
    private final ReentrantLock lock = new ReentrantLock();
    private final Deque<Waiting> queue = new ArrayDeque<>();

    /** The queued and in-flight writes that may still become late, oldest first. */
    private final Queue<Waiting> timed = new ConcurrentLinkedQueue<>();

    private int senders;

    StateWriter(Coordinator coordinator, Function<Throwable, RequestException> failures, LongSupplier nanos) {
        this.coordinator = coordinator;
        this.failures = failures;
        this.nanos = nanos;
    }

    void add(Pending pending) {
        boolean starts;
        lock.lock();
        try {
            Waiting waiting = new Waiting(pending, nanos.getAsLong());
            queue.add(waiting);
            timed.add(waiting);
            // A write that finds others in the queue goes with them, since a sender is already coming.
            starts = senders < MAX_SENDERS && (senders == 0 || queue.size() == 1);
            senders += starts ? 1 : 0;
        } finally {
            lock.unlock();
        }
        if (starts) {
            Thread.ofVirtual().name("share-state-writer").start(this::send);
        }
    }

    /** Reports late writes. The senders cannot, because all may be waiting for an unresponsive coordinator. Single-threaded. */
    void tick() {
        long now = nanos.getAsLong();
        for (Waiting first = timed.peek();
                first != null && (first.isSettled || now - first.since >= LATE.toNanos());
                first = timed.peek()) {
            timed.remove();
            if (!first.isSettled) {
                first.pending.late(first.lastFailure);
            }
        }
    }

    private void send() {
        int timeouts = 0;
        for (List<Waiting> batch = next(); !batch.isEmpty(); batch = next()) {
            List<Outcome> outcomes;
            try {
                // Short at first, to abandon a dead coordinator quickly, and longer later, for a slow one.
                outcomes = ask(batch, FIRST_TIMEOUT.multipliedBy(1L << Math.clamp(timeouts - 3, 0, 5)));
                timeouts = 0;
            } catch (InterruptedException | RuntimeException e) {
                RequestException failure = failures.apply(e);
                timeouts += failure.code() == ErrorCode.TIMEOUT ? 1 : 0;
                putBack(batch, failure.failure());
                continue;
            }
            for (int i = 0; i < batch.size(); i++) {
                batch.get(i).isSettled = true;
                batch.get(i).pending.settled(outcomes.get(i));
            }
        }
    }

    private List<Outcome> ask(List<Waiting> batch, Duration timeout) throws InterruptedException {
        List<Write> writes = batch.stream().map(each -> each.pending.write()).toList();
        List<Outcome> outcomes =
                coordinator.ask(new WriteShareStates(writes), timeout).outcomes();
        if (outcomes.size() != writes.size()) {
            throw new IllegalStateException(writes.size() + " writes got " + outcomes.size() + " outcomes");
        }
        return outcomes;
    }

    /** An empty result ends the sender. */
    private List<Waiting> next() {
        List<Waiting> batch = new ArrayList<>();
        lock.lock();
        try {
            // A write's key counts as a few ranges, and a long group name as more.
            for (int ranges = 0; ranges < MAX_RANGES && !queue.isEmpty(); ) {
                batch.add(queue.remove());
                Write write = batch.getLast().pending.write();
                ranges +=
                        10 + write.key().group().length() / 20 + write.ranges().size();
            }
            senders -= batch.isEmpty() ? 1 : 0;
            return batch;
        } finally {
            lock.unlock();
        }
    }

    private void putBack(List<Waiting> batch, Failure why) {
        List<Waiting> again = new ArrayList<>();
        for (Waiting each : batch) {
            each.lastFailure = why;
            if (each.pending.isWanted()) {
                again.add(each);
            } else {
                each.pending.late(why);
            }
        }
        try {
            Thread.sleep(CoordinatorClient.PAUSE);
        } catch (InterruptedException _) {
            // Senders are never interrupted. If one is, it just skips the backoff.
        }
        lock.lock();
        try {
            queue.addAll(again);
        } finally {
            lock.unlock();
        }
    }
}
