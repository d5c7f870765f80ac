package io.gokafka.api.request;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Appends a key's tombstone to a schedule topic, and tells whether the tombstone has cancelled a record. The tombstone is committed before the answer.
 * Needs the right to write to the topic. Fails with {@code INVALID_REQUEST} for a topic without {@code schedule.target}, and otherwise as {@link Produce}.
 *
 * @param partition the key's partition by {@link io.gokafka.api.record.Murmur2}
 * @param key not copied
 */
public record CancelSchedule(String topic, int partition, byte[] key) implements Request<CancelSchedule.Result> {
    @Override
    public Destination.PartitionLeader destination() {
        return new Destination.PartitionLeader(topic, partition);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof CancelSchedule that
                && topic.equals(that.topic)
                && partition == that.partition
                && Arrays.equals(key, that.key);
    }

    @Override
    public int hashCode() {
        return Objects.hash(topic, partition, Arrays.hashCode(key));
    }

    /** What the tombstone has done. */
    public enum Outcome {
        /** A record waited, and will not be delivered. */
        CANCELLED,
        /** No record of the key waited: the record was delivered, cancelled or never scheduled. */
        NOT_WAITING,
        /** No record of the key waits now, but a delivery may have come first. */
        UNCERTAIN
    }

    /** The tombstone is committed. */
    public record Result(Outcome outcome) implements Response {}
}
