package io.gokafka.api.request;

/**
 * The transaction that a write belongs to.
 *
 * @param transactionalId the producer's transactional ID, which it keeps across restarts
 * @param joins whether this request also adds the partition to the transaction, as in version 2 of Kafka's transaction protocol (KIP-890).
 *     Otherwise {@link JoinTransaction} must have added it, or the request is rejected
 */
public record TransactionRef(String transactionalId, boolean joins) {}
