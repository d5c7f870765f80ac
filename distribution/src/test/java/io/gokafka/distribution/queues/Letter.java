package io.gokafka.distribution.queues;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;

/**
 * A dead letter.
 *
 * @param copyOf the id of the job whose value the letter has
 * @param moved whether the copy is in the headers
 */
record Letter(Job.Position origin, Optional<Integer> copyOf, boolean moved) {
    /** Reads the documented headers, as a user of Kafka's client does. */
    static Letter of(ConsumerRecord<byte[], byte[]> record) {
        var origin = new Job.Position(
                UUID.fromString(text(record, "topic.id")),
                Integer.parseInt(text(record, "partition")),
                Long.parseLong(text(record, "offset")));
        boolean moved = header(record, "copy.moved").isPresent();
        Optional<byte[]> copy =
                moved ? header(record, "copy.value").map(Header::value) : Optional.ofNullable(record.value());
        return new Letter(origin, copy.filter(value -> value.length > 0).map(Job::idOf), moved);
    }

    private static String text(ConsumerRecord<?, ?> record, String name) {
        return new String(header(record, name).orElseThrow().value(), StandardCharsets.UTF_8);
    }

    private static Optional<Header> header(ConsumerRecord<?, ?> record, String name) {
        return Optional.ofNullable(record.headers().lastHeader("__dlq.errors." + name));
    }
}
