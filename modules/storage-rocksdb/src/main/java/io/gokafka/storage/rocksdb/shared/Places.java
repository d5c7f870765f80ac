package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.storage.LogSlice;

/**
 * The components that all readers share to locate and read entries.
 */
record Places(RecentChunks recent, OffsetIndex index, SharedFiles files, LogTail tail, ReadAhead readAhead) {
    /** @throws MissingEntryException when a file is gone */
    LogSlice slice(Extents extents) {
        if (extents.count() == 0) {
            return LogSlice.EMPTY;
        }

        return new ExtentSlice(files, tail, extents);
    }
}
