package io.gokafka.broker.feature.rest;

import io.gokafka.api.record.Header;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * A record to produce, with its key and value encoded.
 *
 * @param partition the partition that the client chose, if any
 */
record NewRecord(OptionalInt partition, byte @Nullable [] key, byte @Nullable [] value, List<Header> headers) {
    /** The size of its data in bytes. */
    long size() {
        long size = (long) length(key) + length(value);
        for (Header header : headers) {
            size += header.key().length() + length(header.value());
        }
        return size;
    }

    private static int length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }
}
