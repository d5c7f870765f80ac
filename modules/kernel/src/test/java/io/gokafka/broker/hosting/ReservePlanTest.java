package io.gokafka.broker.hosting;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.broker.hosting.ReservePlan.Need;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

final class ReservePlanTest {
    private static Need need(long missing, long freeable) {
        return new Need(OptionalLong.of(missing), freeable);
    }

    @Test
    void theSmallestNeedsComeFirstAndNoneIsMetInPart() {
        assertEquals(
                Map.of("b", 1L, "d", 4L),
                ReservePlan.of(Map.of("a", need(11, 99), "b", need(1, 99), "c", need(6, 99), "d", need(4, 99)), 10));
    }

    @Test
    void aFollowerThatFreesNothingLeavesTheReserveToOneThatFreesSpace() {
        assertEquals(Map.of("large", 16L), ReservePlan.of(Map.of("small", need(4, 0), "large", need(16, 900)), 19));
    }

    @Test
    void theReserveIsKeptWhileTheLeaderOfAFollowerThatFreesSpaceDoesNotAnswer() {
        assertEquals(
                Map.of(),
                ReservePlan.of(Map.of("small", need(4, 0), "large", new Need(OptionalLong.empty(), 900)), 19));
    }

    @Test
    void aFollowerThatIsNotBlockedKeepsNoReserve() {
        assertEquals(Map.of("small", 4L), ReservePlan.of(Map.of("small", need(4, 0), "large", need(0, 900)), 19));
    }

    @Test
    void allFollowersTryWhenNoneHasAClosedSegment() {
        assertEquals(Map.of("a", 4L, "b", 6L), ReservePlan.of(Map.of("a", need(4, 0), "b", need(6, 0)), 19));
    }
}
