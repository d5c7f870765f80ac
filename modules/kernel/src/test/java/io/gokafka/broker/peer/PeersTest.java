package io.gokafka.broker.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.broker.fake.BrokerWorld;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class PeersTest {
    private static final Metadata REQUEST = new Metadata(List.of(), true, false);

    private final BrokerWorld world = new BrokerWorld();
    private final List<CompletableFuture<?>> answers = new ArrayList<>();
    private final Peers peers = new Peers(BrokerInfo.RAFT, new Silent(), world.metadata::image);

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void aSilentLeaderIsLeftAsSoonAsAnotherBrokerLeads() {
        AtomicInteger checks = new AtomicInteger();
        assertGivenUp(() -> checks.incrementAndGet() < 2, Duration.ofSeconds(30));
        assertEquals(2, checks.get());
    }

    @Test
    void aSilentLeaderThatStaysIsLeftAfterTheTimeout() {
        assertGivenUp(() -> true, Duration.ofMillis(60));
    }

    @Test
    void aBrokerBehindABrokenLinkIsLeftEarly() {
        Peers cutOff = new Peers(BrokerInfo.RAFT, new Silent(), world.metadata::image, _ -> true);
        RequestException failure = assertThrows(
                RequestException.class,
                () -> cutOff.askWhile(() -> true, BrokerWorld.SELF, REQUEST, Duration.ofSeconds(30)));
        assertTrue(failure.failure().message().contains("over a broken link"));
    }

    private void assertGivenUp(BooleanSupplier leads, Duration timeout) {
        RequestException failure =
                assertThrows(RequestException.class, () -> peers.askWhile(leads, BrokerWorld.SELF, REQUEST, timeout));
        assertEquals(ErrorCode.TIMEOUT, failure.code());
        assertEquals(1, answers.size());
        assertTrue(answers.getFirst().isCancelled());
    }

    private final class Silent implements ClientTransport, Requests {
        @Override
        public Requests broker(HostPort address) {
            return this;
        }

        @Override
        public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context) {
            CompletableFuture<R> answer = new CompletableFuture<>();
            answers.add(answer);
            return answer;
        }

        @Override
        public void close() {}
    }
}
