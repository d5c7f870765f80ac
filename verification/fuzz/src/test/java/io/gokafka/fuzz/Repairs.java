package io.gokafka.fuzz;

import io.gokafka.api.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** Sets the lengths and checksums of mutated record batches right. Each method changes its argument, and returns it. */
public final class Repairs {
    private static final int LENGTH = 8;
    private static final int CRC = 17;
    private static final int CHECKED_FROM = 21;

    private Repairs() {}

    /** Makes all bytes one batch. */
    public static byte[] batch(byte[] bytes) {
        if (bytes.length >= RecordBatch.HEADER_SIZE) {
            ByteBuffer.wrap(bytes).putInt(LENGTH, bytes.length - RecordBatch.SIZE_PREFIX);
        }
        return batches(bytes);
    }

    /** Repairs the checksums of consecutive batches, up to the first impossible length. */
    public static byte[] batches(byte[] bytes) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        for (int at = 0; bytes.length - at >= RecordBatch.HEADER_SIZE; ) {
            long size = (long) buffer.getInt(at + LENGTH) + RecordBatch.SIZE_PREFIX;
            if (size < RecordBatch.HEADER_SIZE || size > bytes.length - at) {
                break;
            }
            CRC32C crc = new CRC32C();
            crc.update(bytes, at + CHECKED_FROM, (int) size - CHECKED_FROM);
            buffer.putInt(at + CRC, (int) crc.getValue());
            at += (int) size;
        }
        return bytes;
    }
}
