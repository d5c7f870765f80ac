package io.gokafka.storage.rocksdb.shared;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Which bytes the logs need at one moment. What is dead stays dead. So the answers stay true of all files that were complete before that moment. All that
 * a damaged log has written is live, until the log is deleted.
 *
 * <p>Immutable.
 */
final class Liveness {
    /** A log, and the segment that its compaction is writing. */
    record Owner(LogImage image, OptionalLong draft) {
        static List<Owner> of(Logs logs) {
            return logs.all().stream()
                    .map(log -> new Owner(log.image(), log.draft()))
                    .toList();
        }
    }

    private record Range(long firstIndex, long nextIndex) {}

    private final Map<Long, Range> segments = new HashMap<>();
    private final Set<Long> damagedLogs = new HashSet<>();
    private final Map<Integer, Long> snapshotBytes = new HashMap<>();

    Liveness(List<Owner> owners) {
        for (Owner owner : owners) {
            LogLayout layout = owner.image().layout();
            for (int i = 0; i < layout.count(); i++) {
                Segment segment = layout.segment(i);
                segments.put(segment.number(), new Range(layout.firstIndex(), segment.nextIndex()));
            }
            owner.draft().ifPresent(draft -> segments.put(draft, new Range(0, Long.MAX_VALUE)));
            owner.image()
                    .snapshot()
                    .ifPresent(frame -> snapshotBytes.merge(frame.file(), (long) frame.size(), Long::sum));
            if (owner.image().damage().isPresent()) {
                damagedLogs.add(owner.image().number());
            }
        }
    }

    /** Whether any entry of a chunk is live. */
    boolean isLive(ChunkSummary chunk) {
        Range range = segments.get(chunk.segment());
        return (range != null && chunk.firstIndex() < range.nextIndex() && chunk.nextIndex() > range.firstIndex())
                || damagedLogs.contains(chunk.log());
    }

    boolean isLive(IndexKeys.SegmentKey segment) {
        return segments.containsKey(segment.segment()) || damagedLogs.contains(segment.log());
    }

    long liveBytes(int file, List<ChunkSummary> chunks) {
        long bytes = snapshotBytes.getOrDefault(file, 0L);
        for (ChunkSummary chunk : chunks) {
            bytes += isLive(chunk) ? chunk.storedBytes() : 0;
        }
        return bytes;
    }
}
