package io.gokafka.broker.hosting;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class ReservePlanTest {
    @Test
    void theSmallestNeedsComeFirstAndNoneIsMetInPart() {
        assertEquals(Map.of("b", 1L, "d", 4L), ReservePlan.of(Map.of("a", 11L, "b", 1L, "c", 6L, "d", 4L), 10));
    }
}
