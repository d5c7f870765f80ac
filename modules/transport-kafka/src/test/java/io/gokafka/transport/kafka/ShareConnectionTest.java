package io.gokafka.transport.kafka;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.CloseShareSession;
import io.gokafka.api.request.ShareFetch;
import io.gokafka.tck.consensus.Await;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.junit.jupiter.api.Test;

final class ShareConnectionTest {
    @Test
    void aClosedConnectionGivesItsFetchUpAndClosesItsSession() {
        CompletableFuture<ShareFetch.Result> waiting = new CompletableFuture<>();
        CompletableFuture<CloseShareSession.Result> closed = new CompletableFuture<>();
        try (KafkaWorld world = new KafkaWorld(Map.of())) {
            world.broker.answersWith(request -> {
                if (request.equals(new CloseShareSession("workers", "m"))) {
                    closed.complete(new CloseShareSession.Result());
                    return closed;
                }
                return waiting;
            });
            try (RawClient client = world.connect()) {
                client.send(RawClient.frame(
                        (short) 2,
                        1,
                        new ShareFetchRequestData().setGroupId("workers").setMemberId("m")));
                Await.until("the fetch waits", () -> !world.broker.received().isEmpty());
            }
            Await.until("the session is closed", closed::isDone);
            assertTrue(waiting.isCancelled());
        }
    }
}
