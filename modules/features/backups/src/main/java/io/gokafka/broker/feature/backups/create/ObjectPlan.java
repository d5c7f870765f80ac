package io.gokafka.broker.feature.backups.create;

import io.gokafka.broker.feature.backups.store.LogContent;
import io.gokafka.broker.feature.backups.store.LogObject;
import io.gokafka.common.request.PinLogs;
import java.util.List;

/** Decides which of a log's stored objects a new backup builds on. Pure. */
final class ObjectPlan {
    /** This many small objects are replaced by one. Otherwise a quiet partition would gain an object with every backup, forever. */
    private static final int MERGED_OBJECTS = 24;

    /** A small log with fewer objects than this is not worth uploading again. */
    private static final int FEW_OBJECTS = 8;

    private static final long SMALL_BYTES = LogContent.MAX_BATCH_BYTES;

    private ObjectPlan() {}

    /** The objects to keep. The upload continues from their end, or from the log start offset. */
    static List<LogObject> kept(List<LogObject> stored, PinLogs.Noted log) {
        List<LogObject> live =
                stored.stream().filter(object -> object.end() > log.start()).toList();
        if (!log.continues()
                || live.isEmpty()
                || live.getFirst().from() > log.start()
                || !canResumeAt(live.getLast().end(), log)) {
            return List.of();
        }
        boolean isCompacted = log.tombstonesBelow() > 0;
        long margin = isCompacted && LogObject.countOf(live) >= FEW_OBJECTS ? 0 : 2 * SMALL_BYTES;
        if (LogObject.bytesOf(live) > 2 * log.bytes() + margin) {
            return List.of(); // compaction has removed most of what the objects hold
        }
        List<LogObject> merged = withoutSmallEnd(live, log);
        // Objects below the removed tombstones cannot be merged, only replaced by uploading the whole log.
        return isCompacted && LogObject.countOf(merged) >= MERGED_OBJECTS * (1 + log.bytes() / SMALL_BYTES)
                ? List.of()
                : merged;
    }

    /** The objects may hold a value or transaction whose tombstone or marker was compacted away before any backup saw it. */
    private static boolean canResumeAt(long offset, PinLogs.Noted log) {
        return offset >= log.tombstonesBelow() && offset >= log.start() && offset <= log.end();
    }

    /** An object is uploaded again only together with at least as many other bytes, so each byte is uploaded just a few times. */
    private static List<LogObject> withoutSmallEnd(List<LogObject> live, PinLogs.Noted log) {
        for (int first = Math.max(0, live.size() - 8 * MERGED_OBJECTS);
                first <= live.size() - MERGED_OBJECTS;
                first++) {
            long bytes = LogObject.bytesOf(live.subList(first, live.size()));
            if (bytes <= SMALL_BYTES
                    && live.get(first).bytes() <= bytes / 2
                    && canResumeAt(live.get(first).from(), log)) {
                return live.subList(0, first);
            }
        }
        return live;
    }

    /** The first offset that the kept objects do not cover. */
    static long next(List<LogObject> kept, PinLogs.Noted log) {
        return kept.isEmpty() ? log.start() : kept.getLast().end();
    }

    /** An estimate of the bytes left to upload after the kept objects. */
    static long bytesLeft(List<LogObject> kept, PinLogs.Noted log) {
        long offsets = log.end() - log.start();
        return offsets == 0 ? 0 : (long) ((double) log.bytes() * (log.end() - next(kept, log)) / offsets);
    }
}
