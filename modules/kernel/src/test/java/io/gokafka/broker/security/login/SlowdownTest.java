package io.gokafka.broker.security.login;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SlowdownTest {
    private final AtomicLong now = new AtomicLong();
    private final Slowdown slowdown = new Slowdown(now::get);

    @Test
    void guessesTakeTurnsAndHoldUpNobodyElse() {
        fail("here", 10);
        now.addAndGet(Duration.ofSeconds(8).toNanos());

        assertEquals(
                List.of(2L, 4L, 6L, 8L, 8L),
                Stream.generate(() -> slowdown.failed("here", "ann").toSeconds())
                        .limit(5)
                        .toList());
        assertEquals(Duration.ZERO, slowdown.succeeded("here", "bob"));
        assertEquals(Duration.ZERO, slowdown.succeeded("there", "ann"));
        now.addAndGet(Duration.ofMinutes(11).toNanos());
        assertEquals(Duration.ZERO, slowdown.succeeded("here", "ann"));
    }

    @Test
    void theRightPasswordWaitsTwoSecondsHoweverManyFailBesideIt() {
        var _ = slowdown.succeeded("here", "ann");
        for (String host : List.of("here", "127.0.0.1")) {
            for (int i = 0; i < 1000; i++) {
                assertTrue(slowdown.admits(host, "ann"));
                fail(host, 1);
            }
            assertEquals(Duration.ofSeconds(2), slowdown.succeeded(host, "ann"));
            assertEquals(Duration.ofSeconds(2), slowdown.succeeded(host, "ann"), "a login does not help the guesser");
        }
    }

    @Test
    void manyConnectionsFromAStrangeAddressGetFewChecks() {
        fail("there", 3);
        for (int pause = 0; pause < 2; pause++) {
            assertEquals(
                    16,
                    IntStream.range(0, 1000)
                            .filter(_ -> slowdown.admits("there", "ann"))
                            .count());
            now.addAndGet(Duration.ofSeconds(2).toNanos());
        }
    }

    private void fail(String host, int times) {
        IntStream.range(0, times).forEach(_ -> slowdown.failed(host, "ann"));
    }

    @Test
    void addressThatTriesManyUsersGetsLateAnswers() {
        List<Duration> waits = IntStream.range(0, 40)
                .mapToObj(i -> slowdown.failed("here", "user" + i))
                .toList();
        assertEquals(
                List.of(Duration.ofMillis(200), Duration.ofSeconds(2)), List.of(waits.getFirst(), waits.getLast()));
    }
}
