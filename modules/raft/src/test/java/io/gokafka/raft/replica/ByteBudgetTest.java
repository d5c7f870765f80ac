package io.gokafka.raft.replica;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Groups with room for 16 MiB each, on a broker with room for 1 MB. */
final class ByteBudgetTest {
    private final CatchUpBudget broker = new CatchUpBudget(CatchUpBudget.BYTES, 1_000_000);
    private final ByteBudget one = new ByteBudget(16 << 20, broker);
    private final ByteBudget other = new ByteBudget(16 << 20, broker);

    @Test
    void whileTheBrokerHasTooMuchInFlightEachGroupGetsLittleButNeverNothing() {
        assertTrue(one.take(600_000, Duration.ZERO));
        assertTrue(one.take(600_000, Duration.ZERO));
        assertFalse(one.take(1, Duration.ZERO));
        assertTrue(other.take(1000, Duration.ZERO));
        assertTrue(other.take(1000, Duration.ZERO));
        assertFalse(other.take(100_000, Duration.ZERO));
        other.giveBack(2000);
        assertTrue(other.take(100_000, Duration.ZERO), "one entry of any size");
        one.giveBack(600_000);
        assertTrue(one.take(600_000, Duration.ZERO));
    }
}
