package io.gokafka.client;

import io.gokafka.common.time.Deadline;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * One partition's batches, in order: first those in flight, then the waiting ones, of which the last accepts new records.
 *
 * <p><b>Threading.</b> Any thread may append or deliver a response, and one sender takes the steps. A single lock guards everything.
 */
final class PartitionQueue {
    /** After this long without a response, the leader may have been replaced without notice. */
    private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A batch's records share a deadline, so an unsent batch accepts new ones only for this fraction of the delivery timeout. */
    private static final int TIMEOUT_DIVISOR = 16;

    private final ProducerConfig config;
    private final long lingerNanos;
    private final long maxSpreadNanos;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Deque<ProducerBatch> waiting = new ArrayDeque<>();
    private final Deque<ProducerBatch> inFlight = new ArrayDeque<>();
    /** The batch that the sender has removed and is settling, since its futures are completed without the lock. */
    private @Nullable ProducerBatch settling;

    private volatile @Nullable Thread sender;
    private int capacity = 1024;
    private boolean sendNow;
    private boolean failing;
    private boolean closed;
    private long quietSince = System.nanoTime();

    PartitionQueue(ProducerConfig config) {
        this.config = config;
        this.lingerNanos = Deadline.nanosOf(config.linger());
        this.maxSpreadNanos = Math.max(lingerNanos, Deadline.nanosOf(config.deliveryTimeout()) / TIMEOUT_DIVISOR);
    }

    /** Adds a record to the last batch, or to a new one with the given size limit in bytes. */
    CompletableFuture<RecordMetadata> append(
            ProducerRecord record, long timestamp, int size, int charge, int batchLimit, Deadline deadline) {
        lock.lock();
        try {
            if (closed) {
                throw new IllegalStateException("the producer is closed");
            }
            ProducerBatch last = waiting.peekLast();
            if (last == null || !takes(last, size, deadline)) {
                last = new ProducerBatch(Math.max(capacity, size), batchLimit, config.compression(), deadline);
                waiting.addLast(last);
                changed.signalAll(); // a new batch starts lingering, and the previous one is full
            }
            return last.append(record, timestamp, charge);
        } finally {
            lock.unlock();
        }
    }

    private boolean takes(ProducerBatch batch, int size, Deadline deadline) {
        boolean isSent = batch.isNumbered() || batch.attempts() > 0;
        return !isSent
                && batch.hasRoomFor(size)
                && deadline.nanos() - batch.deadline().nanos() <= maxSpreadNanos;
    }

    /** Waits until there is something to do. */
    SenderStep next(boolean pipelined) throws InterruptedException {
        lock.lock();
        try {
            sender = Thread.currentThread();
            settling = null; // it is settled, or the sender would not ask for another step
            while (true) {
                SenderStep step = stepNow(pipelined ? config.maxInFlight() : 1);
                if (step != null) {
                    return step;
                }
                long nanos = nanosUntilChange();
                if (nanos == Long.MAX_VALUE) {
                    changed.await();
                } else {
                    long left = changed.awaitNanos(nanos);
                    if (left <= 0 && stalled()) {
                        quietSince = System.nanoTime();
                        return new SenderStep.CheckLeader();
                    }
                }
            }
        } finally {
            lock.unlock();
        }
    }

