package io.gokafka.broker.hosting;

import io.gokafka.api.LogId;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.LogSegment;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.StorageException;
import io.gokafka.broker.offline.SetAsideFolder;
import io.gokafka.common.storage.EntryRun;
import io.gokafka.common.storage.EntryVerifier;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.stream.Stream;

/**
 * Quarantines the records that a follower truncates from its log. In Raft such records were never acknowledged, but that no longer holds if
 * a disk was silently rolled back, and the follower cannot tell the two cases apart.
 *
 * <p>Threading: thread-safe, provided that only one thread handles each log.
 *
 * @param maxBytes the {@code set-aside-bytes} setting
 */
public record CutRecords(SetAsideFolder folder, long maxBytes, InstantSource clock) {
    private static final System.Logger LOG = System.getLogger(CutRecords.class.getName());
    private static final int READ_BYTES = 1 << 20;

    /** The tail of one log gets {@code 1 / END_PART} of the space, because many logs share it after an unclean election. */
    private static final int END_PART = 16;

    /**
     * Quarantines the entries starting at an index, unless they contain no records. They are durable when this returns.
     *
     * @throws StorageException if the entries do not fit, in which case the caller must not truncate them
     */
    void keep(LogId id, PartitionLog log, long fromIndex) {
        long bytes = 0;
        boolean hasRecords = false;
        for (Iterator<EntryRun> runs = runs(log, fromIndex).iterator(); runs.hasNext() && bytes <= maxBytes; ) {
            for (RecordBatch batch : runs.next().batches()) {
                bytes += batch.sizeInBytes();
                hasRecords |= !batch.isControl();
            }
        }
        if (bytes > maxBytes) {
            throw new StorageException(
                    "the leader of " + id + " is missing more than " + maxBytes
                            + " bytes held by this replica, which may be the last copy of acknowledged records. To follow the leader anyway, restart the broker with a higher set-aside-bytes");
        }
        if (hasRecords) {
            Path file = folder.keep(
                    id,
                    fromIndex,
                    runs(log, fromIndex).map(run -> run.bytes().duplicate()).iterator(),
                    clock.instant());
            LOG.log(
                    Level.INFO,
                    "The leader of {0} is missing records held by this replica; quarantined the last {1} bytes as {2}",
                    id,
                    Long.toString(bytes),
                    file.getFileName());
        }
    }

    /** Quarantines the newest entries of a log that diverged in an unclean election. The index at which it diverges is unknown. */
    void keepEnd(LogId id, PartitionLog log) {
        long wanted = maxBytes / END_PART;
        long from = log.bounds().firstIndex();
        long bytes = 0;
        for (Iterator<LogSegment> older = log.segments().reversed().iterator(); older.hasNext() && bytes < wanted; ) {
            LogSegment segment = older.next();
            from = Math.max(log.bounds().firstIndex(), segment.firstIndex());
            bytes += segment.sizeInBytes();
        }
        for (Iterator<EntryRun> runs = runs(log, from).iterator(); bytes > wanted && runs.hasNext(); ) {
            EntryRun skipped = runs.next();
            from = skipped.firstIndex();
            bytes -= skipped.bytes().remaining();
        }
        keep(id, log, from);
    }

    private static Stream<EntryRun> runs(PartitionLog log, long fromIndex) {
        return Stream.iterate(read(log, fromIndex), run -> !run.isEmpty(), run -> read(log, run.nextIndex()));
    }

    private static EntryRun read(PartitionLog log, long index) {
        long last = log.bounds().lastIndex();
        return index > last
                ? new EntryRun(index, ByteBuffer.allocate(0))
                : EntryVerifier.read(log, index, last, READ_BYTES);
    }
}
