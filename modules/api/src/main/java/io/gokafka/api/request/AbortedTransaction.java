package io.gokafka.api.request;

/**
 * An aborted transaction in one partition. A consumer skips the producer's transactional batches from the first offset up to the abort
 * marker.
 *
 * @param producerId the transaction's producer
 * @param firstOffset the offset of its first record in the partition
 */
public record AbortedTransaction(long producerId, long firstOffset) {}
