package io.gokafka.common.time;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;

final class DeadlineTest {
    @Test
    void aDeadlineThatHasPassedLeavesNoTimeButAPositiveTimeout() {
        Deadline passed = Deadline.in(Duration.ofSeconds(-1));
        assertTrue(passed.passed());
        assertEquals(Duration.ZERO, passed.remaining());
        assertEquals(Duration.ofMillis(1), passed.remaining(Duration.ofSeconds(5)));
    }

    @Test
    void anEndlessTimeoutDoesNotOverflow() {
        Deadline never = Deadline.in(ChronoUnit.FOREVER.getDuration());
        assertFalse(never.passed());
        assertEquals(Duration.ofSeconds(5), never.remaining(Duration.ofSeconds(5)));
    }
}
