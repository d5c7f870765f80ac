package io.gokafka.transport.kafka.share;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.request.AcknowledgeType;
import io.gokafka.api.request.Acknowledgement;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.PartitionAcknowledgements;
import io.gokafka.api.request.ShareAcknowledge;
import io.gokafka.api.request.ShareFetch;
import io.gokafka.api.request.SharedPartition;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.transport.kafka.api.Asked;
import io.gokafka.transport.kafka.api.Uuids;
import io.gokafka.transport.kafka.api.VersionCheck;
import io.gokafka.transport.kafka.api.Wire;
import io.gokafka.transport.kafka.api.World;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

final class ShareApisTest {
    private static final SharedPartition FIRST = new SharedPartition(World.ORDERS_ID, 0);
    private static final Duration LOCK = Duration.ofSeconds(30);
    private static final int MAX_BYTES = 1000;

    private static Asked broker(Optional<Failure> failure) {
        return World.cluster()
                .with(
                        ShareFetch.class,
                        _ -> new ShareFetch.Result(
                                LOCK,
                                List.of(new ShareFetch.PartitionResult(
                                        FIRST,
                                        failure,
                                        failure,
                                        LogSlice.of(ByteBuffer.allocate(70)),
                                        List.of(new ShareFetch.Acquired(5, 6, 2))))))
                .with(
                        ShareAcknowledge.class,
                        _ -> new ShareAcknowledge.Result(
                                LOCK, List.of(new ShareAcknowledge.PartitionResult(FIRST, failure))));
    }

    private static ShareFetchRequestData fetch(Byte... types) {
        var topic = new ShareFetchRequestData.FetchTopic().setTopicId(Uuids.of(World.ORDERS_ID));
        topic.partitions()
                .add(new ShareFetchRequestData.FetchPartition()
                        .setAcknowledgementBatches(List.of(new ShareFetchRequestData.AcknowledgementBatch()
                                .setFirstOffset(3)
                                .setLastOffset(4)
                                .setAcknowledgeTypes(List.of(types)))));
        var request = new ShareFetchRequestData()
                .setGroupId("workers")
                .setMemberId("m")
                .setShareSessionEpoch(7)
                .setMaxRecords(500);
        request.topics().add(topic);
        return request;
    }

    private static ShareAcknowledgeRequestData acknowledge() {
        return new ShareAcknowledgeRequestData()
                .setGroupId("workers")
                .setMemberId("m")
                .setShareSessionEpoch(7);
    }

    private static ApiMessage call(Asked broker, ApiMessage request) {
        return Wire.call(
                Wire.find(ShareApis.all(broker, World.TOPICS, MAX_BYTES), ApiKeys.forId(request.apiKey())), request, 2);
    }

    private static ShareFetch asked(ShareFetchRequestData request) {
        Asked broker = broker(Optional.empty());
        call(broker, request);
        return broker.only(ShareFetch.class);
    }

    private static List<AcknowledgeType> types(ShareFetch fetch) {
        return fetch.partitions().getFirst().acknowledgements().getFirst().types();
    }

    @TestFactory
    Stream<DynamicTest> everyVersionCanBeReadAndAnswered() {
        return VersionCheck.tests(
                requests -> ShareApis.all(requests, World.TOPICS, MAX_BYTES),
                (key, _) -> key == ApiKeys.SHARE_FETCH ? fetch((byte) 1) : acknowledge(),
                () -> broker(Optional.empty()));
    }

    @Test
    void aFetchReachesTheBrokerWithItsAcknowledgementsAndTheListenersLimit() {
        var acknowledgement = new Acknowledgement(3, 4, List.of(AcknowledgeType.ACCEPT, AcknowledgeType.REJECT));
        assertEquals(
                new ShareFetch(
                        "workers",
                        "m",
                        7,
                        List.of(new PartitionAcknowledgements(FIRST, List.of(acknowledgement))),
                        List.of(),
                        Duration.ZERO,
                        MAX_BYTES,
                        500,
                        ShareFetch.AcquireMode.PACED_LIMIT),
                asked(fetch((byte) 1, (byte) 3).setShareAcquireMode((byte) 1)));
    }

    @Test
    void aRenewalFetchesNothingAndMustBeAnnounced() {
        ShareFetch renewal = asked(fetch((byte) 4).setIsRenewAck(true));
        assertEquals(List.of(AcknowledgeType.RENEW), types(renewal));
        assertEquals(0, renewal.maxRecords());
        assertEquals(List.of(), types(asked(fetch((byte) 4))));
        assertEquals(List.of(), types(asked(fetch((byte) 1, (byte) 5))));
    }

    @Test
    void anUnknownAcquireModeIsRefused() {
        var answer = (ShareFetchResponseData) call(new Asked(), fetch((byte) 1).setShareAcquireMode((byte) 2));
        assertEquals(Errors.INVALID_REQUEST.code(), answer.errorCode());
    }

    @Test
    void anAnswerNamesTheLeaderOnlyWhenAnotherBrokerLeads() {
        Asked elsewhere = broker(Optional.of(Failure.of(ErrorCode.NOT_LEADER, "it is so")));
        var fetched = (ShareFetchResponseData) call(elsewhere, fetch((byte) 1));
        var partition = fetched.responses().iterator().next().partitions().getFirst();
        assertEquals(Errors.NOT_LEADER_OR_FOLLOWER.code(), partition.acknowledgeErrorCode());
        assertEquals(
                new ShareFetchResponseData.LeaderIdAndEpoch().setLeaderId(1).setLeaderEpoch(4),
                partition.currentLeader());
        assertEquals("one.example", fetched.nodeEndpoints().find(1).host());
        assertEquals(
                "one.example",
                ((ShareAcknowledgeResponseData) call(elsewhere, acknowledge()))
                        .nodeEndpoints()
                        .find(1)
                        .host());

        Asked busy = broker(Optional.of(Failure.of(ErrorCode.OVERLOADED, "it is so")));
        var refused = (ShareFetchResponseData) call(busy, fetch((byte) 1));
        assertEquals(
                -1,
                refused.responses()
                        .iterator()
                        .next()
                        .partitions()
                        .getFirst()
                        .currentLeader()
                        .leaderId());
    }

    @Test
    void noPassingFailureOfAFetchMakesPollThrow() {
        assertEquals(
                Set.of(
                        Errors.NOT_LEADER_OR_FOLLOWER,
                        Errors.UNKNOWN_TOPIC_OR_PARTITION,
                        Errors.UNKNOWN_TOPIC_ID,
                        Errors.KAFKA_STORAGE_ERROR),
                Arrays.stream(ErrorCode.values())
                        .filter(code -> code.isRetriable() || code == ErrorCode.UNKNOWN_GROUP)
                        .map(ShareErrors::ofFetch)
                        .collect(Collectors.toSet()));
    }

    @Test
    void aFetchOfNoBytesAcquiresNothingButAcknowledges() {
        ShareFetch none = asked(fetch((byte) 1).setMaxBytes(0));
        assertEquals(0, none.maxRecords());
        assertEquals(1, none.partitions().getFirst().acknowledgements().size());
        assertEquals(500, asked(fetch((byte) 1).setMaxBytes(1)).maxRecords());
    }
}
