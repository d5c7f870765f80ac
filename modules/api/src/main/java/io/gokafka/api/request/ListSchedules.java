package io.gokafka.api.request;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Lists the records that wait in one partition of a schedule topic: by due time, and then by offset. The answer has what a reader of committed records
 * could have read before the request. Needs the right to read the topic. Fails with {@code INVALID_REQUEST} for a topic without {@code schedule.target}.
 *
 * @param fromTime the earliest due time to list, in milliseconds since 1970
 * @param fromOffset the lowest offset to list of the records that are due exactly at {@code fromTime}
 * @param limit the most records to list, 0 to {@link #MAX_LIMIT}
 * @param key lists only the record of this key
 */
public record ListSchedules(
        String topic, int partition, long fromTime, long fromOffset, int limit, Optional<byte[]> key)
        implements Request<ListSchedules.Result> {
    /** The most records in one answer. */
    public static final int MAX_LIMIT = 10_000;

    /** The first page. */
    public ListSchedules(String topic, int partition, int limit) {
        this(topic, partition, 0, 0, limit, Optional.empty());
    }

    /** The page that follows a record. */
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
     * A record that waits. The partition and the offset are those in the schedule topic.
     *
     * @param key not copied
     * @param deliverAt the due time, in milliseconds since 1970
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
     * A page of the list, and the partition's state.
     *
     * @param target the topic that gets the records
     * @param waiting how many records wait in the partition; an estimate while the leader has more records than memory
     * @param lateness for how long the earliest record has been due; zero when no record is due, and in a mirror topic
     * @param problem why records are not delivered, with the remedy; empty when all is well
     * @param schedules fewer than the limit when the records are large
     * @param hasMore whether records follow this page. The page is then empty only for a limit of 0
     * @param lastRefusal why the leader has last refused a producer's record, within ten minutes; otherwise empty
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
