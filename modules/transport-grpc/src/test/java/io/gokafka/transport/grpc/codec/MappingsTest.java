package io.gokafka.transport.grpc.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.google.protobuf.Message;
import io.gokafka.api.request.AlterAcls;
import io.gokafka.api.request.AlterGroupConfig;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.AlterUser;
import io.gokafka.api.request.ClassicHeartbeat;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DeleteGroup;
import io.gokafka.api.request.DeleteRecords;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.DescribeAcls;
import io.gokafka.api.request.DescribeGroup;
import io.gokafka.api.request.DescribeTransaction;
import io.gokafka.api.request.EndTransaction;
import io.gokafka.api.request.FindTransactionCoordinator;
import io.gokafka.api.request.GroupType;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.JoinGroup;
import io.gokafka.api.request.JoinTransaction;
import io.gokafka.api.request.LeaveGroup;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.ReassignPartition;
import io.gokafka.api.request.RemoveBroker;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.SyncGroup;
import io.gokafka.api.security.AclFilter;
import io.gokafka.common.request.RequestTypes;
import io.gokafka.tck.transport.RandomRequests;
import io.gokafka.transport.grpc.proto.CommitOffsetsRequest;
import io.gokafka.transport.grpc.proto.DeleteRecordsRequest;
import io.gokafka.transport.grpc.proto.DeleteTopicRequest;
import io.gokafka.transport.grpc.proto.DescribeAclsRequest;
import io.gokafka.transport.grpc.proto.DescribeGroupResponse;
import io.gokafka.transport.grpc.proto.DescribeTransactionRequest;
import io.gokafka.transport.grpc.proto.EndTransactionRequest;
import io.gokafka.transport.grpc.proto.FindTransactionCoordinatorRequest;
import io.gokafka.transport.grpc.proto.GroupOffset;
import io.gokafka.transport.grpc.proto.GroupState;
import io.gokafka.transport.grpc.proto.GroupsGrpc;
import io.gokafka.transport.grpc.proto.InitProducerRequest;
import io.gokafka.transport.grpc.proto.JoinTransactionRequest;
import io.gokafka.transport.grpc.proto.ProducerIdentity;
import io.gokafka.transport.grpc.proto.TransactionalProducer;
import io.grpc.MethodDescriptor;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Fails when a request has no rpc, or when a record and its message do not fit. */
final class MappingsTest {
    @Test
    void everyRequestHasAMappingExceptThoseOfTheClassicGroupProtocol() {
        Set<Class<?>> unmapped = new HashSet<>(RequestTypes.ALL);
        Mappings.ALL.forEach(mapping -> unmapped.remove(mapping.type()));
        assertEquals(Set.of(JoinGroup.class, SyncGroup.class, ClassicHeartbeat.class), unmapped);
    }

    @Test
    void everyRpcHasAMappingOrItsOwnHandler() {
        Set<String> unmapped = Mappings.SERVICES.stream()
                .flatMap(service -> service.getMethods().stream())
                .map(MethodDescriptor::getBareMethodName)
                .collect(Collectors.toSet());
        Mappings.ALL.forEach(mapping -> unmapped.remove(mapping.method().getBareMethodName()));
        assertEquals(Set.of("ProduceStream", "Consume", "ListManyOffsets"), unmapped);
    }

    @TestFactory
    Stream<DynamicTest> randomRequestsAndAnswersArriveUnchanged() {
        return Mappings.ALL.stream()
                .map(mapping -> dynamicTest(mapping.type().getSimpleName(), () -> roundTrips(mapping)));
    }

    @SuppressWarnings("unchecked") // the answer is made for the mapping's request
    private static <T extends Request<R>, R extends Response, Q extends Message, A extends Message> void roundTrips(
            Mapping<T, R, Q, A> mapping) {
        RandomRequests random = RandomRequests.of(38);
        for (int i = 0; i < 40; i++) {
            T request = mapping.type().cast(random.request(mapping.type()));
            Q sent = mapping.method()
                    .parseRequest(
                            new ByteArrayInputStream(mapping.write(request).toByteArray()));
            assertEquals(RandomRequests.comparable(request), RandomRequests.comparable(mapping.read(sent)));

            R answer = (R) random.answer(mapping.type());
            A returned = mapping.method()
                    .parseResponse(new ByteArrayInputStream(
                            mapping.writeResponse(answer).toByteArray()));
            assertEquals(RandomRequests.comparable(answer), RandomRequests.comparable(mapping.readResponse(returned)));
        }
    }

