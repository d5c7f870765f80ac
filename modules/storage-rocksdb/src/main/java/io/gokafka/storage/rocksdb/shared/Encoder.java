package io.gokafka.storage.rocksdb.shared;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Writes numbers and byte strings to a growing buffer. Not thread-safe. */
final class Encoder {
    private ByteBuffer buffer = ByteBuffer.allocate(256);

    static byte[] bytesOf(Consumer<Encoder> content) {
        Encoder out = new Encoder();
        content.accept(out);
        return Arrays.copyOf(out.buffer.array(), out.buffer.position());
    }

    void putLong(long value) {
        withRoom(Long.BYTES).putLong(value);
    }

    void putInt(int value) {
        withRoom(Integer.BYTES).putInt(value);
    }

    void putLongs(long... values) {
        for (long value : values) {
            putLong(value);
        }
    }

    /** Writes the bytes with a length prefix. */
    void putBytes(byte[] bytes) {
        withRoom(Integer.BYTES + bytes.length).putInt(bytes.length).put(bytes);
    }

    void putText(String text) {
        putBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes the items with a count prefix. */
    <T> void putAll(Collection<T> items, BiConsumer<T, Encoder> encode) {
        putInt(items.size());
        items.forEach(item -> encode.accept(item, this));
    }

    /** The bytes written so far; later writes do not affect the result. */
    ByteBuffer written() {
        return buffer.slice(0, buffer.position());
    }

    private ByteBuffer withRoom(int bytes) {
        if (buffer.remaining() < bytes) {
            buffer = ByteBuffer.allocate(2 * buffer.position() + bytes).put(buffer.flip());
        }
        return buffer;
    }
}
