package io.gokafka.api.request;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Appends a tombstone for a key to a schedule topic, and reports whether it canceled a record. The tombstone is committed before the
 * response. Requires write permission on the topic. Fails with {@code INVALID_REQUEST} for a topic without {@code schedule.target}, and
 * otherwise like {@link Produce}.
 *
 * @param partition the key's partition according to Kafka's default partitioner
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

    /** The effect of the tombstone. */
    public enum Outcome {
        /** A record was pending, and will not be delivered. */
        CANCELLED,
        /** The key had no pending record: it was already delivered, already canceled or never scheduled. */
        NOT_WAITING,
        /** The key has no pending record now, but one may have been delivered first. */
        UNCERTAIN
    }

    /** The tombstone is committed. */
    public record Result(Outcome outcome) implements Response {}
}
