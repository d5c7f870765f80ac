package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.storage.LogSlice;
import java.util.function.LongConsumer;

/**
 * What the readers of all logs share.
 *
 * @param write hands the frames before a {@link Place} to the operating system
 */
record Places(RecentChunks recent, OffsetIndex index, SharedFiles files, LongConsumer write, ReadAhead readAhead) {
    /** @throws MissingEntryException when a file is gone */
    LogSlice slice(Extents extents) {
        if (extents.count() == 0) {
            return LogSlice.EMPTY;
        }
        write.accept(extents.lastPlace());
        return new ExtentSlice(files, extents);
    }
}
