package io.gokafka.tck.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class AwaitTest {
    @Test
    void aConditionThatThrowsIsAskedAgain() {
        AtomicInteger calls = new AtomicInteger();
        Await.until("an answer", Duration.ofMinutes(1), () -> {
            if (calls.incrementAndGet() == 1) {
                throw new IOException("refused");
            }
            return true;
        });
        assertEquals(2, calls.get());
    }

    @Test
    void aTimeoutNamesTheConditionAndItsLastFailure() {
        IOException refused = new IOException("refused");
        var timeout = assertThrows(
                IllegalStateException.class,
                () -> Await.until("an answer", Duration.ZERO, () -> {
                    throw refused;
                }));
        assertEquals("not within 0 s: an answer", timeout.getMessage());
        assertEquals(refused, timeout.getCause());
    }

    @Test
    void anInterruptEndsTheWaitAndStaysSet() {
        assertThrows(
                IllegalStateException.class,
                () -> Await.until("an answer", Duration.ofMinutes(1), () -> {
                    throw new InterruptedException();
                }));
        assertTrue(Thread.interrupted());
    }
}
