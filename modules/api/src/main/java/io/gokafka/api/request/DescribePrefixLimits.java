package io.gokafka.api.request;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Lists the prefixes of topics that have limits, each with its use. A user with the right {@code DESCRIBE} on the cluster gets all prefixes. Another
 * user gets the prefixes whose topics a prefixed ACL lets the user describe. A broker of an earlier version answers {@link ErrorCode#UNSUPPORTED}.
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
     * A prefix with its limits and its use. Internal topics do not count.
     *
     * @param prefix how the topics' names begin; empty for all topics
     * @param limits at least one
     * @param topics how many topics have the prefix
     * @param partitions how many partitions those topics have
     * @param bytes what those partitions store, as {@link PrefixLimit#MAX_BYTES} counts it; usually a few seconds old
     * @param unmeasuredPartitions how many partitions no leader has measured in the last round. They count with their last known size, or with 0
     * @param isFull whether the topics take no new records, because they have reached {@link PrefixLimit#MAX_BYTES}
     * @param violations sentences that name the topics beyond the limits of retention and replication; at most ten, and one that counts the others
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

        /** A limit; empty when the limit is not set. */
        public OptionalLong limit(PrefixLimit kind) {
            Long value = limits.get(kind);
            return value == null ? OptionalLong.empty() : OptionalLong.of(value);
        }
    }
}
