package io.gokafka.client;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.AcknowledgeType;
import io.gokafka.api.request.Failure;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * An acknowledgement of one offset that is awaiting its response.
 *
 * @param receipt completed exactly once
 */
record PendingAck(
        TopicPartition partition,
        long offset,
        AcknowledgeType type,
        boolean isUnseen,
        CompletableFuture<Receipt> receipt) {
    static final Receipt CONFIRMED = new Receipt(Receipt.Status.CONFIRMED, Optional.empty());

    PendingAck(TopicPartition partition, long offset, AcknowledgeType type) {
        this(partition, offset, type, false, new CompletableFuture<>());
    }

    /** Returns a record that the application has not seen. */
    static PendingAck unseen(TopicPartition partition, long offset) {
        return new PendingAck(partition, offset, AcknowledgeType.RELEASE, true, new CompletableFuture<>());
    }

    static Receipt refused(Failure why) {
        return new Receipt(Receipt.Status.REFUSED, Optional.of(why));
    }

    static Receipt unknown(Failure why) {
        return new Receipt(Receipt.Status.UNKNOWN, Optional.of(why));
    }

    /** A group may forbid renewals, which must not fail the acknowledgements of other records. */
    boolean canBatchWith(PendingAck other) {
        return (type == AcknowledgeType.RENEW) == (other.type == AcknowledgeType.RENEW);
    }

    /** Completes the receipts on another thread, because the application's callbacks may block. */
    static void answer(List<PendingAck> acks, Receipt receipt) {
        if (!acks.isEmpty()) {
            Thread.ofVirtual()
                    .name("gokafka-receipts")
                    .start(() -> acks.forEach(ack -> ack.receipt().complete(receipt)));
        }
    }
}
