package io.gokafka.raft.replica;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** When a broker's rate of elections counts as high. */
class ElectionRateTest {
    private static final long MILLI = 1_000_000;

    private long now = -5 * MILLI;
    private final ElectionRate rate = new ElectionRate(now);

    private void count(int events, long millisApart) {
        for (int i = 0; i < events; i++) {
            now += millisApart * MILLI;
            rate.count(now);
        }
    }

    @Test
    void itIsHighWhileManyGroupsElectAndASecondLonger() {
        count(ElectionRate.MANY - 1, 5);
        assertFalse(rate.isHigh(now));
        for (int event = 0; event < 1000; event++) {
            count(1, 5);
            assertTrue(rate.isHigh(now));
        }
        assertFalse(rate.isHigh(now + 1000 * MILLI));
    }

    @Test
    void groupsThatElectNowAndThenDoNotRaiseIt() {
        count(1000, 100);
        assertFalse(rate.isHigh(now));
    }
}
