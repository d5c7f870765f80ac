package io.gokafka.storage.rocksdb.shared;

import java.time.Instant;

/**
 * How much of a file is needed.
 *
 * @param since when the live bytes were first seen to be so many
 */
record FileUsage(int file, long length, long liveBytes, Instant since) {
    long deadBytes() {
        return Math.max(0, length - liveBytes);
    }

    double liveShare() {
        return (double) liveBytes / Math.max(1, length);
    }
}
