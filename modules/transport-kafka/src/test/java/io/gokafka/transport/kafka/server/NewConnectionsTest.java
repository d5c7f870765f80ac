package io.gokafka.transport.kafka.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.access.Quotas;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.QuotaType;
import io.gokafka.api.security.Session;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.tck.transport.ScriptedBroker;
import io.gokafka.transport.kafka.api.Api;
import io.gokafka.transport.kafka.api.Login;
import io.gokafka.transport.kafka.api.SliceRecords;
import io.gokafka.transport.kafka.log.LogApis;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

/** What a connection is told and allowed when its client has a debt from other connections, or a session that must be renewed. */
class NewConnectionsTest {
    private static final RequestContext CLIENT = new RequestContext("app", "h:1");

    private final AtomicLong nanos = new AtomicLong();
    private final Map<QuotaType, Integer> debt = new HashMap<>();
    private boolean needsNewLogin;

    /** A byte, a request or a connection costs a millisecond. */
    private final Quotas quotas = (client, type, amount) -> client.clientId().equals("other")
            ? 0
            : debt.containsKey(type) ? debt.merge(type, (int) amount, Integer::sum) : 0;

    private final Throttle throttle = new Throttle(quotas, nanos::get);
    private final Progress progress = new Progress(nanos::get);
    private final Login login = Login.as(new Session() {
        @Override
        public String user() {
            return "ann";
        }

        @Override
        public boolean needsNewLogin() {
            return needsNewLogin;
        }
    });

    @Test
    void aFetchOverItsQuotaIsAnsweredEmptyAndGetsItsTurnAfterTheWait() {
        debt.put(QuotaType.CONSUMER_BYTE_RATE, 500);
        FetchResponseData first = fetched();
        assertEquals(List.of(0, 500), List.of(SliceRecords.bytes(first), first.throttleTimeMs()));
        FetchResponseData second = fetched();
        assertEquals(List.of(100, 600), List.of(SliceRecords.bytes(second), second.throttleTimeMs()));
    }

    @Test
    void theFirstProduceRequestWaitsForTheDebtAndIsCountedOnce() throws InterruptedException {
        debt.put(QuotaType.PRODUCER_BYTE_RATE, 500);
        throttle.beforeRequest(produce("app"), login, "h:1");
        assertTrue(throttle.lasts(Duration.ofMillis(500)));
        assertFalse(throttle.lasts(Duration.ofMillis(501)));
        var _ = throttle.count(ApiKeys.PRODUCE, (short) 7, 100, CLIENT);
        throttle.afterRequest();
        assertEquals(Map.of(QuotaType.PRODUCER_BYTE_RATE, 600), debt);
    }

    @Test
    void aFirstRequestThatIsDroppedCostsNothing() throws InterruptedException {
        debt.putAll(Map.of(QuotaType.PRODUCER_BYTE_RATE, 500, QuotaType.REQUEST_PERCENTAGE, 700));
        throttle.beforeRequest(produce("app"), login, "h:1");
        assertTrue(throttle.lasts(Duration.ofMillis(700)));
        throttle.afterRequest();
        assertEquals(Map.of(QuotaType.PRODUCER_BYTE_RATE, 500, QuotaType.REQUEST_PERCENTAGE, 700), debt);
    }

    @Test
    void aFirstRequestDoesNotWaitInMemoryForALongDebt() throws InterruptedException {
        debt.put(QuotaType.PRODUCER_BYTE_RATE, 60_000);
        assertThrows(RequestException.class, () -> throttle.beforeRequest(produce("app"), login, "h:1"));
        throttle.afterRequest();
        Throttle ofOther = new Throttle(quotas, nanos::get);
        ofOther.beforeRequest(produce("other"), login, "h:2");
        ofOther.afterRequest();
        assertFalse(ofOther.lasts(Duration.ofMillis(1)));
    }

    @Test
    void anAddressFarOverItsRateGetsNoConnection() {
        debt.put(QuotaType.CONNECTION_CREATION_RATE, 1001);
        throttle.end(); // so that nothing waits
        assertThrows(RequestException.class, () -> throttle.admit("h:1"));
    }

    @Test
    void aBusyClientIsAskedToPauseBeforeItMustLogInAgain() {
        NewLogin newLogin = new NewLogin(progress, throttle, nanos::get);
        assertFalse(look(newLogin, false));
        needsNewLogin = true;
        assertFalse(look(newLogin, true));
        assertEquals(1200, fetched().throttleTimeMs());
        assertTrue(look(newLogin, false));
    }

    @Test
    void aClientThatDoesNotPauseMustLogInAgainAfterTwoSeconds() {
        NewLogin newLogin = new NewLogin(progress, throttle, nanos::get);
        needsNewLogin = true;
        assertEquals(
                List.of(false, false, true),
                Stream.generate(() -> look(newLogin, true)).limit(3).toList());
    }

    private boolean look(NewLogin newLogin, boolean isBusy) {
        nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        if (isBusy) {
            progress.made();
        }
        return newLogin.isDue(login);
    }

    private FetchResponseData fetched() {
        FetchResponseData answer = new FetchResponseData()
                .setResponses(List.of(new FetchResponseData.FetchableTopicResponse()
                        .setPartitions(List.of(new FetchResponseData.PartitionData()
                                .setRecords(new SliceRecords(LogSlice.of(ByteBuffer.allocate(100))))))));
        throttle.count(ApiKeys.FETCH, (short) 11, 10, CLIENT).accept(answer);
        return answer;
    }

    private static Frame produce(String clientId) throws InterruptedException {
        Api<?> api = LogApis.all(new ScriptedBroker(), TopicDirectory.EMPTY, 1 << 20, 1)
                .getFirst();
        ByteBuffer bytes = ByteBuffer.allocate(100)
                .putShort(8, (short) clientId.length())
                .put(10, clientId.getBytes(StandardCharsets.UTF_8));
        return new Frame(api, bytes, new RequestMemory(1 << 20, () -> 0).take(0));
    }
}
