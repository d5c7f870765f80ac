package io.gokafka.broker.hosting;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.broker.hosting.ReservePlan.Need;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ReservePlanTest {
    @Test
    void theSmallestNeedsComeFirstAndNoneIsMetInPart() {
        assertEquals(
                Map.of("b", 1L, "d", 4L),
                ReservePlan.of(
                        Map.of("a", new Need(11, 99), "b", new Need(1, 99), "c", new Need(6, 99), "d", new Need(4, 99)),
                        10));
    }

    @Test
    void aFollowerThatFreesNothingLeavesTheReserveToOneThatFreesSpace() {
        assertEquals(
                Map.of("large", 16L), ReservePlan.of(Map.of("small", new Need(4, 0), "large", new Need(16, 900)), 19));
    }

    @Test
    void theReserveIsKeptWhileTheLeaderOfAFollowerThatFreesSpaceDoesNotAnswer() {
        assertEquals(Map.of(), ReservePlan.of(Map.of("small", new Need(4, 0), "large", new Need(0, 900)), 19));
    }

    @Test
    void allFollowersTryWhenNoneHasAClosedSegment() {
        assertEquals(Map.of("a", 4L, "b", 6L), ReservePlan.of(Map.of("a", new Need(4, 0), "b", new Need(6, 0)), 19));
    }
}
