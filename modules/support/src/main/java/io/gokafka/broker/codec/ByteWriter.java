package io.gokafka.broker.codec;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.Varint;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Writes values compactly: numbers as zigzag varints, and strings and lists prefixed with their length. Not thread-safe. */
public final class ByteWriter {
    private ByteBuffer buffer = ByteBuffer.allocate(64);

    public ByteWriter number(long value) {
        Varint.writeLong(room(10), value);
        return this;
    }

    public ByteWriter bytes(byte[] value) {
        number(value.length);
        room(value.length).put(value);
        return this;
    }

    public ByteWriter text(String value) {
        return bytes(value.getBytes(StandardCharsets.UTF_8));
    }

    public ByteWriter texts(Collection<String> values) {
        number(values.size());
        values.forEach(this::text);
        return this;
    }

    public ByteWriter counts(Map<String, Integer> values) {
        number(values.size());
        values.forEach((name, count) -> text(name).number(count));
        return this;
    }

    /** Writes 0 if it is empty, and otherwise 1 and the string. */
    public ByteWriter optional(Optional<String> text) {
        number(text.isPresent() ? 1 : 0);
        text.ifPresent(this::text);
        return this;
    }

    /** Writes each topic once, with its partitions as deltas, most of which take one byte. */
    public ByteWriter partitions(SortedSet<TopicPartition> values) {
        SortedMap<String, SortedSet<Integer>> byTopic = new TreeMap<>();
        values.forEach(
                p -> byTopic.computeIfAbsent(p.topic(), t -> new TreeSet<>()).add(p.partition()));
        number(byTopic.size());
        byTopic.forEach((topic, partitions) -> text(topic).deltas(partitions));
        return this;
    }

    private void deltas(SortedSet<Integer> ascending) {
        number(ascending.size());
        int last = 0;
        for (int value : ascending) {
            number(value - last);
            last = value;
        }
    }

    public byte[] toBytes() {
        byte[] written = new byte[buffer.position()];
        buffer.get(0, written);
        return written;
    }

    private ByteBuffer room(int bytes) {
        if (buffer.remaining() < bytes) {
            int capacity = Math.max(2 * buffer.capacity(), Math.addExact(buffer.position(), bytes));
            buffer = ByteBuffer.allocate(capacity).put(buffer.flip());
        }
        return buffer;
    }
}
