package io.gokafka.broker.partition;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.TransactionRef;
import java.util.concurrent.CompletableFuture;

/**
 * Asks a transaction's coordinator whether a partition belongs to the producer's open transaction, before the first record of it is appended. Without
 * this, a late record would open a transaction that nobody ends, and readers of committed records would wait for ever.
 *
 * <p>Threading: safe for use by several threads; does not block.
 */
@FunctionalInterface
public interface TransactionCheck {
    /** For a broker that runs without the transaction feature. */
    TransactionCheck NONE = (transaction, producer, partition) -> CompletableFuture.failedFuture(
            new RequestException(ErrorCode.UNSUPPORTED, "this broker runs without transactions"));

    /**
     * Asks; a partition that {@linkplain TransactionRef#joins joins} by this is added.
     *
     * @return the transaction's number, which grows with each transaction of the producer. Fails with
     *     {@link io.gokafka.api.request.RequestException}: see {@link io.gokafka.api.request.JoinTransaction}; {@code UNAVAILABLE} when the coordinator
     *     cannot be asked
     */
    CompletableFuture<Long> check(TransactionRef transaction, ProducerIdentity producer, TopicPartition partition);
}
