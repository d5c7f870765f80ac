package io.gokafka.broker.security.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.record.Record;
import io.gokafka.api.request.ExtendJobs;
import io.gokafka.api.request.Job;
import io.gokafka.api.request.ReceiveJobs;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.SettleJobs;
import io.gokafka.api.request.Settlement;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.common.port.ThrottledRequests;
import io.gokafka.tck.consensus.Await;
import io.gokafka.tck.transport.ScriptedBroker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The quotas of workers that have no session. The quotas' clock stands still. */
@Timeout(30)
final class JobQuotasTest {
    private static final RequestContext WORKER = new RequestContext("worker", "h:1");
    private static final Job JOB =
            new Job("r", "jobs", 0, new Record(0, 0, null, new byte[1100], List.of()), 1, Duration.ofSeconds(30));
    private static final List<Settlement> ACCEPTED = List.of(Settlement.of(JOB, Settlement.Outcome.ACCEPT));

    private final ClientQuotas quotas = new ClientQuotas(
            () -> Map.of(
                    new QuotaEntity(Optional.empty(), Optional.of("worker")),
                    Map.of(QuotaType.CONSUMER_BYTE_RATE, 1000.0, QuotaType.REQUEST_PERCENTAGE, 1.0)),
            _ -> false,
            () -> 0);
    private final ScriptedBroker broker = new ScriptedBroker();
    private final List<Duration> pauses = new ArrayList<>();
    private final Requests throttled = new ThrottledRequests(broker, quotas, pauses::add);

    JobQuotasTest() {
        broker.answersWith(request -> CompletableFuture.completedFuture(
                switch (request) {
                    case SettleJobs _ -> new SettleJobs.Result(List.of());
                    case ExtendJobs _ -> new ExtendJobs.Result(List.of());
                    default -> new ReceiveJobs.Result(List.of(JOB), List.of());
                }));
    }

    @Test
    void theNextReceiveSpendsPartOfItsWaitPayingForTheBytes() {
        assertEquals(List.of(JOB), receive(1000, List.of()).join().jobs());
        assertEquals(List.of(JOB), receive(1000, ACCEPTED).join().jobs());
        assertEquals(
                List.of(request(1000, List.of()), new SettleJobs("q", ACCEPTED), request(900, List.of())),
                broker.received());
    }

    @Test
    void aWorkerFarOverItsQuotaGetsNoJobButSettlesImmediately() {
        quotas.use(WORKER, QuotaType.CONSUMER_BYTE_RATE, 1_000_000);
        assertFalse(receive(60_000, ACCEPTED).isDone());
        assertEquals(List.of(), receive(10, List.of()).join().jobs());
        assertTrue(assertThrows(CompletionException.class, receive(0, List.of())::join)
                .toString()
                .contains("exceeded its quota"));
        assertEquals(List.of(new SettleJobs("q", ACCEPTED)), broker.received());
    }

    @Test
    void settlementsAndExtensionsAreChargedButNeverRejected() {
        int debt = quotas.use(WORKER, QuotaType.REQUEST_PERCENTAGE, 10_000);
        throttled.submit(new SettleJobs("q", ACCEPTED), WORKER).join();
        throttled
                .submit(new ExtendJobs("q", List.of("r"), Duration.ZERO), WORKER)
                .join();
        assertEquals(List.of(Duration.ofMillis(250), Duration.ofMillis(250)), pauses);
        assertTrue(quotas.use(WORKER, QuotaType.REQUEST_PERCENTAGE, 0) > debt);
    }

    @Test
    void cancelingAThrottledReceiveReachesTheBroker() {
        quotas.use(WORKER, QuotaType.CONSUMER_BYTE_RATE, 1010);
        CompletableFuture<?> waiting = new CompletableFuture<>();
        broker.answersWith(_ -> waiting);
        CompletableFuture<?> response = receive(60_000, List.of());
        Await.until("its turn has come", () -> !broker.received().isEmpty());
        response.cancel(true);
        Await.until("the broker knows", waiting::isCancelled);
    }

    private CompletableFuture<ReceiveJobs.Result> receive(long waitMillis, List<Settlement> settlements) {
        return throttled.submit(request(waitMillis, settlements), WORKER);
    }

    private static ReceiveJobs request(long waitMillis, List<Settlement> settlements) {
        return new ReceiveJobs("q", 1, Duration.ofMillis(waitMillis), Duration.ZERO, settlements);
    }
}
