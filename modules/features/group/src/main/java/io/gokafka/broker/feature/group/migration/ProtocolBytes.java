package io.gokafka.broker.feature.group.migration;

import io.gokafka.api.TopicPartition;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Reads the payloads that consumers exchange: big-endian, with an int32 length before lists and bytes, and an int16 before strings. Lengths
 * are untrusted, and truncated input throws {@link IllegalArgumentException}. Not thread-safe.
 */
final class ProtocolBytes {
    /** The newest known version. Later ones start with the same fields. */
    static final int NEWEST = 3;

    private final ByteBuffer buffer;

    ProtocolBytes(byte[] bytes) {
        buffer = ByteBuffer.wrap(bytes);
    }

    int version() {
        int version = need(Short.BYTES).getShort();
        if (version < 0) {
            throw new IllegalArgumentException("invalid consumer protocol version " + version);
        }
        return version;
    }

    int integer() {
        return need(Integer.BYTES).getInt();
    }

    String text() {
        return nullableText().orElseThrow(() -> new IllegalArgumentException("a required string is null"));
    }

    Optional<String> nullableText() {
        int length = need(Short.BYTES).getShort();
        if (length < 0) {
            return Optional.empty();
        }
        need(length);
        byte[] text = new byte[length];
        buffer.get(text);
        return Optional.of(new String(text, StandardCharsets.UTF_8));
    }

    /** Skips a byte array and returns its length, or -1 for null. */
    int nullableBytes() {
        int length = integer();
        if (length > 0) {
            need(length).position(buffer.position() + length);
        }
        return length;
    }

    <T> List<T> list(Supplier<T> item) {
        int count = integer();
        // Each item takes at least two bytes, so a corrupt count is detected before memory is allocated.
        need(2 * (long) Math.max(0, count));
        List<T> items = new ArrayList<>();
        for (int left = count; left > 0; left--) {
            items.add(item.get());
        }
        return items;
    }

    SortedSet<TopicPartition> partitions() {
        SortedSet<TopicPartition> partitions = new TreeSet<>();
        list(() -> {
            String topic = text();
            list(this::integer).forEach(number -> partitions.add(new TopicPartition(topic, number)));
            return topic;
        });
        return partitions;
    }

    private ByteBuffer need(long bytes) {
        if (buffer.remaining() < bytes) {
            throw new IllegalArgumentException(
                    "expected " + bytes + " bytes, but only " + buffer.remaining() + " remain");
        }
        return buffer;
    }
}
