package io.gokafka.broker.feature.group;

import io.gokafka.api.TopicPartition;
import io.gokafka.broker.partition.write.TransactionCheck;
import io.gokafka.broker.state.FeatureLevel;
import java.util.function.Supplier;

/**
 * What a partition's groups need for transactional offset commits.
 *
 * @param partition the partition of {@code __consumer_offsets}, which takes part in the transactions
 * @param check queries transaction coordinators
 * @param level the cluster's feature level
 */
public record Transactions(TopicPartition partition, TransactionCheck check, Supplier<FeatureLevel> level) {}
