package io.gokafka.schema.formats.common;

import java.util.Arrays;

/** Collects a record's payload, and refuses the record when the payload gets too long. */
public final class ByteOutput {
    private byte[] bytes = new byte[128];
    private int size;

    /** An empty payload. */
    public ByteOutput() {}

    /** Adds a signed varint in zigzag encoding. */
    public void zigzag(long value) {
        long rest = (value << 1) ^ (value >> 63);
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
            littleEndian(rest | 0x80, 1);
        }
        littleEndian(rest, 1);
    }

    /** Adds the lowest bytes of a number. */
    public void littleEndian(long value, int length) {
        reserve(length);
        for (int i = 0; i < length; i++) {
            bytes[size++] = (byte) (value >>> (8 * i));
        }
    }

    /** Adds bytes as they are. */
    public void raw(byte[] more) {
        reserve(more.length);
        System.arraycopy(more, 0, bytes, size, more.length);
        size += more.length;
    }

    /** The number of bytes so far. */
    public int size() {
        return size;
    }

    /** Drops what was added since the payload had this size. */
    public void truncate(int earlierSize) {
        size = earlierSize;
    }

    /** A copy of the payload. */
    public byte[] toArray() {
        return Arrays.copyOf(bytes, size);
    }

    private void reserve(int length) {
        Records.checkLength((long) size + length);
        if (size + length > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(size + length, bytes.length + bytes.length / 2));
        }
    }
}
