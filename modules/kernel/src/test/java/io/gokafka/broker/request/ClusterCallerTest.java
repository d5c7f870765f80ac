package io.gokafka.broker.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gokafka.api.request.DescribeStatus;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.broker.fake.BrokerWorld;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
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
    void aBrokerWhoseMetadataHasStoppedPassesOnNoRequestsForData() throws Exception {
        try (BrokerWorld world = new BrokerWorld()) {
            world.createTopic("t", 1);
            Requests cluster = world.kernel.caller().wholeCluster(world.router);
            ListOffsets end = new ListOffsets("t", 0, new ListOffsets.Query.Latest(), -1, Isolation.READ_UNCOMMITTED);
            var _ = cluster.submit(end, RequestContext.LOCAL).get();

            world.metadata.replica().fail(new IOException("No space left on device"));

            RequestException rejected = (RequestException) Await.failure(cluster.submit(end, RequestContext.LOCAL));
            assertEquals(ErrorCode.UNAVAILABLE, rejected.code());
            var _ = cluster.submit(new Metadata(List.of(), false, false), RequestContext.LOCAL)
                    .get();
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
