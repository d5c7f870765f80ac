package io.gokafka.transport.kafka.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.RequestContext;
import io.gokafka.transport.kafka.api.Call;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class MutationThrottleTest {
    private int debtMillis;

    @Test
    void aNewerClientIsRefusedFromTheTopicAfterItsBurst() throws InterruptedException {
        MutationThrottle throttle = begin(6, false);
        assertEquals(Optional.empty(), throttle.refusal());

        debtMillis = 700;
        assertEquals(0, throttle.millis());
        assertTrue(throttle.refusal().orElseThrow().contains("700 ms"));
        assertEquals(700, throttle.millis());
    }

    @Test
    void anOlderClientGetsItsWholeRequestAndPaysWithTheNext() throws InterruptedException {
        MutationThrottle throttle = begin(5, false);
        debtMillis = 60_000;

        assertEquals(Optional.empty(), throttle.refusal());
        assertEquals(60_000, throttle.millis());
        assertTrue(begin(5, false).refusal().isPresent());
        assertEquals(Optional.empty(), begin(5, true).refusal());
    }

    private MutationThrottle begin(int version, boolean validateOnly) throws InterruptedException {
        return MutationThrottle.begin(
                (_, _, _) -> debtMillis,
                new Call((short) version, RequestContext.LOCAL, "kafka", () -> {}),
                6,
                validateOnly);
    }
}
