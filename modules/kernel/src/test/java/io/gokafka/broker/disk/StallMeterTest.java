package io.gokafka.broker.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.request.BrokerReport.DiskState;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class StallMeterTest {
    private final StallMeter meter = new StallMeter(Duration.ofSeconds(3));

    private DiskState after(int seconds) {
        for (long tick = 1; tick < Duration.ofSeconds(seconds).dividedBy(StallMeter.TICK); tick++) {
            meter.tick(0);
        }
        return meter.tick(0);
    }

    @Test
    void stalledDiskIsWellOnlyAfterFiveQuickSeconds() {
        assertEquals(DiskState.WELL, after(60));
        meter.writing(true);
        assertEquals(DiskState.SLOW, after(3));
        assertEquals(DiskState.STALLED, after(1));
        meter.writing(false);
        assertEquals(DiskState.STALLED, after(4));
        assertEquals(DiskState.WELL, after(1));
    }

    @Test
    void slowDiskIsNeitherWellBetweenItsWritesNorStalled() {
        for (int write = 0; write < 10; write++) {
            meter.writing(true);
            assertEquals(DiskState.SLOW, after(2));
            meter.writing(false);
            assertEquals(DiskState.SLOW, after(1));
        }
    }

    @Test
    void stalledStorageCountsBesideAQuickProbe() {
        DiskCalls calls = new DiskCalls();
        assertEquals(
                DiskState.STALLED,
                calls.run(() -> Stream.generate(() -> meter.tick(calls.tick()))
                        .limit(13)
                        .toList()
                        .getLast()));
        assertEquals(0, calls.tick());
    }
}
