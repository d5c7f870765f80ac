package io.gokafka.simulation.check;

import io.gokafka.api.TopicPartition;
import java.util.OptionalLong;

/** A record that a producer has handed to its client library. */
public final class Sent {
    private static final long NOT_ACKNOWLEDGED = -1;

    private final String producer;
    private final TopicPartition partition;
    private final String value;
    private long offset = NOT_ACKNOWLEDGED;

    Sent(String producer, TopicPartition partition, String value) {
        this.producer = producer;
        this.partition = partition;
        this.value = value;
    }

    /** A broker has acknowledged the record. */
    public void acknowledged(long at) {
        offset = at;
    }

    /** The value, which is the key as well. */
    public String value() {
        return value;
    }

    String producer() {
        return producer;
    }

    TopicPartition partition() {
        return partition;
    }

    OptionalLong offset() {
        return offset == NOT_ACKNOWLEDGED ? OptionalLong.empty() : OptionalLong.of(offset);
    }

    @Override
    public String toString() {
        return value + " in " + partition;
    }
}
