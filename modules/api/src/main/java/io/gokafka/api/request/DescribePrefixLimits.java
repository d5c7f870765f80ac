package io.gokafka.api.request;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Lists the topic prefixes that have limits, with their usage. A user with {@code DESCRIBE} permission on the cluster sees all of them, and
 * other users see those whose topics a prefixed ACL lets them describe.
 */
public record DescribePrefixLimits() implements Request<DescribePrefixLimits.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The prefixes, sorted. */
    public record Result(List<Prefix> prefixes) implements Response {
        public Result {
            prefixes = List.copyOf(prefixes);
        }
    }

    /**
     * A prefix with its limits and usage. Internal topics do not count.
     *
     * @param prefix the topic name prefix; empty for all topics
     * @param limits at least one limit
     * @param topics the number of topics with the prefix
     * @param partitions their total number of partitions
     * @param bytes their size, as {@link PrefixLimit#MAX_BYTES} counts it; usually a few seconds old
     * @param unmeasuredPartitions the number of partitions that no leader measured in the last round, which count with their last known
     *     size, or 0
     * @param isFull whether the topics reject new records because they have reached {@link PrefixLimit#MAX_BYTES}
     * @param violations sentences naming the topics that violate the retention or replication limits; at most ten, plus one that counts the
     *     rest
     */
    public record Prefix(
            String prefix,
            Map<PrefixLimit, Long> limits,
            int topics,
            int partitions,
            long bytes,
            int unmeasuredPartitions,
            boolean isFull,
            List<String> violations) {
        public Prefix {
            limits = Map.copyOf(limits);
            violations = List.copyOf(violations);
        }

        /** The value of a limit; empty if it is not set. */
        public OptionalLong limit(PrefixLimit kind) {
            Long value = limits.get(kind);
            return value == null ? OptionalLong.empty() : OptionalLong.of(value);
        }
    }
}
