package io.gokafka.consensus.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which timers come together. */
class TimerSlackTest {
    private static final long MILLI = 1_000_000;

    @Test
    void longTimersComeTogetherAndNeverEarly() {
        Set<Long> ends = new HashSet<>();
        for (long now = -49 * MILLI; now <= 50 * MILLI; now += MILLI) { // the clock may be negative
            long delay = TimerSlack.delay(now, 200 * MILLI);
            assertTrue(delay >= 200 * MILLI && delay < 225 * MILLI, delay + " ns");
            ends.add(now + delay);
        }
        assertEquals(4, ends.size());
    }

    @Test
    void shortTimersAreExact() {
        assertEquals(10 * MILLI, TimerSlack.delay(7, 10 * MILLI));
    }
}
