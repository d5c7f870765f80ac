package io.gokafka.distribution.queues;

import io.gokafka.api.schema.WireFormat;
import io.gokafka.kit.queue.Delivery;
import java.nio.ByteBuffer;
import java.util.UUID;

/**
 * A record that the brokers have acknowledged to its producer.
 *
 * @param id unique in its queue, also across a recreation of the topic
 * @param sentMillis the time of day before the record was sent
 */
record Job(int id, Position position, boolean aborted, long sentMillis) {
    /** Has the topic's id, because a recreated topic repeats the name and the offsets. */
    record Position(UUID topicId, int partition, long offset) {}

    private static final int SCHEMA_PREFIX_BYTES = 5;

    static byte[] value(int id, int schemaId, int size) {
        return WireFormat.frame(
                schemaId,
                ByteBuffer.allocate(size - SCHEMA_PREFIX_BYTES).putInt(id).array());
    }

    static int idOf(Delivery delivery) {
        return Integer.parseInt(delivery.job());
    }

    static int idOf(byte[] value) {
        return ByteBuffer.wrap(value).getInt(SCHEMA_PREFIX_BYTES);
    }
}
