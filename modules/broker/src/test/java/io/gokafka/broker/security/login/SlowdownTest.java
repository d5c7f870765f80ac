package io.gokafka.broker.security.login;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SlowdownTest {
    private final AtomicLong now = new AtomicLong();
    private final Slowdown slowdown = new Slowdown(now::get);

    @Test
    void guessesTakeTurnsAndHoldUpNobodyElse() {
        IntStream.range(0, 10).forEach(_ -> slowdown.failed("here", "ann"));

        assertEquals(
                List.of(2L, 4L, 6L, 8L),
                Stream.generate(() -> slowdown.turn("here", "ann"))
                        .limit(100)
                        .flatMap(Optional::stream)
                        .map(Duration::toSeconds)
                        .toList());
        assertEquals(Optional.of(Duration.ZERO), slowdown.turn("here", "bob"));
        assertEquals(Optional.of(Duration.ZERO), slowdown.turn("there", "ann"));
        now.addAndGet(Duration.ofMinutes(11).toNanos());
        assertEquals(Optional.of(Duration.ZERO), slowdown.turn("here", "ann"));
    }

    @Test
    void addressThatTriesManyUsersGetsLateAnswers() {
        List<Duration> waits = IntStream.range(0, 40)
                .mapToObj(i -> slowdown.failed("here", "user" + i))
                .toList();
        assertEquals(List.of(Duration.ZERO, Duration.ofSeconds(2)), List.of(waits.getFirst(), waits.getLast()));
    }
}
