package io.gokafka.broker.coordinator;

import static io.gokafka.broker.coordinator.LedPartition.code;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.record.TransactionMarker;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.fake.MemoryDisk;
import io.gokafka.tck.consensus.Await;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class CoordinatorPartitionTest {
    private final MemoryDisk disk = new MemoryDisk();
    private LedPartition led = new LedPartition(disk);

    @AfterEach
    void close() {
        led.close();
    }

    @Test
    void theStateSurvivesARestart() {
        Await.result(led.counters.increment("a"));
        led.close();
        led = new LedPartition(disk);
        assertEquals(2, Await.result(led.counters.increment("a")));
    }

    @Test
    void theCoordinatorLearnsOfEachChangeOfLeadership() {
        long first = led.counters.context.leaderTerm().getAsLong();
        assertTrue(first > 0);
        led.raft.follow(Optional.empty());
        assertEquals(0, led.counters.context.leaderTerm().getAsLong());
        led.raft.lead();
        assertEquals(first + 2, led.counters.context.leaderTerm().getAsLong());
        assertEquals(List.of(true, false, true), led.counters.leadership);
    }

    @Test
    void aClosedPartitionLeadsNoMore() {
        Counters closed = led.counters;
        led.close();
        led = new LedPartition(disk);
        assertEquals(0, closed.context.leaderTerm().getAsLong());
        assertEquals(List.of(true, false), closed.leadership);
    }

    @Test
    void aFollowerAnswersNotCoordinator() {
        led.raft.follow(Optional.empty());
        assertEquals(ErrorCode.NOT_COORDINATOR, code(led.counters.increment("a")));
    }

    @Test
    void aCoordinatorThatIsNotTransactionalRefusesMarkers() {
        TransactionMarker marker = new TransactionMarker(5, (short) 1, true, 1, 1);
        RequestException refused = assertThrows(RequestException.class, () -> led.partition.endTransaction(marker));
        assertEquals(ErrorCode.INTERNAL_TOPIC, refused.code());
    }
}
