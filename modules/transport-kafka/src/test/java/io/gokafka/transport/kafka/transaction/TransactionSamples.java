package io.gokafka.transport.kafka.transaction;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.DescribeTransaction;
import io.gokafka.api.request.EndTransaction;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.JoinTransaction;
import io.gokafka.api.request.ListTransactions;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.TransactionState;
import io.gokafka.api.request.WriteMarkers;
import io.gokafka.transport.kafka.api.Asked;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopicCollection;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** A request for each API, with every field that its version has, and a broker that answers them. */
final class TransactionSamples {
    static final long ID = 1L << 33;
    static final short EPOCH = 2;
    static final ProducerIdentity PRODUCER = new ProducerIdentity(ID, EPOCH);
    static final TopicPartition FIRST = new TopicPartition("orders", 0);
    static final TopicPartition SECOND = new TopicPartition("orders", 1);

    private TransactionSamples() {}

    static ApiMessage request(ApiKeys key, short version) {
        return switch (key) {
            case INIT_PRODUCER_ID -> initProducerId(version);
            case ADD_PARTITIONS_TO_TXN -> addPartitions(version);
            case ADD_OFFSETS_TO_TXN -> addOffsets();
            case END_TXN -> endTxn();
            case WRITE_TXN_MARKERS -> writeMarkers(version);
            case DESCRIBE_TRANSACTIONS -> new DescribeTransactionsRequestData().setTransactionalIds(List.of("t"));
            case LIST_TRANSACTIONS ->
                new ListTransactionsRequestData()
                        .setStateFilters(List.of("Ongoing"))
                        .setProducerIdFilters(List.of(ID))
                        .setDurationFilter(version < 1 ? -1 : 5)
                        .setTransactionalIdPattern(version < 2 ? null : "t.*");
            default -> throw new AssertionError("there is no sample of " + key);
        };
    }

    static Asked broker() {
        return new Asked()
                .with(
                        InitProducer.class,
                        asked -> new InitProducer.Result(
                                1L << 34, asked.transactional().isPresent() ? (short) 3 : 0))
                .with(JoinTransaction.class, _ -> new JoinTransaction.Result(1, Map.of()))
                .with(
                        EndTransaction.class,
                        asked -> new EndTransaction.Result(new ProducerIdentity(
                                asked.producer().id(), (short) (asked.producer().epoch() + (asked.renews() ? 1 : 0)))))
                .with(
                        WriteMarkers.class,
                        asked -> new WriteMarkers.Result(asked.markers().stream()
                                .map(_ -> Optional.<Failure>empty())
                                .toList()))
                .with(
                        DescribeTransaction.class,
                        _ -> new DescribeTransaction.Result(
                                PRODUCER,
                                TransactionState.ONGOING,
                                Duration.ofSeconds(60),
                                1L << 40,
                                List.of(SECOND, new TopicPartition("bills", 0), FIRST)))
                .with(ListTransactions.class, _ -> new ListTransactions.Result(List.of(), 0));
    }

    static InitProducerIdRequestData initProducerId(short version) {
        InitProducerIdRequestData request =
                new InitProducerIdRequestData().setTransactionalId("t").setTransactionTimeoutMs(60_000);
        return version < 3 ? request : request.setProducerId(ID).setProducerEpoch(EPOCH);
    }

    static AddPartitionsToTxnRequestData addPartitions(short version) {
        AddPartitionsToTxnTopicCollection topics = new AddPartitionsToTxnTopicCollection();
        topics.add(new AddPartitionsToTxnTopic().setName("orders").setPartitions(List.of(0, 1)));
        AddPartitionsToTxnRequestData request = new AddPartitionsToTxnRequestData();
        if (version < 4) {
            return request.setV3AndBelowTransactionalId("t")
                    .setV3AndBelowProducerId(ID)
                    .setV3AndBelowProducerEpoch(EPOCH)
                    .setV3AndBelowTopics(topics);
        }
        request.transactions()
                .add(new AddPartitionsToTxnTransaction()
                        .setTransactionalId("t")
                        .setProducerId(ID)
                        .setProducerEpoch(EPOCH)
                        .setVerifyOnly(true)
                        .setTopics(topics));
        return request;
    }

    static AddOffsetsToTxnRequestData addOffsets() {
        return new AddOffsetsToTxnRequestData()
                .setTransactionalId("t")
                .setProducerId(ID)
                .setProducerEpoch(EPOCH)
                .setGroupId("readers");
    }

    static EndTxnRequestData endTxn() {
        return new EndTxnRequestData()
                .setTransactionalId("t")
                .setProducerId(ID)
                .setProducerEpoch(EPOCH)
                .setCommitted(true);
    }

    private static WriteTxnMarkersRequestData writeMarkers(short version) {
        return new WriteTxnMarkersRequestData()
                .setMarkers(List.of(new WritableTxnMarker()
                        .setProducerId(ID)
                        .setProducerEpoch(EPOCH)
                        .setTransactionResult(false)
                        .setCoordinatorEpoch(8)
                        .setTransactionVersion((byte) (version < 2 ? 0 : 2))
                        .setTopics(List.of(
                                new WritableTxnMarkerTopic().setName("orders").setPartitionIndexes(List.of(0, 1))))));
    }
}
