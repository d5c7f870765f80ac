package io.gokafka.client;

import io.gokafka.api.request.Acks;
import java.time.Duration;

/**
 * A transactional producer's identity and settings. Immutable.
 *
 * {@snippet :
 * TransactionConfig config = TransactionConfig.of("billing-1").withTimeout(Duration.ofSeconds(10));
 * }
 *
 * @param transactionalId a nonempty name that the producer keeps across restarts. Concurrent instances each need their own, because a new
 *     instance fences the previous one with the same ID
 * @param timeout how long a transaction may stay open before the brokers abort it, greater than 0 and at most the brokers' limit (15
 *     minutes by default). A crashed producer blocks read-committed consumers for this long, unless it restarts sooner
 * @param producer how records are sent. They always use {@code acks=all}, and are never retried for longer than the transaction timeout
 */
public record TransactionConfig(String transactionalId, Duration timeout, ProducerConfig producer) {
    public TransactionConfig {
        Require.that(!transactionalId.isEmpty(), "the transactional ID must not be empty");
        Require.positive("timeout", timeout);
        Require.that(producer.acks() == Acks.ALL, "a transactional producer must use Acks.ALL, not " + producer.acks());
    }

    /** A configuration with a timeout of one minute and {@link ProducerConfig#defaults()}. */
    public static TransactionConfig of(String transactionalId) {
        return new TransactionConfig(transactionalId, Duration.ofMinutes(1), ProducerConfig.defaults());
    }

    /** A copy with a different transaction timeout. */
    public TransactionConfig withTimeout(Duration time) {
        return new TransactionConfig(transactionalId, time, producer);
    }

    /** A copy with different producer settings. */
    public TransactionConfig withProducer(ProducerConfig config) {
        return new TransactionConfig(transactionalId, timeout, config);
    }
}
