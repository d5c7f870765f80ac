package io.gokafka.broker.feature.backups.create;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.broker.feature.backups.store.LogObject;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.common.request.PinLogs;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ObjectPlanTest {
    private static final PartitionKey LOG = new PartitionKey(new UUID(1, 1), 0);
    private static final int MIB = 1 << 20;

    /** Objects of ten offsets each, from offset 0. */
    private static List<LogObject> objects(int count, int size) {
        return IntStream.range(0, count).mapToObj(i -> object(i * 10L, size)).toList();
    }

    private static LogObject object(long from, int size) {
        return new LogObject(LOG, from, from + 10, 1, from, size, 0, 0);
    }

    private static PinLogs.Noted log(long start, long end, long tombstonesBelow, long bytes, boolean continues) {
        return new PinLogs.Noted(LOG.topic(), 0, start, end, tombstonesBelow, bytes, continues, 0, Math.max(start, 0));
    }

    @Test
    void objectsStayAsLongAsTheyHaveARecordOfTheLog() {
        List<LogObject> stored = objects(3, MIB);
        assertEquals(stored, ObjectPlan.kept(stored, log(9, 50, 0, 5L * MIB, true)));
        assertEquals(stored.subList(1, 3), ObjectPlan.kept(stored, log(10, 50, 0, 5L * MIB, true)));
        assertEquals(List.of(), ObjectPlan.kept(stored, log(30, 50, 0, 5L * MIB, true)));
    }

    @Test
    void aLogWithAnotherPastOrAnEarlierStartIsUploadedAnew() {
        assertEquals(List.of(), ObjectPlan.kept(objects(3, MIB), log(0, 50, 0, 5L * MIB, false)));
        assertEquals(List.of(), ObjectPlan.kept(objects(3, MIB).subList(1, 3), log(5, 50, 0, 5L * MIB, true)));
    }

    @Test
    void aTombstoneThatNoBackupHasSeenEndsTheOldObjects() {
        List<LogObject> stored = objects(3, MIB);
        assertEquals(stored, ObjectPlan.kept(stored, log(0, 50, 30, 5L * MIB, true)));
        assertEquals(List.of(), ObjectPlan.kept(stored, log(0, 50, 31, 5L * MIB, true)));
    }

    @Test
    void objectsThatCompactionHasMostlyEmptiedAreReplaced() {
        assertEquals(List.of(), ObjectPlan.kept(objects(10, 8 * MIB), log(0, 100, 0, 10L * MIB, true)));
    }

    @Test
    void aQuietPartitionKeepsFewObjectsAndUploadsEachByteAFewTimes() {
        List<LogObject> stored = new ArrayList<>();
        long uploaded = 0;
        int backups = 5_000;
        for (long end = 10; end <= 10L * backups; end += 10) {
            PinLogs.Noted log = log(0, end, 0, 10 * end, true);
            stored = new ArrayList<>(ObjectPlan.kept(stored, log));
            long from = ObjectPlan.next(stored, log);
            stored.add(new LogObject(LOG, from, end, 1, end, (int) (10 * (end - from)), 0, 0));
            uploaded += stored.getLast().size();
            assertTrue(stored.size() <= 60, "objects: " + stored.size());
        }
        assertTrue(uploaded < 12 * 100L * backups, "uploaded: " + uploaded);
    }

    @Test
    void theSmallObjectsOfACompactedLogDoNotPileUp() {
        assertEquals(
                7, ObjectPlan.kept(objects(7, 100), log(0, 80, 60, 200, true)).size());
        assertEquals(List.of(), ObjectPlan.kept(objects(8, 100), log(0, 90, 70, 200, true)), "the same keys");
        assertEquals(
                23,
                ObjectPlan.kept(objects(23, 100), log(0, 240, 220, 2_400, true)).size());
        assertEquals(List.of(), ObjectPlan.kept(objects(24, 100), log(0, 250, 230, 2_500, true)), "new keys");
        assertEquals(
                24,
                ObjectPlan.kept(objects(24, 8 * MIB), log(0, 250, 230, 200L * MIB, true))
                        .size());
    }
}
