package io.gokafka.broker.partition;

import io.gokafka.api.storage.EntryRun;
import io.gokafka.api.storage.OffsetOutOfRangeException;
import io.gokafka.api.storage.PartitionLog;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/** Measures the end of a leader's log. Full followers repeat their question each second, so no entry is read twice for one question. Safe for use by several threads. */
final class LogSuffix {
    private static final int READ_BYTES = 1 << 20;
    private static final long MAX_READ_BYTES = 128 << 20;
    private static final int MAX_REMEMBERED = 8;

    /** A leader only appends within its term. */
    private record Question(long term, long index) {}

    private record Measured(long nextIndex, long bytes) {}

    private final SequencedMap<Question, Measured> known = new LinkedHashMap<>();

    /** The size of the entries after an index. Answers the size of the whole log beyond 128 MiB, and for a dropped index. May block. */
    synchronized long bytesAfter(PartitionLog log, long term, long index) {
        Question question = new Question(term, index);
        try {
            Measured measured = goOn(log, known.getOrDefault(question, new Measured(index + 1, 0)));
            known.putLast(question, measured);
            if (known.size() > MAX_REMEMBERED) {
                known.pollFirstEntry();
            }
            return measured.bytes() < MAX_READ_BYTES ? measured.bytes() : log.sizeInBytes();
        } catch (OffsetOutOfRangeException _) {
            return log.sizeInBytes();
        }
    }

    private static Measured goOn(PartitionLog log, Measured from) {
        long last = log.bounds().lastIndex();
        Measured measured = from;
        while (measured.nextIndex() <= last && measured.bytes() < MAX_READ_BYTES) {
            EntryRun run = EntryRun.read(log, measured.nextIndex(), last, READ_BYTES);
            if (run.isEmpty()) {
                break;
            }
            measured =
                    new Measured(run.nextIndex(), measured.bytes() + run.bytes().remaining());
        }
        return measured;
    }
}
