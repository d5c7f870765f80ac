package io.gokafka.broker.feature.backups.metadata;

import io.gokafka.broker.metadata.ClusterImage;

/**
 * Offsets that a restore skips because their objects are missing or damaged.
 *
 * @param partition identified by the topic's ID in this cluster
 * @param end exclusive
 * @param count the number of skipped offsets, which is less than the range if it merges several gaps
 * @param abortedTransactions the number of transactions that were open before the gaps
 */
public record SkippedOffsets(
        ClusterImage.PartitionKey partition, long from, long end, long count, int abortedTransactions) {}