    @Test
    void aLostAnswerToAChangeThatCannotBeRepeatedIsIndeterminate() {
        List<Class<?>> changes = List.of(
                AlterAcls.class,
                AlterGroupConfig.class,
                AlterTopicConfig.class,
                AlterUser.class,
                CreatePartitions.class,
                CreateTopic.class,
                DeleteGroup.class,
                DeleteRecords.class,
                DeleteTopic.class,
                LeaveGroup.class,
                Produce.class,
                ReassignPartition.class,
                RemoveBroker.class);
        assertEquals(
                List.of(),
                changes.stream().filter(type -> mapping(type).isRepeatable()).toList());
        List<Class<?>> repeatable = List.of(
                DescribeGroup.class, FindTransactionCoordinator.class, CommitOffsets.class, EndTransaction.class);
        assertEquals(
                repeatable,
                repeatable.stream().filter(type -> mapping(type).isRepeatable()).toList());
    }

    @Test
    void aTransactionNeedsItsIdAndItsProducer() {
        String noId = "transactional_id is not set: specify the producer's transactional ID";
        assertEquals(
                noId,
                refusal(FindTransactionCoordinator.class, FindTransactionCoordinatorRequest.getDefaultInstance()));
        assertEquals(noId, refusal(DescribeTransaction.class, DescribeTransactionRequest.getDefaultInstance()));
        assertEquals(noId, refusal(JoinTransaction.class, JoinTransactionRequest.getDefaultInstance()));
        assertEquals(noId, refusal(EndTransaction.class, EndTransactionRequest.getDefaultInstance()));
        assertEquals(noId, refusal(InitProducer.class, init(TransactionalProducer.newBuilder())));

        String noProducer =
                "a transaction requires a producer ID from InitProducer and an epoch between 0 and 32767, not ";
        EndTransactionRequest.Builder end = EndTransactionRequest.newBuilder().setTransactionalId("x");
        assertEquals(noProducer + "0 and 0", refusal(EndTransaction.class, end.build()));
        end.setProducer(ProducerIdentity.newBuilder().setId(7).setEpoch(65_536));
        assertEquals(noProducer + "7 and 65536", refusal(EndTransaction.class, end.build()));
    }

    @Test
    void badValuesAreRefused() {
        assertEquals(
                "timeout_ms must be at least 1 (or 0 for the default), not -1",
                refusal(
                        DeleteRecords.class,
                        DeleteRecordsRequest.newBuilder().setTimeoutMs(-1).build()));
        assertEquals(
                "'1-1-1-1-1' is not a 36-character UUID",
                refusal(
                        DeleteTopic.class,
                        DeleteTopicRequest.newBuilder().setId("1-1-1-1-1").build()));
        GroupOffset offset =
                GroupOffset.newBuilder().setTopic("t").setPartition(3).build();
        assertEquals(
                "partition t-3 is specified more than once",
                refusal(
                        CommitOffsets.class,
                        CommitOffsetsRequest.newBuilder()
                                .addOffsets(offset)
                                .addOffsets(offset)
                                .build()));
    }

    @Test
    void fieldsThatAreNotSetHaveDefaults() {
        assertEquals(
                Duration.ofSeconds(30),
                read(DeleteRecords.class, DeleteRecordsRequest.getDefaultInstance())
                        .timeout());
        InitProducer init =
                read(InitProducer.class, init(TransactionalProducer.newBuilder().setTransactionalId("x")));
        assertEquals(Duration.ofMinutes(1), init.transactional().orElseThrow().timeout());
        assertEquals(
                AclFilter.ALL,
                read(DescribeAcls.class, DescribeAclsRequest.getDefaultInstance())
                        .filter());
    }

    @Test
    void aNewerBrokersGroupTypeIsToleratedButAnUnknownStateIsNot() {
        var mapping = new DerivedMapping<>(DescribeGroup.class, GroupsGrpc.getDescribeGroupMethod());
        DescribeGroupResponse.Builder answer = DescribeGroupResponse.newBuilder()
                .setState(GroupState.GROUP_STATE_EMPTY)
                .setTypeValue(99);
        assertEquals(GroupType.CONSUMER, mapping.readResponse(answer.build()).type());
        answer.setStateValue(99);
        assertEquals(
                "a group has an unrecognized state: UNRECOGNIZED",
                assertThrows(IllegalArgumentException.class, () -> mapping.readResponse(answer.build()))
                        .getMessage());
    }

    private static InitProducerRequest init(TransactionalProducer.Builder producer) {
        return InitProducerRequest.newBuilder().setTransactional(producer).build();
    }

    private static Mapping<?, ?, ?, ?> mapping(Class<?> type) {
        return Mappings.ALL.stream()
                .filter(mapping -> mapping.type().equals(type))
                .findFirst()
                .orElseThrow();
    }

    @SuppressWarnings("unchecked") // the tests pass the message of the request
    private static <T> T read(Class<T> type, Message message) {
        return type.cast(((Mapping<?, ?, Message, ?>) mapping(type)).read(message));
    }

    private static String refusal(Class<?> type, Message message) {
        return String.valueOf(assertThrows(IllegalArgumentException.class, () -> read(type, message))
                .getMessage());
    }
}
