package io.gokafka.broker.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gokafka.api.request.DescribeStatus;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.fake.BrokerWorld;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class ClusterCallerTest {
    @Test
    void aCallToThisBrokerIsCancelledWhenItsTimeIsUp() {
        try (BrokerWorld world = new BrokerWorld()) {
            CompletableFuture<DescribeStatus.Result> never = new CompletableFuture<>();
            world.router.add(DescribeStatus.class, (_, _) -> never);

            RequestException late = assertThrows(
                    RequestException.class,
                    () -> world.kernel.caller().ask(BrokerWorld.SELF, new DescribeStatus(), Duration.ofMillis(1)));

            assertEquals(ErrorCode.TIMEOUT, late.code());
            Await.until("the handler is cancelled", never::isCancelled);
        }
    }

    @Test
    void onlyTheNamedErrorsAreRetried() {
        Deque<ErrorCode> errors =
                new ArrayDeque<>(List.of(ErrorCode.NO_LEADER, ErrorCode.TIMEOUT, ErrorCode.NO_LEADER));
        RequestException last = assertThrows(
                RequestException.class,
                () -> ClusterCaller.retry(Duration.ofMinutes(1), Duration.ZERO, ClusterCaller.NOT_DONE, _ -> {
                    throw new RequestException(errors.removeFirst(), "refused");
                }));
        assertEquals(ErrorCode.TIMEOUT, last.code());
    }
}
