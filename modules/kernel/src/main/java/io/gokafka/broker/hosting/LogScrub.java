package io.gokafka.broker.hosting;

import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.EntryPosition;
import io.gokafka.api.storage.LogBounds;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.storage.OffsetOutOfRangeException;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.common.storage.EntryVerifier;
import io.gokafka.common.storage.PlacedSlice;

/**
 * Verifies the checksums of a replica's vote, snapshot and committed entries. Committed entries can be dropped but never changed, so
 * appends, truncation and retention may continue concurrently.
 *
 * <p>Confined to one thread.
 */
final class LogScrub {
    private static final int PIECE = 256 << 10;

    /** Limits how fast the log is read. */
    interface Throttle {
        /** Waits as long as reading this many bytes should take. */
        void read(int bytes) throws InterruptedException;
    }

    private final Replica replica;
    private final PartitionLog log;
    private final Throttle throttle;
    private long index;
    private long offset;

    LogScrub(Replica replica, Throttle throttle) {
        this.replica = replica;
        this.log = replica.log();
        this.throttle = throttle;
        begin();
    }

    private void begin() {
        LogBounds bounds = log.bounds();
        index = bounds.firstIndex();
        offset = bounds.startOffset();
    }

    /**
     * Verifies the replica.
     *
     * @throws CorruptLogException if data is corrupt
     * @throws io.gokafka.api.storage.StorageException if data cannot be read, for example because the log has been closed
     */
    void run() throws InterruptedException {
        replica.loadVoteAndSnapshot();
        while (index <= replica.commitIndex()) {
            throttle.read(piece());
        }
    }

    private int piece() {
        try {
            PlacedSlice read = PlacedSlice.of(
                            () -> log.entryAtIndex(index), () -> log.readEntries(index, replica.commitIndex(), PIECE))
                    .orElseThrow(() -> new OffsetOutOfRangeException("entry " + index + " was dropped"));
            try (LogSlice slice = read.slice()) {
                return verify(read.first(), slice);
            }
        } catch (OffsetOutOfRangeException e) {
            if (log.bounds().firstIndex() <= index) {
                throw new CorruptLogException("entry " + index + " is missing");
            }
            begin(); // the log's start has moved
            return 0;
        }
    }

    private int verify(EntryPosition first, LogSlice slice) {
        // A hole may begin before this index: compaction may have merged entries since the previous read.
        if (first.index() == index && first.baseOffset() != offset) {
            throw new CorruptLogException("entry " + index + " starts at offset " + first.baseOffset()
                    + ", but the previous entry ends at " + offset);
        }
        EntryVerifier verifier = new EntryVerifier(log, first);
        verifier.verify(slice);
        index = verifier.nextIndex();
        offset = verifier.nextOffset();
        return slice.size();
    }
}
