package io.gokafka.client;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.api.config.Settings;
import io.gokafka.api.record.Record;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ExtendJobs;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Job;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.ReceiptFailure;
import io.gokafka.api.request.ReceiveJobs;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.SettleJobs;
import io.gokafka.api.request.Settlement;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.api.transport.ClientTransportProvider;
import io.gokafka.tck.consensus.Await;
import io.gokafka.tck.transport.ScriptedBroker;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A client whose only bootstrap server answers nothing but metadata requests, and a second broker that follows a script. */
@Timeout(30)
final class JobCallsTest {
    private static final Job JOB =
            new Job("r", "jobs", 0, new Record(0, 0, null, null, List.of()), 1, Duration.ofSeconds(30));
    private static final ReceiveJobs.Result ONE_JOB = new ReceiveJobs.Result(List.of(JOB), List.of());

    private final Queue<CompletableFuture<?>> script = new ConcurrentLinkedQueue<>();
    private final List<Request<?>> asked = new CopyOnWriteArrayList<>();
    private final GokafkaClient client = GokafkaClient.connect(
            ClientConfig.of("node1:1").withRequestTimeout(Duration.ofMillis(200)), new TwoBrokers());

    @AfterEach
    void close() {
        client.close();
    }

    @Test
    void aReceiveFailsOverAndMayWaitLongerThanTheRequestTimeout() {
        script.add(new CompletableFuture<>().completeOnTimeout(ONE_JOB, 600, TimeUnit.MILLISECONDS));
        assertEquals(List.of(JOB), client.queues().receive("q", 1, Duration.ofSeconds(20)));
        assertEquals(1, asked.size());
    }

    @Test
    void anInterruptCancelsTheReceive() {
        CompletableFuture<?> waiting = new CompletableFuture<>();
        script.add(waiting);
        Thread worker = Thread.currentThread();
        Thread.startVirtualThread(() -> {
            Await.until("it waits", script::isEmpty);
            worker.interrupt();
        });
        assertThrows(CancellationException.class, () -> client.queues().receive("q", 1, Duration.ofSeconds(20)));
        assertTrue(Thread.interrupted());
        assertTrue(waiting.isCancelled());
    }

    @Test
    void onlyReceiptsWithAnUnknownOutcomeAreSentAgain() {
        ReceiptFailure lost = failure("lost", ErrorCode.INVALID_RECORD_STATE);
        script.add(new CompletableFuture<>()); // never answered
        script.add(completedFuture(new ExtendJobs.Result(List.of(failure("unknown", ErrorCode.INDETERMINATE), lost))));
        script.add(completedFuture(new ExtendJobs.Result(List.of())));
        assertEquals(List.of(lost), client.queues().extend("q", List.of("held", "unknown", "lost"), Duration.ZERO));
        assertEquals(new ExtendJobs("q", List.of("unknown"), Duration.ZERO), asked.getLast());
    }

    @Test
    void aReceiveContinuesOnceItsSettlementsAreKnownToHaveSucceeded() {
        List<Settlement> accepted = List.of(Settlement.of(JOB, Settlement.Outcome.ACCEPT));
        script.add(completedFuture(new ReceiveJobs.Result(List.of(), List.of(failure("r", ErrorCode.NO_LEADER)))));
        script.add(completedFuture(new SettleJobs.Result(List.of())));
        script.add(completedFuture(ONE_JOB));
        assertEquals(ONE_JOB, client.queues().receive(new ReceiveJobs("q", 1, Duration.ZERO, Duration.ZERO, accepted)));
        assertEquals(new SettleJobs("q", accepted), asked.get(1));
    }

    @Test
    void settlingOneJobThrowsIfItIsNoLongerHeld() {
        script.add(completedFuture(new SettleJobs.Result(List.of(failure("r", ErrorCode.INVALID_RECORD_STATE)))));
        Settlement accept = Settlement.of(JOB, Settlement.Outcome.ACCEPT);
        assertEquals(
                ErrorCode.INVALID_RECORD_STATE,
                assertThrows(RequestException.class, () -> client.queues().settle("q", accept))
                        .code());
    }

    private static ReceiptFailure failure(String receipt, ErrorCode code) {
        return new ReceiptFailure(receipt, Failure.of(code, "scripted"));
    }

    private final class TwoBrokers implements ClientTransport, ClientTransportProvider {
        private final List<BrokerInfo> brokers = Stream.of(1, 2)
                .map(n ->
                        new BrokerInfo(new BrokerId("node" + n), n, Map.of("test", new HostPort("node" + n, 1)), true))
                .toList();

        @Override
        public String name() {
            return "test";
        }

        @Override
        public ClientTransport open(Settings settings) {
            return this;
        }

        @Override
        public Requests broker(HostPort address) {
            ScriptedBroker broker = new ScriptedBroker();
            broker.answersWith(request -> {
                if (request instanceof Metadata) {
                    return completedFuture(
                            new Metadata.Result("cluster", brokers, Optional.empty(), List.of(), List.of(), Map.of()));
                }
                if (address.host().equals("node1")) {
                    return failedFuture(new RequestException(ErrorCode.UNAVAILABLE, "shutting down"));
                }
                asked.add(request);
                return script.remove();
            });
            return broker;
        }

        @Override
        public void close() {}
    }
}
