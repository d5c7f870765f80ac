package io.gokafka.broker.request;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class StartingBrokersTest {
    private static final BrokerId OTHER = new BrokerId("other");
    private static final Set<BrokerId> REACHABLE = Set.of(OTHER);

    private final AtomicLong nanos = new AtomicLong();
    private final StartingBrokers starting = new StartingBrokers(nanos::get);

    @Test
    void aBrokerIsListedAsSoonAsItAnswers() throws InterruptedException {
        starting.notServing(OTHER);
        starting.recheck(REACHABLE, (_, _) -> {
            throw new RequestException(ErrorCode.UNAVAILABLE, "starting");
        });
        assertEquals(Set.of(), starting.servingAmong(REACHABLE));

        starting.recheck(REACHABLE, (_, _) -> {});
        assertEquals(REACHABLE, starting.servingAmong(REACHABLE));
    }

    @Test
    void silenceDoesNotHideAReachableBrokerForLong() {
        starting.notServing(OTHER);
        nanos.addAndGet(StartingBrokers.SIGN_LIFETIME.toNanos() + 1);

        assertEquals(REACHABLE, starting.servingAmong(REACHABLE));
    }

    @Test
    void neitherAServingNorAnUnreachableBrokerIsAsked() throws InterruptedException {
        AtomicInteger asked = new AtomicInteger();
        starting.notServing(new BrokerId("down"));
        starting.recheck(REACHABLE, (_, _) -> asked.incrementAndGet());

        assertEquals(0, asked.get());
    }
}
