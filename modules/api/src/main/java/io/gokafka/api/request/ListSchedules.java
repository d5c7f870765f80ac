package io.gokafka.api.request;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Lists the pending records in one partition of a schedule topic, ordered by due time and then by offset. The response reflects everything
 * that a read-committed consumer could have read before the request. Requires read permission on the topic. Fails with {@code
 * INVALID_REQUEST} for a topic without {@code schedule.target}.
 *
 * @param fromTime the earliest due time to list, in milliseconds since the epoch
 * @param fromOffset the lowest offset to list among the records due exactly at {@code fromTime}
 * @param limit the maximum number of records, 0 to {@link #MAX_LIMIT}
 * @param key if present, lists only the record with this key
 */
public record ListSchedules(
        String topic, int partition, long fromTime, long fromOffset, int limit, Optional<byte[]> key)
        implements Request<ListSchedules.Result> {
    /** The maximum number of records in one response. */
    public static final int MAX_LIMIT = 10_000;

    /** Requests the page that follows a record. */
    public ListSchedules after(Schedule last) {
        return new ListSchedules(topic, partition, last.deliverAt(), last.offset() + 1, limit, key);
    }

    @Override
    public Destination.PartitionLeader destination() {
        return new Destination.PartitionLeader(topic, partition);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ListSchedules that
                && topic.equals(that.topic)
                && partition == that.partition
                && fromTime == that.fromTime
                && fromOffset == that.fromOffset
                && limit == that.limit
                && Arrays.equals(key.orElse(null), that.key.orElse(null));
    }

    @Override
    public int hashCode() {
        return Objects.hash(topic, partition, fromTime, fromOffset, limit, Arrays.hashCode(key.orElse(null)));
    }

    /**
     * A pending record. The partition and offset refer to the schedule topic.
     *
     * @param key not copied
     * @param deliverAt the due time, in milliseconds since the epoch
     */
    public record Schedule(byte[] key, long deliverAt, int partition, long offset, int valueBytes) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Schedule that
                    && Arrays.equals(key, that.key)
                    && deliverAt == that.deliverAt
                    && partition == that.partition
                    && offset == that.offset
                    && valueBytes == that.valueBytes;
        }

        @Override
        public int hashCode() {
            return Objects.hash(Arrays.hashCode(key), deliverAt, partition, offset, valueBytes);
        }
    }

    /**
     * A page of the list, with the partition's state.
     *
     * @param target the topic that the records are delivered to
     * @param waiting the number of pending records in the partition; an estimate if they do not all fit in the leader's memory
     * @param lateness how long the earliest record has been due; zero if none is due, and in a mirror topic
     * @param problem why records are not being delivered, with the remedy; otherwise empty
     * @param schedules the records, which may be fewer than the limit if they are large
     * @param hasMore whether more records follow, in which case the page is empty only for a limit of 0
     * @param lastRefusal why the leader last rejected a producer's record, if it did within ten minutes; otherwise empty
     */
    public record Result(
            String target,
            long waiting,
            Duration lateness,
            String problem,
            List<Schedule> schedules,
            boolean hasMore,
            String lastRefusal)
            implements Response {
        public Result {
            schedules = List.copyOf(schedules);
        }
    }
}
