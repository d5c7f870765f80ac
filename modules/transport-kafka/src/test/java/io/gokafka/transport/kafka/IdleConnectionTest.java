package io.gokafka.transport.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.access.Security;
import io.gokafka.api.config.Settings;
import io.gokafka.api.transport.Transport;
import io.gokafka.tck.consensus.Await;
import io.gokafka.tck.transport.ScriptedBroker;
import io.gokafka.transport.kafka.api.Api;
import io.gokafka.transport.kafka.api.Call;
import io.gokafka.transport.kafka.server.KafkaApis;
import io.gokafka.transport.kafka.server.KafkaTransport;
import io.gokafka.transport.kafka.server.ServerSettings;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class IdleConnectionTest {
    /** Knows its answer as long as somebody else does. */
    private record Forgetful(boolean isLongPoll, CompletableFuture<WeakReference<HeartbeatResponseData>> given)
            implements Api<HeartbeatRequestData> {
        @Override
        public ApiKeys key() {
            return ApiKeys.HEARTBEAT;
        }

        @Override
        public short oldest() {
            return 0;
        }

        @Override
        public short newest() {
            return 4;
        }

        @Override
        public CompletableFuture<HeartbeatResponseData> answer(HeartbeatRequestData request, Call call) {
            HeartbeatResponseData answer = new HeartbeatResponseData().setThrottleTimeMs(7);
            given.complete(new WeakReference<>(answer));
            return CompletableFuture.completedFuture(answer);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keepsNothingOfItsLastAnswer(boolean isLongPoll) {
        Forgetful api = new Forgetful(isLongPoll, new CompletableFuture<>());
        Settings settings = new Settings(Map.of("kafka-addr", "127.0.0.1:0"));
        try (Transport transport = KafkaTransport.start(
                        ServerSettings.of(settings),
                        KafkaApis.of(List.of(api)),
                        1 << 20,
                        new ScriptedBroker(),
                        Security.OFF);
                RawClient client = new RawClient(transport.boundAddress())) {
            client.send(RawClient.frame((short) 4, 1, new HeartbeatRequestData()));
            HeartbeatResponseData received =
                    client.receive(1, ApiKeys.HEARTBEAT, (short) 4, new HeartbeatResponseData());
            assertEquals(7, received.throttleTimeMs());
            Await.until("the answer is forgotten", () -> {
                System.gc();
                return api.given().join().refersTo(null);
            });
        }
    }
}
