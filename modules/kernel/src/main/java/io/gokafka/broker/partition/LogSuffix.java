package io.gokafka.broker.partition;

import io.gokafka.api.storage.LogSegment;
import io.gokafka.api.storage.OffsetOutOfRangeException;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.common.storage.EntryRun;
import io.gokafka.common.storage.EntryVerifier;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Measures the size of a leader's log after an index. Followers with full disks repeat the query every second, so results are cached and
 * only new entries are read. Safe for use by several threads.
 */
final class LogSuffix {
    private static final int READ_BYTES = 1 << 20;
    private static final long MAX_READ_BYTES = 128 << 20;
    private static final int MAX_REMEMBERED = 8;

    /** The cache key. A cached result stays valid within a term, because a leader never truncates its log. */
    private record Question(long term, long index) {}

    private record Measured(long nextIndex, long bytes) {}

    private final SequencedMap<Question, Measured> known = new LinkedHashMap<>();

    /**
     * The size of the entries after an index. Beyond 128 MiB it is rounded up to whole segments, and if the index has been dropped it is
     * the size of the whole log. May block.
     */
    synchronized long bytesAfter(PartitionLog log, long term, long index) {
        Question question = new Question(term, index);
        try {
            Measured measured = goOn(log, known.getOrDefault(question, new Measured(index + 1, 0)));
            known.putLast(question, measured);
            if (known.size() > MAX_REMEMBERED) {
                known.pollFirstEntry();
            }
            return measured.bytes() < MAX_READ_BYTES
                    ? measured.bytes()
                    : measured.bytes() + segmentBytesFrom(log, measured.nextIndex());
        } catch (OffsetOutOfRangeException _) {
            return log.sizeInBytes();
        }
    }

    private static long segmentBytesFrom(PartitionLog log, long index) {
        long bytes = 0;
        for (LogSegment segment : log.segments().reversed()) {
            bytes += segment.sizeInBytes();
            if (segment.firstIndex() <= index) {
                break;
            }
        }
        return bytes;
    }

    private static Measured goOn(PartitionLog log, Measured from) {
        long last = log.bounds().lastIndex();
        Measured measured = from;
        while (measured.nextIndex() <= last && measured.bytes() < MAX_READ_BYTES) {
            EntryRun run = EntryVerifier.read(log, measured.nextIndex(), last, READ_BYTES);
            if (run.isEmpty()) {
                break;
            }
            measured =
                    new Measured(run.nextIndex(), measured.bytes() + run.bytes().remaining());
        }
        return measured;
    }
}
