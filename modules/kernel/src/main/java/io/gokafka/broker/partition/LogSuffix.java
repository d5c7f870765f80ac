package io.gokafka.broker.partition;

import io.gokafka.api.storage.LogSegment;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.storage.PartitionLog;

/** Measures the end of a log. */
final class LogSuffix {
    /** Some storages read a slice into memory. */
    private static final int MAX_SLICE_BYTES = 64 << 20;

    private LogSuffix() {}

    /** The size of the entries after an index. A large part of a segment counts as the whole segment. May block. */
    static long bytesAfter(PartitionLog log, long index) {
        long bytes = 0;
        long last = log.bounds().lastIndex();
        for (LogSegment segment : log.segments().reversed()) {
            if (segment.firstIndex() <= index) {
                try (LogSlice rest = log.readEntries(index + 1, last, MAX_SLICE_BYTES)) {
                    return bytes + (rest.size() > MAX_SLICE_BYTES / 2 ? segment.sizeInBytes() : rest.size());
                }
            }
            bytes += segment.sizeInBytes();
            last = segment.firstIndex() - 1;
        }
        return bytes;
    }
}
