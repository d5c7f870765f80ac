package io.gokafka.broker.transfer;

import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Encodes named parts as one byte array. Backups store these bytes, so the format must never change. */
public final class StateParts {
    private StateParts() {}

    /** The number of parts, followed by each part's name and bytes. */
    public static byte[] toBytes(Map<String, byte[]> parts) {
        ByteWriter out = new ByteWriter().number(parts.size());
        parts.forEach((name, bytes) -> out.text(name).bytes(bytes));
        return out.toBytes();
    }

    /** Throws a {@link RuntimeException} if the bytes are malformed. */
    public static SortedMap<String, byte[]> of(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        SortedMap<String, byte[]> parts = new TreeMap<>();
        for (int left = in.length(); left > 0; left--) {
            parts.put(in.text(), in.bytes());
        }
        in.end();
        return parts;
    }
}
