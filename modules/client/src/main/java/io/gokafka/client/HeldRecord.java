package io.gokafka.client;

import io.gokafka.api.request.AcknowledgeType;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** A record that this member has acquired. Thread-safe. */
final class HeldRecord implements Delivery {
    private final ConsumerRecord record;
    private final int count;
    private final Duration lock;
    private final Consumer<PendingAck> toBroker;
    private final AtomicBoolean isAcknowledged = new AtomicBoolean();
    private volatile Deadline lockEnd;

    /** @param toBroker queues an acknowledgement for the broker that delivered the record */
    HeldRecord(ConsumerRecord record, int count, Duration lock, Consumer<PendingAck> toBroker) {
        this.record = record;
        this.count = count;
        this.lock = lock;
        this.toBroker = toBroker;
        this.lockEnd = Deadline.in(lock);
    }

    @Override
    public ConsumerRecord record() {
        return record;
    }

    @Override
    public int count() {
        return count;
    }

    @Override
    public Duration lockLeft() {
        return lockEnd.remaining();
    }

    /** How long the lock has been held. */
    Duration heldFor() {
        return lock.minus(lockLeft());
    }

    /** Returns the record to its broker, because no thread has asked for it. */
    CompletableFuture<Receipt> giveBack() {
        PendingAck ack = PendingAck.unseen(record.topicPartition(), record.offset());
        toBroker.accept(ack);
        return ack.receipt();
    }

    /** Whether more than a tenth of the lock's time has passed. */
    boolean hasWaitedLong() {
        return lockLeft().compareTo(lock.minus(lock.dividedBy(10))) < 0;
    }

    @Override
    public boolean isAcknowledged() {
        return isAcknowledged.get();
    }

    @Override
    public CompletableFuture<Receipt> accept() {
        return end(AcknowledgeType.ACCEPT);
    }

    @Override
    public CompletableFuture<Receipt> release() {
        return end(AcknowledgeType.RELEASE);
    }

    @Override
    public CompletableFuture<Receipt> reject() {
        return end(AcknowledgeType.REJECT);
    }

    @Override
    public CompletableFuture<Receipt> renew() {
        if (isAcknowledged()) {
            return CompletableFuture.completedFuture(PendingAck.refused(
                    Failure.of(ErrorCode.INVALID_RECORD_STATE, this + " has already been acknowledged")));
        }
        Deadline renewedEnd = Deadline.in(lock);
        return send(AcknowledgeType.RENEW).thenApply(receipt -> {
            if (receipt.isConfirmed()) {
                lockEnd = renewedEnd;
            }
            return receipt;
        });
    }

    private CompletableFuture<Receipt> end(AcknowledgeType type) {
        if (!isAcknowledged.compareAndSet(false, true)) {
            throw new IllegalStateException(
                    this + " has already been acknowledged: call only one of accept, release or reject");
        }
        return send(type);
    }

    private CompletableFuture<Receipt> send(AcknowledgeType type) {
        PendingAck ack = new PendingAck(record.topicPartition(), record.offset(), type);
        toBroker.accept(ack);
        return ack.receipt();
    }

    @Override
    public String toString() {
        return "delivery " + count + " of " + record.topicPartition() + " at offset " + record.offset();
    }
}
