package io.gokafka.transport.kafka.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.transport.kafka.api.Asked;
import io.gokafka.transport.kafka.api.KafkaErrors;
import io.gokafka.transport.kafka.api.Wire;
import io.gokafka.transport.kafka.api.World;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Every passing failure becomes an error that Java's client, librdkafka and franz-go retry in that API, without a new epoch or a reset. */
class PassingLogErrorsTest {
    /** The partition reports a gap in the sequence numbers only when it does not pass. */
    private static final List<ErrorCode> PASSING = Arrays.stream(ErrorCode.values())
            .filter(code -> code.isRetriable() && code != ErrorCode.OUT_OF_ORDER_SEQUENCE)
            .toList();

    @Test
    void ofProduce() {
        Set<Errors> retried = retriedEverywhere();
        retried.addAll(
                Set.of(Errors.REQUEST_TIMED_OUT, Errors.NOT_ENOUGH_REPLICAS, Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND));
        for (short version = 3; version <= 13; version++) {
            for (ErrorCode code : PASSING) {
                Errors error = LogErrors.ofAppend(code, version);
                assertTrue(
                        retried.contains(error)
                                || (version >= 4 && error == Errors.KAFKA_STORAGE_ERROR)
                                || (version >= 12 && error == Errors.CONCURRENT_TRANSACTIONS),
                        code + " in version " + version + " is " + error);
            }
        }
    }

    @Test
    void ofReads() {
        Set<Errors> retried = retriedEverywhere();
        retried.addAll(Set.of(Errors.FENCED_LEADER_EPOCH, Errors.UNKNOWN_LEADER_EPOCH));
        PASSING.forEach(code -> assertTrue(retried.contains(LogErrors.ofFetch(code, (short) 5)), code.name()));
        retried.add(Errors.KAFKA_STORAGE_ERROR);
        PASSING.forEach(code -> assertTrue(retried.contains(LogErrors.ofFetch(code, (short) 18)), code.name()));
        PASSING.forEach(code -> assertTrue(retried.contains(LogErrors.ofSearch(code)), code.name()));
        assertEquals(Errors.NOT_LEADER_OR_FOLLOWER, LogErrors.ofSearch(ErrorCode.OFFSET_OUT_OF_RANGE));
        assertEquals(Errors.OFFSET_OUT_OF_RANGE, LogErrors.ofFetch(ErrorCode.OFFSET_OUT_OF_RANGE, (short) 18));
    }

    @Test
    void ofMetadata() {
        Set<Errors> retried =
                Set.of(Errors.LEADER_NOT_AVAILABLE, Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.UNKNOWN_TOPIC_ID);
        PASSING.forEach(code -> assertTrue(retried.contains(KafkaErrors.metadata(code)), code.name()));
    }

    @Test
    void aStartingBrokerTellsNoProducerThatItsTopicIsUnknown() {
        ProduceRequestData request = new ProduceRequestData().setAcks((short) -1);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName("not-known-yet")
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData())));
        ProduceApi api = new ProduceApi(new Asked().starting(), World.TOPICS);
        ProduceResponseData answer = Wire.call(ProduceResponseData.class, api, request, 9);
        assertEquals(
                Errors.NOT_LEADER_OR_FOLLOWER.code(),
                answer.responses()
                        .iterator()
                        .next()
                        .partitionResponses()
                        .getFirst()
                        .errorCode());
    }

    @Test
    void aStartingBrokerTellsNoConsumerThatItsTopicIsUnknown() {
        FetchRequestData request = new FetchRequestData()
                .setSessionEpoch(-1)
                .setTopics(List.of(new FetchRequestData.FetchTopic()
                        .setTopicId(new Uuid(77, 77))
                        .setPartitions(List.of(new FetchRequestData.FetchPartition()))));
        FetchSessions sessions = new FetchSessions(0, () -> 0, new Random(1));
        FetchApi api = new FetchApi(new Asked().starting(), World.TOPICS, sessions, 1000);
        FetchResponseData answer = Wire.call(FetchResponseData.class, api, request, 16);
        assertEquals(
                Errors.NOT_LEADER_OR_FOLLOWER.code(),
                answer.responses().getFirst().partitions().getFirst().errorCode());
    }

    private static Set<Errors> retriedEverywhere() {
        return EnumSet.of(Errors.NOT_LEADER_OR_FOLLOWER, Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.UNKNOWN_TOPIC_ID);
    }
}