    /** Records the outcome of an attempt. */
    void answered(ProducerBatch batch, int attempt, AppendOutcome answer) {
        lock.lock();
        try {
            if (batch.answered(attempt, answer)) {
                failing |= answer instanceof AppendOutcome.Failed;
                quietSince = System.nanoTime();
                changed.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Gives this outcome to every batch in flight that has none yet. */
    void abandon(AppendOutcome answer) {
        lock.lock();
        try {
            inFlight.forEach(batch -> failing |= batch.answered(batch.attempts(), answer));
        } finally {
            lock.unlock();
        }
    }

    /** Starts an attempt for a batch in flight, and returns its number; empty if an earlier attempt was acknowledged after all. */
    OptionalInt begin(ProducerBatch batch) {
        lock.lock();
        try {
            return batch.isAppended() ? OptionalInt.empty() : OptionalInt.of(batch.begin());
        } finally {
            lock.unlock();
        }
    }

    /** Whether the batch just taken is the only one in flight. */
    boolean isAlone() {
        lock.lock();
        try {
            return inFlight.size() == 1;
        } finally {
            lock.unlock();
        }
    }

    /** The batches that were sent, are not in the log and are waiting to be resent, in order. */
    List<ProducerBatch> sentBefore() {
        lock.lock();
        try {
            return waiting.stream()
                    .filter(batch -> batch.attempts() > 0 && !batch.isAppended())
                    .toList();
        } finally {
            lock.unlock();
        }
    }

    /** The oldest waiting batch. */
    Optional<ProducerBatch> oldest() {
        lock.lock();
        try {
            return Optional.ofNullable(waiting.peekFirst());
        } finally {
            lock.unlock();
        }
    }

    /** Removes the oldest waiting batch. */
    void removeOldest() {
        lock.lock();
        try {
            settling = waiting.pollFirst();
        } finally {
            lock.unlock();
        }
    }

    /** Sends lingering batches now. Returns the last batch; once it is settled, so is everything appended earlier. */
    Optional<ProducerBatch> sendNow() {
        lock.lock();
        try {
            ProducerBatch last = waiting.isEmpty() ? inFlight.peekLast() : waiting.peekLast();
            sendNow = !waiting.isEmpty();
            changed.signalAll();
            return Optional.ofNullable(last == null ? settling : last);
        } finally {
            lock.unlock();
        }
    }

    /** Whether the current thread is the sender, as it is in future callbacks, and so must not wait for a batch. */
    boolean isSender() {
        return sender == Thread.currentThread();
    }

    /** Stops accepting records, and returns all unacknowledged batches. */
    List<ProducerBatch> abort() {
        lock.lock();
        try {
            closed = true;
            inFlight.addAll(waiting);
            waiting.clear();
            List<ProducerBatch> all = List.copyOf(inFlight);
            inFlight.clear();
            settling = all.isEmpty() ? null : all.getLast();
            changed.signalAll();
            return all;
        } finally {
            lock.unlock();
        }
    }

    /** Stops accepting records. The sender exits once it has sent the remaining ones. */
    void close() {
        lock.lock();
        try {
            closed = true;
            sendNow = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private @Nullable SenderStep stepNow(int window) {
        ProducerBatch oldest = inFlight.peekFirst();
        if (oldest != null && oldest.answer().orElse(null) instanceof AppendOutcome.Appended place) {
            settling = inFlight.pollFirst();
            return new SenderStep.Acknowledge(oldest, place);
        }
        if (failing) {
            return inFlight.stream().allMatch(batch -> batch.answer().isPresent()) ? recover() : null;
        }
        if (inFlight.size() < window && nanosUntilDue() <= 0) {
            return transmit();
        }
        return closed && inFlight.isEmpty() && waiting.isEmpty() ? new SenderStep.Stop() : null;
    }

    private SenderStep transmit() {
        ProducerBatch batch = waiting.removeFirst();
        inFlight.addLast(batch);
        capacity = Math.clamp(batch.sizeInBytes() + (batch.sizeInBytes() >> 2), 1024, config.batchSize());
        sendNow &= closed || !waiting.isEmpty();
        quietSince = inFlight.size() == 1 ? System.nanoTime() : quietSince;
        return new SenderStep.Transmit(batch);
    }

    private SenderStep recover() {
        failing = false;
        while (!inFlight.isEmpty()) {
            waiting.addFirst(inFlight.removeLast());
        }
        return new SenderStep.Recover();
    }

    /** How much longer the first waiting batch may linger. */
    private long nanosUntilDue() {
        ProducerBatch first = waiting.peekFirst();
        if (first == null) {
            return Long.MAX_VALUE;
        }
        boolean due = sendNow || inFlight.isEmpty() || waiting.size() > 1 || first.attempts() > 0;
        return due ? 0 : Math.max(0, first.createdAt() + lingerNanos - System.nanoTime());
    }

    private long nanosUntilChange() {
        long stall = inFlight.isEmpty() ? Long.MAX_VALUE : quietSince + STALL_NANOS - System.nanoTime();
        long due = nanosUntilDue();
        return Math.max(1, due <= 0 ? stall : Math.min(due, stall));
    }

    private boolean stalled() {
        return !inFlight.isEmpty() && System.nanoTime() - quietSince >= STALL_NANOS;
    }
}
