package io.gokafka.broker.feature.schedule;

import static io.gokafka.api.request.PrefixLimit.MAX_BYTES;
import static io.gokafka.broker.lifecycle.WholeBrokers.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.AlterPrefixLimits;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.Request;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Schedule topics and targets whose prefix is full. */
final class ScheduleLimitsTest extends ScheduleFixture {
    @Test
    void aFullPrefixCommitsItsTransactionsAndTakesTombstones() {
        createBoth();
        Consumer<Boolean> end = sendInTransaction(at(future, "a", "v"), at(future, "b", "v"));
        limitBytes("", 0);

        end.accept(true);
        assertLimited("max-bytes", produce(0, tombstone("b"), at(future, "c", "v")));
        assertLimited("max-bytes", write(target, RecordBatchBuilder.single(0, bytes("k"), null, List.of())));
        send(tombstone("a"));
        Await.until("one record waits", () -> waitingKeys().equals(List.of("b")));
    }

    @Test
    void aScheduledRecordWaitsForRoomInItsTarget() {
        createBoth("schedule.paused=true");
        send(at(PAST, "a", "kept"));
        limitBytes(target, 0);
        resume();
        Await.until("the delivery is refused", () -> list().problem().contains("max-bytes"));
        assertEquals(1, partition(later).reader().highWatermark(), "a waiting delivery writes nothing");

        limitBytes(target, 1 << 20);
        assertDelivered("kept");
    }

    private void limitBytes(String prefix, long bytes) {
        ask(new AlterPrefixLimits(prefix, Map.of(MAX_BYTES, bytes), List.of(), false));
    }

    private static Produce write(String topic, RecordBatch batch) {
        return new Produce(topic, 0, Acks.ALL, batch, Duration.ofSeconds(20));
    }

    private void assertLimited(String cause, Request<?> request) {
        assertRefused(ErrorCode.STATE_LIMIT_REACHED, cause, () -> ask(request));
    }
}
