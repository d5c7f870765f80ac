package io.gokafka.consensus.jgroups.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** When a sending thread rests. */
class SendPauseTest {
    private static final long MILLI = 1_000_000;

    private long now = -5 * MILLI;
    private final SendPause pause = new SendPause(() -> now);

    private void open(int groups, long millisApart) {
        for (int i = 0; i < groups; i++) {
            now += millisApart * MILLI;
            pause.groupOpened();
        }
    }

    @Test
    void itRestsWhileManyGroupsAreOpenedAndASecondLonger() {
        open(SendPause.MANY - 1, 5);
        assertEquals(0, pause.after(0));
        for (int group = 0; group < 1000; group++) {
            open(1, 5);
            assertEquals(SendPause.NANOS, pause.after(0));
        }
        now += 1000 * MILLI;
        assertEquals(0, pause.after(0));
    }

    @Test
    void groupsThatAreOpenedNowAndThenHoldUpNothing() {
        open(1000, 100);
        assertEquals(0, pause.after(0));
    }

    @Test
    void largePacketsFollowEachOtherAtOnce() {
        open(SendPause.MANY, 1);
        assertEquals(0, pause.after(SendPause.LARGE_BYTES));
    }
}
