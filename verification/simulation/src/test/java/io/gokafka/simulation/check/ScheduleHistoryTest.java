package io.gokafka.simulation.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.simulation.check.Transaction.Outcome;
import io.gokafka.simulation.invariant.Violation;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ScheduleHistoryTest {
    private static final long DUE = 100;

    private final ScheduleHistory history = new ScheduleHistory();

    private void schedule(Outcome outcome) {
        history.answered(new ScheduleHistory.Change("key", "mail", OptionalLong.of(DUE)), outcome, 0);
    }

    private void cancel(Outcome outcome, long at) {
        history.answered(new ScheduleHistory.Change("key", "cancellation", OptionalLong.empty()), outcome, at);
    }

    private void assertBroken(String words) {
        String message = String.valueOf(
                assertThrows(Violation.class, () -> history.check(0)).getMessage());
        assertTrue(message.contains(words), message);
    }

    @Test
    void anEarlyRecordIsFound() {
        schedule(Outcome.COMMITTED);
        history.received("mail", DUE - 1);
        assertBroken("1 ms early");
        history.check(1);
    }

    @Test
    void aRepeatIsFound() {
        history.received("mail", DUE);
        assertThrows(Violation.class, () -> history.received("mail", DUE));
    }

    @Test
    void anInventedOrAbortedRecordIsFound() {
        history.received("mail", DUE);
        assertBroken("nobody");
        schedule(Outcome.NOT_COMMITTED);
        assertBroken("the aborted");
    }

    @Test
    void onlyACancellationThatMayHaveCommittedExcusesAMissingRecord() {
        schedule(Outcome.COMMITTED);
        cancel(Outcome.NOT_COMMITTED, 1);
        assertTrue(history.missing().isPresent());
        cancel(Outcome.UNKNOWN, 2);
        assertEquals(Optional.empty(), history.missing());
    }

    @Test
    void onlyACancellationThatWasAcknowledgedInTimeMustWin() {
        schedule(Outcome.COMMITTED);
        history.received("mail", DUE);
        cancel(Outcome.UNKNOWN, 1);
        cancel(Outcome.COMMITTED, DUE);
        history.check(0);
        cancel(Outcome.COMMITTED, DUE - 1);
        assertBroken("in spite of");
    }
}
