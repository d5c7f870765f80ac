package io.gokafka.storage.rocksdb.shared;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class DirectPolicyTest {
    private static final int LARGE_ROUND = 256 << 10;

    private final AtomicLong millis = new AtomicLong();
    private final DirectPolicy policy = new DirectPolicy(millis::get);

    private void writeForASecond(long bytes, int roundBytes) {
        for (long done = 0; done < bytes; done += roundBytes) {
            policy.noteRound(roundBytes);
        }
        millis.addAndGet(1000);
    }

    @Test
    void heavyLoadInLargeRoundsIsWrittenDirectly() {
        assertFalse(policy.isWanted());
        writeForASecond(DirectPolicy.MIN_BYTES_PER_SECOND, LARGE_ROUND);
        assertTrue(policy.isWanted());
        assertFalse(policy.isOver());
    }

    @Test
    void lightLoadAndSmallRoundsUseThePageCache() {
        writeForASecond(DirectPolicy.MIN_BYTES_PER_SECOND / 2, LARGE_ROUND);
        assertFalse(policy.isWanted());
        writeForASecond(2 * DirectPolicy.MIN_BYTES_PER_SECOND, 4 << 10);
        assertFalse(policy.isWanted());
    }

    @Test
    void aConsumerThatLagsGetsThePageCacheUntilItHasCaughtUp() {
        policy.noteLaggingRead(30 << 20);
        writeForASecond(90 << 20, LARGE_ROUND);
        assertFalse(policy.isWanted());
        policy.noteLaggingRead(1 << 20);
        writeForASecond(90 << 20, LARGE_ROUND);
        assertTrue(policy.isWanted());
    }

    @Test
    void aShortPauseDoesNotEndAFileEarly() {
        writeForASecond(90 << 20, LARGE_ROUND);
        assertTrue(policy.isWanted());
        millis.addAndGet(DirectPolicy.LINGER.toMillis() - 1);
        assertFalse(policy.isOver());
        millis.incrementAndGet();
        assertTrue(policy.isOver());
    }
}
