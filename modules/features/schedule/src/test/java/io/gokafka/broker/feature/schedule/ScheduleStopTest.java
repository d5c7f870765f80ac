package io.gokafka.broker.feature.schedule;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.EndTransaction;
import io.gokafka.api.request.ListSchedules;
import io.gokafka.api.request.RequestContext;
import io.gokafka.tck.consensus.Await;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class ScheduleStopTest extends ScheduleFixture {
    @Test
    void aStoppingBrokerLetsItsDeliveryCommit() {
        createBoth();
        CompletableFuture<Void> delivering = new CompletableFuture<>();
        CompletableFuture<Void> stopping = new CompletableFuture<>();
        CompletableFuture<Void> commit = new CompletableFuture<>();
        before(request -> isDeliveryTo(target, request), _ -> {
            before(request -> request instanceof EndTransaction end && end.commits(), _ -> commit.complete(null));
            delivering.complete(null);
            stopping.join();
        });
        send(at(PAST, "key", "value"));
        Await.until("the delivery", delivering::isDone);

        Thread.startVirtualThread(this::stop);
        Await.until(
                "the stop",
                () -> Await.result(kernel.router()
                        .submit(new ListSchedules(later, 0, 0, 0, 0, Optional.empty()), RequestContext.LOCAL)
                        .handle((_, refusal) -> refusal != null)));
        stopping.complete(null);
        stop();

        assertTrue(commit.isDone());
    }
}
