package io.gokafka.kit.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.kit.schedule.ScheduleHistory.Answer;
import io.gokafka.kit.schedule.ScheduleHistory.Change;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ScheduleHistoryTest {
    private static final long DUE = 100;
    private static final Change MAIL = new Change("key", "mail", OptionalLong.of(DUE));
    private static final Change MOVE = new Change("key", "moved", OptionalLong.of(2 * DUE));
    private static final Change CANCELLATION = new Change("key", "cancellation", OptionalLong.empty());

    private final ScheduleHistory history = new ScheduleHistory();

    private void assertBroken(String words, boolean needsClocks) {
        assertTrue(history.violations(0).toString().contains(words), history.violations(0)::toString);
        assertEquals(needsClocks, history.violationsWithoutTimes().isEmpty());
    }

    @Test
    void anEarlyRecordIsFound() {
        history.answered(MAIL, Answer.ACKNOWLEDGED, 0);
        history.delivered("mail", DUE - 1);
        assertBroken("1 ms early", true);
        assertEquals(List.of(), history.violations(1));
    }

    @Test
    void aRepeatIsFoundAlsoAfterAnUnknownOutcome() {
        history.answered(MAIL, Answer.UNKNOWN, 0);
        history.delivered("mail", DUE);
        assertEquals(List.of(), history.violations(0));
        history.delivered("mail", DUE);
        assertBroken("2 times", false);
    }

    @Test
    void anInventedOrAbortedRecordIsFound() {
        history.delivered("mail", DUE);
        assertBroken("nobody", false);
        history.answered(MAIL, Answer.ABORTED, 0);
        assertBroken("its abort", false);
    }

    @Test
    void theLastAcknowledgedScheduleIsMissingFromItsDueTimeOn() {
        history.answered(MAIL, Answer.ACKNOWLEDGED, 0);
        history.answered(MOVE, Answer.ACKNOWLEDGED, 1);
        assertEquals(List.of(), history.missing(DUE));
        assertEquals(List.of(MOVE), history.missing(2 * DUE));
        history.delivered("moved", 2 * DUE);
        assertEquals(List.of(), history.missing(2 * DUE));
    }

    @Test
    void onlyACancellationThatMayHaveCommittedExcusesAMissingRecord() {
        history.answered(MAIL, Answer.ACKNOWLEDGED, 0);
        history.answered(CANCELLATION, Answer.ABORTED, 1);
        assertEquals(List.of(MAIL), history.missing(DUE));
        history.answered(CANCELLATION, Answer.UNKNOWN, 2);
        assertEquals(List.of(), history.missing(DUE));
    }

    @Test
    void onlyAChangeThatWasAcknowledgedInTimeMustWin() {
        history.answered(MAIL, Answer.ACKNOWLEDGED, 0);
        history.delivered("mail", DUE);
        history.answered(CANCELLATION, Answer.UNKNOWN, 1);
        history.answered(CANCELLATION, Answer.ACKNOWLEDGED, DUE);
        assertEquals(List.of(), history.violations(0));
        history.answered(MOVE, Answer.ACKNOWLEDGED, DUE - 1);
        assertBroken("in spite of the later", true);
    }
}
