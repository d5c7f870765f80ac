package io.gokafka.fuzz;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;

/** Builds inputs. */
public final class Bytes {
    private Bytes() {}

    public static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }

    /** A copy of what remains in a buffer, which is not moved. */
    public static byte[] of(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }

    public static byte[] join(byte[]... parts) {
        ByteBuffer all = ByteBuffer.allocate(
                Arrays.stream(parts).mapToInt(part -> part.length).sum());
        Arrays.stream(parts).forEach(all::put);
        return all.array();
    }

    public static byte[] repeat(byte[] part, int times) {
        ByteBuffer all = ByteBuffer.allocate(part.length * times);
        while (all.hasRemaining()) {
            all.put(part);
        }
        return all.array();
    }
}
