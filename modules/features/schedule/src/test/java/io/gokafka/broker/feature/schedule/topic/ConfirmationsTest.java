package io.gokafka.broker.feature.schedule.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class ConfirmationsTest {
    private final AtomicLong nanos = new AtomicLong();
    private final Confirmations confirmations = new Confirmations(nanos::get);

    @Test
    void theNewestConfirmationLastsWhileTheBrokerIsInTouch() {
        confirmations.confirm("east", Duration.ofSeconds(1));
        confirmations.confirm("east", Duration.ofSeconds(5));
        for (int i = 0; i < 3; i++) {
            nanos.addAndGet(Confirmations.OUTAGE.toNanos());
            confirmations.noteInTouch();
        }
        assertEquals(Optional.of(Duration.ofSeconds(31)), confirmations.age("east"));
    }

    @Test
    void aBrokerThatWasFrozenOrCutOffHasNone() {
        confirmations.confirm("east", Duration.ZERO);
        nanos.addAndGet(Confirmations.OUTAGE.toNanos() + 1);
        assertEquals(Optional.empty(), confirmations.age("east"));
        confirmations.noteInTouch();
        assertEquals(Optional.empty(), confirmations.age("east"));
    }
}
