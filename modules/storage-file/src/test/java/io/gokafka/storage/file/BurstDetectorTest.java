package io.gokafka.storage.file;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** When changes are frequent enough to share their syncs. */
class BurstDetectorTest {
    private long now;
    private final BurstDetector detector = new BurstDetector(3, () -> Instant.ofEpochMilli(now));

    private List<Boolean> changesAt(long... millis) {
        return LongStream.of(millis)
                .mapToObj(time -> {
                    now = time;
                    return detector.count(1);
                })
                .toList();
    }

    @Test
    void aBurstLastsIntoTheNextSecond() {
        assertEquals(List.of(false, false, true, true, false), changesAt(5000, 5100, 5200, 6900, 7000));
    }

    @Test
    void aPauseOrAClockThatIsSetBackEndsIt() {
        assertEquals(List.of(false, false, true, false), changesAt(5000, 5001, 5002, 7000));
        assertEquals(List.of(false, true, false), changesAt(7001, 7002, 1000));
    }
}
