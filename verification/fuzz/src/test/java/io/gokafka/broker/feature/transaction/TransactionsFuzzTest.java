package io.gokafka.broker.feature.transaction;

import static io.gokafka.fuzz.Bytes.hex;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.TransactionState;
import io.gokafka.broker.coordinator.TopicMark;
import io.gokafka.broker.state.StateRecord;
import io.gokafka.fuzz.StateFuzz;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class TransactionsFuzzTest {
    private static final List<StateRecord> RECORDS = List.of(
            ProducerCodec.encode(new TransactionalProducer(
                    "open",
                    new ProducerIdentity(7, (short) 2),
                    Optional.of(new ProducerIdentity(7, (short) 1)),
                    60_000,
                    TransactionState.ONGOING,
                    9,
                    1000,
                    new TreeMap<>(Map.of(new TopicPartition("orders", 3), new TopicMark(new UUID(1, 2), 3))),
                    2000)),
            ProducerCodec.encode(new TransactionalProducer(
                    "idle",
                    new ProducerIdentity(8, (short) 0),
                    Optional.empty(),
                    60_000,
                    TransactionState.EMPTY,
                    0,
                    0,
                    new TreeMap<>(),
                    2000)),
            ProducerCodec.removal("gone"));

    private static TransactionsState empty() {
        return new TransactionsState();
    }

    @Test
    void records() throws Exception {
        StateFuzz.records("transactions", TransactionsFuzzTest::empty, RECORDS)
                .refuses(hex("06020869646c6502070000001f")) // the state -16
                .run();
    }

    @Test
    void snapshots() throws Exception {
        StateFuzz.images("transactions", TransactionsFuzzTest::empty, RECORDS, state -> Set.copyOf(state.producers()))
                .refuses(hex("0201")) // -1 records
                .run();
    }
}
