package io.gokafka.simulation.check;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.Record;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/** A record that a producer has handed to its client library. */
public final class Sent {
    private static final long NOT_ACKNOWLEDGED = -1;

    private final String producer;
    private final TopicPartition partition;
    private final String value;
    private final Record content;
    private long offset = NOT_ACKNOWLEDGED;

    Sent(String producer, TopicPartition partition, String value, Function<String, Optional<String>> keyOfValue) {
        this(
                producer,
                partition,
                value,
                new Record(
                        0,
                        0,
                        keyOfValue
                                .apply(value)
                                .map(key -> key.getBytes(StandardCharsets.UTF_8))
                                .orElse(null),
                        value.getBytes(StandardCharsets.UTF_8),
                        List.of()));
    }

    /** A record with any content. {@code value} names the record in messages. */
    public Sent(String producer, TopicPartition partition, String value, Record content) {
        this.content = content;
        this.producer = producer;
        this.partition = partition;
        this.value = value;
    }

    /** A broker has acknowledged the record. */
    public void acknowledged(long at) {
        offset = at;
    }

    /** The key, the value and the headers. */
    public Record content() {
        return content;
    }

    /** The value, which no other record has. */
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
