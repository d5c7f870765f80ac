package io.gokafka.broker.feature.management.stats;

import io.gokafka.api.request.DescribeUsage;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * A topic in a stats snapshot.
 *
 * @param partitions ordered by number
 * @param rates per second, across all brokers
 * @param isUneven whether its partitions have different replication factors
 */
public record TopicStats(String name, List<PartitionStats> partitions, DescribeUsage.Traffic rates, boolean isUneven) {
    /** The sum of a value over its partitions. */
    public long sum(ToLongFunction<PartitionStats> value) {
        long sum = 0;
        for (PartitionStats each : partitions) {
            sum += value.applyAsLong(each);
        }
        return sum;
    }

    /** A partition, if it existed at the time. */
    public Optional<PartitionStats> partition(int number) {
        return number >= 0 && number < partitions.size() ? Optional.of(partitions.get(number)) : Optional.empty();
    }
}
