package io.gokafka.client;

import io.gokafka.api.request.Isolation;
import java.time.Duration;
import java.util.Optional;

/**
 * How a consumer reads and commits. Immutable.
 *
 * {@snippet :
 * ConsumerConfig config = ConsumerConfig.defaults().withGroup("billing").withStartFrom(StartFrom.EARLIEST);
 * }
 *
 * @param group the group whose offsets are read and committed, which is required for subscribing; if empty, nothing is committed
 * @param startFrom where to start if there is no committed offset
 * @param autoCommit whether {@code poll} and {@code close} commit what earlier polls returned; has no effect without a group
 * @param autoCommitInterval how often to auto-commit, greater than 0
 * @param maxPollRecords the maximum number of records that one poll returns, 1 or more
 * @param fetchMaxBytes the maximum bytes to prefetch, 1 KiB or more; one batch may exceed it
 * @param partitionMaxBytes the maximum bytes per partition in one response, 1 KiB or more; one batch may exceed it
 * @param fetchMaxWait how long a broker waits for records if there are none, 0 or more
 * @param rebalanceTimeout how long the group waits for this member to revoke partitions, greater than 0; poll more often than this
 * @param readFrom which of a partition's replicas to read from
 * @param isolation whether to read all transactional records or only committed ones. In the latter case, records after the start of an open
 *     transaction are returned once it has ended
 */
public record ConsumerConfig(
        Optional<String> group,
        StartFrom startFrom,
        boolean autoCommit,
        Duration autoCommitInterval,
        int maxPollRecords,
        int fetchMaxBytes,
        int partitionMaxBytes,
        Duration fetchMaxWait,
        Duration rebalanceTimeout,
        ReadFrom readFrom,
        Isolation isolation) {
    public ConsumerConfig {
        Require.positive("autoCommitInterval", autoCommitInterval);
        Require.inRange("maxPollRecords", maxPollRecords, 1, Integer.MAX_VALUE);
        Require.inRange("fetchMaxBytes", fetchMaxBytes, 1 << 10, Integer.MAX_VALUE);
        Require.inRange("partitionMaxBytes", partitionMaxBytes, 1 << 10, Integer.MAX_VALUE);
        Require.notNegative("fetchMaxWait", fetchMaxWait);
        Require.positive("rebalanceTimeout", rebalanceTimeout);
    }

    /**
     * The defaults: no group, {@link StartFrom#LATEST}, auto-commit every 5 s, 500 records per poll, 16 MiB of prefetching with 1 MiB per
     * partition, a fetch wait of 500 ms, a rebalance timeout of 60 s, reading from leaders, and {@link Isolation#READ_UNCOMMITTED}.
     */
    public static ConsumerConfig defaults() {
        return new ConsumerConfig(
                Optional.empty(),
                StartFrom.LATEST,
                true,
                Duration.ofSeconds(5),
                500,
                16 << 20,
                1 << 20,
                Duration.ofMillis(500),
                Duration.ofSeconds(60),
                ReadFrom.LEADER,
                Isolation.READ_UNCOMMITTED);
    }

    /** A copy that uses a consumer group. */
    public ConsumerConfig withGroup(String name) {
        return with(Optional.of(name), startFrom, autoCommit, autoCommitInterval, maxPollRecords);
    }

    /** A copy with a different starting position. */
    public ConsumerConfig withStartFrom(StartFrom position) {
        return with(group, position, autoCommit, autoCommitInterval, maxPollRecords);
    }

    /** A copy with auto-commit enabled or disabled. */
    public ConsumerConfig withAutoCommit(boolean enabled) {
        return with(group, startFrom, enabled, autoCommitInterval, maxPollRecords);
    }

    /** A copy with a different auto-commit interval. */
    public ConsumerConfig withAutoCommitInterval(Duration interval) {
        return with(group, startFrom, autoCommit, interval, maxPollRecords);
    }

    /** A copy with a different maximum number of records per poll. */
    public ConsumerConfig withMaxPollRecords(int records) {
        return with(group, startFrom, autoCommit, autoCommitInterval, records);
    }

    /** A copy with different prefetch limits, in bytes. */
    public ConsumerConfig withFetchBytes(int total, int perPartition) {
        return new ConsumerConfig(
                group,
                startFrom,
                autoCommit,
                autoCommitInterval,
                maxPollRecords,
                total,
                perPartition,
                fetchMaxWait,
                rebalanceTimeout,
                readFrom,
                isolation);
    }

    /** A copy with a different time for brokers to wait for records. */
    public ConsumerConfig withFetchMaxWait(Duration wait) {
        return new ConsumerConfig(
                group,
                startFrom,
                autoCommit,
                autoCommitInterval,
                maxPollRecords,
                fetchMaxBytes,
                partitionMaxBytes,
                wait,
                rebalanceTimeout,
                readFrom,
                isolation);
    }

    /** A copy with a different rebalance timeout. */
    public ConsumerConfig withRebalanceTimeout(Duration timeout) {
        return new ConsumerConfig(
                group,
                startFrom,
                autoCommit,
                autoCommitInterval,
                maxPollRecords,
                fetchMaxBytes,
                partitionMaxBytes,
                fetchMaxWait,
                timeout,
                readFrom,
                isolation);
    }

    /** A copy with a different choice of replicas to read from. */
    public ConsumerConfig withReadFrom(ReadFrom replicas) {
        return new ConsumerConfig(
                group,
                startFrom,
                autoCommit,
                autoCommitInterval,
                maxPollRecords,
                fetchMaxBytes,
                partitionMaxBytes,
                fetchMaxWait,
                rebalanceTimeout,
                replicas,
                isolation);
    }

    /** A copy with a different isolation level. */
    public ConsumerConfig withIsolation(Isolation level) {
        return new ConsumerConfig(
                group,
                startFrom,
                autoCommit,
                autoCommitInterval,
                maxPollRecords,
                fetchMaxBytes,
                partitionMaxBytes,
                fetchMaxWait,
                rebalanceTimeout,
                readFrom,
                level);
    }

    private ConsumerConfig with(
            Optional<String> newGroup, StartFrom newStart, boolean newAuto, Duration newInterval, int newMaxRecords) {
        return new ConsumerConfig(
                newGroup,
                newStart,
                newAuto,
                newInterval,
                newMaxRecords,
                fetchMaxBytes,
                partitionMaxBytes,
                fetchMaxWait,
                rebalanceTimeout,
                readFrom,
                isolation);
    }
}
