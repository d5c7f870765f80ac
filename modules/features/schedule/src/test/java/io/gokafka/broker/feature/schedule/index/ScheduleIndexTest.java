package io.gokafka.broker.feature.schedule.index;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ScheduleIndexTest {
    /** Few different low bits put many keys into one bucket. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void agreesWithAPlainMapWhileItGrowsAndShrinks(int seed) {
        Random random = new Random(seed);
        ScheduleIndex index = new ScheduleIndex();
        Map<KeyDigest, PendingRecord> model = new HashMap<>();
        Set<PendingRecord> held = new HashSet<>();
        for (int offset = 0; offset < 20_000; offset++) {
            int number = random.nextInt(500);
            KeyDigest key = new KeyDigest(number, number % 100);
            boolean grows = offset / 2500 % 2 == 0;
            if (random.nextInt(10) == 0) {
                assertEquals(model.containsKey(key), index.hold(key));
                index.find(key).ifPresent(held::add);
            } else if (random.nextInt(20) < (grows ? 17 : 1)) {
                PendingRecord record = new PendingRecord(key, offset, random.nextInt(100), 1);
                index.schedule(record);
                model.put(key, record);
            } else {
                index.cancel(key, offset);
                model.remove(key);
            }
            if (offset % 50 == 0) {
                List<PendingRecord> sorted = model.values().stream()
                        .sorted(Comparator.comparingLong(PendingRecord::due).thenComparingLong(PendingRecord::offset))
                        .toList();
                assertEquals(sorted.size(), index.size());
                assertEquals(
                        sorted.stream()
                                .filter(record -> record.due() <= 60 && !held.contains(record))
                                .toList(),
                        index.due(60, new Page(1000)));
                assertEquals(
                        sorted.stream()
                                .filter(record -> record.due() >= 30)
                                .limit(20)
                                .toList(),
                        index.list(30, 0, 20));
                index.releaseHeld();
                held.clear();
            }
        }
    }

    @Test
    void aPageEndsByBytesButHasAnyFirstRecord() {
        ScheduleIndex index = new ScheduleIndex();
        PendingRecord large = new PendingRecord(new KeyDigest(1, 1), 0, 0, 30 << 20);
        index.schedule(large);
        index.schedule(new PendingRecord(new KeyDigest(2, 2), 1, 0, 1));

        assertEquals(List.of(large), index.due(0, new Page(10)));
    }
}
