package io.gokafka.broker.codec;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.Varint;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads what {@link ByteWriter} wrote, and throws a {@link RuntimeException} for any other bytes. Not thread-safe. */
public final class ByteReader {
    private final ByteBuffer buffer;

    public ByteReader(byte[] bytes) {
        buffer = ByteBuffer.wrap(bytes);
    }

    public long number() {
        return Varint.readLong(buffer);
    }

    public short small() {
        long number = number();
        if (number != (short) number) {
            throw new ArithmeticException(number + " does not fit in two bytes");
        }
        return (short) number;
    }

    public int integer() {
        return Math.toIntExact(number());
    }

    public byte[] bytes() {
        byte[] value = new byte[length()];
        buffer.get(value);
        return value;
    }

    public String text() {
        byte[] text = bytes();
        return text.length == 0 ? "" : new String(text, StandardCharsets.UTF_8); // most offsets have no metadata
    }

    public SortedSet<String> texts() {
        SortedSet<String> values = new TreeSet<>();
        for (int left = length(); left > 0; left--) {
            values.add(text());
        }
        return values;
    }

    public Optional<String> optional() {
        return integer() == 0 ? Optional.empty() : Optional.of(text());
    }

    public SortedMap<String, Integer> counts() {
        SortedMap<String, Integer> values = new TreeMap<>();
        for (int left = length(); left > 0; left--) {
            values.put(text(), integer());
        }
        return values;
    }

    public SortedSet<TopicPartition> partitions() {
        SortedSet<TopicPartition> values = new TreeSet<>();
        for (int topics = length(); topics > 0; topics--) {
            String topic = text();
            int last = 0;
            for (int left = length(); left > 0; left--) {
                last += integer();
                values.add(new TopicPartition(topic, last));
            }
        }
        return values;
    }

    /** Whether bytes are left. */
    public boolean hasMore() {
        return buffer.hasRemaining();
    }

    /** Checks that no bytes are left, since unread bytes would mean an unknown format. */
    public void end() {
        if (buffer.hasRemaining()) {
            throw new IllegalArgumentException(buffer.remaining() + " unexpected trailing bytes");
        }
    }

    /**
     * Reads a length or count. Every item takes at least one byte, so a larger value is corruption, which this detects before allocating.
     */
    public int length() {
        int length = integer();
        if (length < 0 || length > buffer.remaining()) {
            throw new IllegalArgumentException(
                    "invalid length " + length + " with " + buffer.remaining() + " bytes remaining");
        }
        return length;
    }
}
