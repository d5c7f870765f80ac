package io.gokafka.transport.kafka.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestContext;
import io.gokafka.tck.consensus.Await;
import io.gokafka.transport.kafka.api.Asked;
import io.gokafka.transport.kafka.api.Call;
import io.gokafka.transport.kafka.api.RetryPace;
import io.gokafka.transport.kafka.api.Uuids;
import io.gokafka.transport.kafka.api.World;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** A client that repeats a failing fetch at once gets only a few responses per second, whatever the error. */
@NullMarked
final class FetchPaceTest {
    private static final int WARM_UP = 6;

    @Test
    void eachRetriableErrorIsHeldBackOnceItRepeats() {
        Map<ErrorCode, CompletableFuture<Long>> waits = new EnumMap<>(ErrorCode.class);
        for (ErrorCode code : ErrorCode.values()) {
            if (code.isRetriable()) {
                Call connection = new Call((short) 16, RequestContext.LOCAL, "kafka", () -> {});
                IntStream.range(0, WARM_UP)
                        .forEach(_ -> connection.history().fetches().delayMillis(true, 500));
                long start = System.nanoTime();
                waits.put(code, fetch(code, connection).thenApply(_ -> (System.nanoTime() - start) / 1_000_000));
            }
        }

        waits.forEach((code, millis) -> assertTrue(Await.result(millis) >= 250, code.name()));
    }

    @Test
    void theFirstFailuresAreNotDelayedAndASuccessStartsOver() {
        RetryPace pace = new RetryPace();

        assertEquals(
                List.of(0, 0, 16, 32, 64, 128, 256, 256),
                IntStream.range(0, 8).mapToObj(_ -> pace.delayMillis(true, 500)).toList());
        assertEquals(100, pace.delayMillis(true, 100), "the client's own limit");
        assertEquals(0, pace.delayMillis(false, 500));
        assertEquals(0, pace.delayMillis(true, 500));
    }

    private static CompletableFuture<FetchResponseData> fetch(ErrorCode failure, Call connection) {
        FetchRequestData request = new FetchRequestData()
                .setSessionEpoch(-1)
                .setMaxWaitMs(500)
                .setTopics(List.of(new FetchRequestData.FetchTopic()
                        .setTopicId(Uuids.of(World.ORDERS_ID))
                        .setPartitions(List.of(new FetchRequestData.FetchPartition()))));
        FetchSessions sessions = new FetchSessions(0, () -> 0, new Random(1));
        return new FetchApi(new Asked().failing(failure), World.TOPICS, sessions, 1000).answer(request, connection);
    }
}
