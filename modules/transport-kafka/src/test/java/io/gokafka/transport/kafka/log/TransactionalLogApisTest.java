package io.gokafka.transport.kafka.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.request.AbortedTransaction;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.TransactionRef;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.transport.kafka.api.Asked;
import io.gokafka.transport.kafka.api.Uuids;
import io.gokafka.transport.kafka.api.Wire;
import io.gokafka.transport.kafka.api.World;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TransactionalLogApisTest {
    private final Asked broker = World.cluster().with(Produce.class, _ -> new Produce.Result(5, 0));

    private Errors produce(@Nullable String transactionalId, boolean isTransactional, int version) {
        RecordBatchBuilder batch = new RecordBatchBuilder(100).producer(7, (short) 1, 0);
        ByteBuffer bytes = (isTransactional ? batch.transactional() : batch)
                .append(1, null, new byte[3], List.of())
                .build()
                .buffer();
        ProduceRequestData.TopicProduceData topic = new ProduceRequestData.TopicProduceData()
                .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData()
                        .setRecords(MemoryRecords.readableRecords(bytes))));
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) -1).setTransactionalId(transactionalId);
        request.topicData().add(version < 13 ? topic.setName("orders") : topic.setTopicId(Uuids.of(World.ORDERS_ID)));
        return Errors.forCode(
                Wire.call(ProduceResponseData.class, new ProduceApi(broker, World.TOPICS), request, version)
                        .responses()
                        .iterator()
                        .next()
                        .partitionResponses()
                        .getFirst()
                        .errorCode());
    }

    private List<Optional<TransactionRef>> transactions() {
        return broker.all(Produce.class).stream().map(Produce::transaction).toList();
    }

    @Test
    void partitionJoinsByItsFirstBatchWhereTheClientHasNotAddedItBefore() {
        assertEquals(Errors.NONE, produce("t", true, 11));
        assertEquals(Errors.NONE, produce("t", true, 12));
        assertEquals(Errors.NONE, produce("t", true, 13));
        assertEquals(Errors.NONE, produce("t", false, 13));

        assertEquals(
                List.of(
                        Optional.of(new TransactionRef("t", false)),
                        Optional.of(new TransactionRef("t", true)),
                        Optional.of(new TransactionRef("t", true)),
                        Optional.empty()),
                transactions());
    }

    @Test
    void transactionalBatchWithoutATransactionalIdIsRefused() {
        assertEquals(Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED, produce(null, true, 9));
        assertEquals(List.of(), transactions());
    }

    @Test
    void eachVersionGetsTheErrorAfterWhichItsClientsDoWhatIsRight() {
        assertErrors(ErrorCode.CONCURRENT_TRANSACTIONS, Errors.NOT_ENOUGH_REPLICAS, Errors.CONCURRENT_TRANSACTIONS);
        assertErrors(ErrorCode.NOT_COORDINATOR, Errors.NOT_ENOUGH_REPLICAS, Errors.NOT_ENOUGH_REPLICAS);
        assertErrors(ErrorCode.INVALID_TRANSACTION_STATE, Errors.INVALID_TXN_STATE, Errors.TRANSACTION_ABORTABLE);
        assertErrors(ErrorCode.PRODUCER_FENCED, Errors.INVALID_PRODUCER_EPOCH, Errors.INVALID_PRODUCER_EPOCH);
        assertErrors(
                ErrorCode.UNKNOWN_PRODUCER, Errors.INVALID_PRODUCER_ID_MAPPING, Errors.INVALID_PRODUCER_ID_MAPPING);
        broker.failing(Produce.class, ErrorCode.INVALID_TRANSACTION_STATE);
        assertEquals(Errors.TRANSACTION_ABORTABLE, produce("t", true, 11));
    }

    private void assertErrors(ErrorCode code, Errors old, Errors newest) {
        broker.failing(Produce.class, code);
        assertEquals(List.of(old, newest), List.of(produce("t", true, 10), produce("t", true, 13)), code.toString());
    }

    @Test
    void readerOfCommittedRecordsIsToldWhatToPassOver() {
        broker.with(
                Fetch.class,
                asked -> new Fetch.Result(List.of(new Fetch.PartitionResult(
                        "orders",
                        0,
                        Optional.empty(),
                        9,
                        2,
                        LogSlice.EMPTY,
                        6,
                        Stream.of(new AbortedTransaction(1L << 33, 3))
                                .filter(_ -> asked.isolation() == Isolation.READ_COMMITTED)
                                .toList(),
                        Optional.empty()))));

        FetchResponseData.PartitionData committed = fetch((byte) 1);
        assertEquals(6, committed.lastStableOffset());
        assertEquals(9, committed.highWatermark());
        assertEquals(
                List.of(new FetchResponseData.AbortedTransaction()
                        .setProducerId(1L << 33)
                        .setFirstOffset(3)),
                committed.abortedTransactions());
        FetchResponseData.PartitionData all = fetch((byte) 0);
        assertEquals(6, all.lastStableOffset());
        assertNull(all.abortedTransactions());
    }

    private FetchResponseData.PartitionData fetch(byte isolation) {
        FetchRequestData request = new FetchRequestData()
                .setIsolationLevel(isolation)
                .setSessionEpoch(-1)
                .setTopics(List.of(new FetchRequestData.FetchTopic()
                        .setTopic("orders")
                        .setPartitions(List.of(new FetchRequestData.FetchPartition().setPartition(0)))));
        FetchSessions sessions = new FetchSessions(0, () -> 0, new Random(1));
        return Wire.call(FetchResponseData.class, new FetchApi(broker, World.TOPICS, sessions, 1000), request, 11)
                .responses()
                .getFirst()
                .partitions()
                .getFirst();
    }
}
