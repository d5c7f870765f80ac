package io.gokafka.raft.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class HandBackTurnsTest {
    private final HandBackTurns turns = new HandBackTurns();

    @Test
    void turnsAreApartUntilAllHavePassed() {
        assertEquals(Duration.ZERO, turns.reserve(-5));
        assertEquals(Duration.ofMillis(40), turns.reserve(-5));
        assertEquals(Duration.ZERO, turns.reserve(Duration.ofSeconds(1).toNanos()));
    }

    @Test
    void thousandsOfTurnsShareFourSeconds() {
        assertEquals(
                3_960,
                LongStream.generate(() -> turns.reserve(0).toMillis())
                        .limit(5_000)
                        .max()
                        .orElseThrow());
    }
}
