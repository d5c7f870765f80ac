package io.gokafka.transport.grpc.codec;

import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.Response;
import io.gokafka.transport.grpc.proto.ListOffsetsRequest;
import io.gokafka.transport.grpc.proto.ListOffsetsResponse;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The mappings of all kinds of requests. */
public final class Mappings {
    /** Appending, which also goes through a stream. */
    public static final ProduceMapping PRODUCE = new ProduceMapping(InstantSource.system());

    /** Finding an offset, which many partitions may be asked for together. */
    public static final Mapping<ListOffsets, ListOffsets.Result, ListOffsetsRequest, ListOffsetsResponse> LIST_OFFSETS =
            new ListOffsetsMapping();

    /** All of them. */
    public static final List<Mapping<?, ?, ?, ?>> ALL = List.of(
            PRODUCE,
            new AlterGroupConfigMapping(),
            new AlterTopicConfigMapping(),
            new CommitOffsetsMapping(),
            new CreatePartitionsMapping(),
            new CreateTopicMapping(),
            new DeleteGroupMapping(),
            new DeleteOffsetsMapping(),
            new DeleteRecordsMapping(),
            new DeleteTopicMapping(),
            new DescribeBrokerMapping(),
            new DescribeConfigMapping(),
            new DescribeGroupMapping(),
            new DescribeLogsMapping(),
            new DescribeProducersMapping(),
            new DescribeReplicasMapping(),
            new DescribeTransactionMapping(),
            new ElectLeaderMapping(),
            new EndOfTermMapping(),
            new EndTransactionMapping(),
            new FetchMapping(),
            new FetchOffsetsMapping(),
            new FindCoordinatorMapping(),
            new FindTransactionCoordinatorMapping(),
            new GroupHeartbeatMapping(),
            new InitProducerMapping(),
            new JoinClusterMapping(),
            new JoinTransactionMapping(),
            new LeaveGroupMapping(),
            new ListConfiguredGroupsMapping(),
            new ListGroupsMapping(),
            LIST_OFFSETS,
            new ListReassignmentsMapping(),
            new ListTransactionsMapping(),
            new MetadataMapping(),
            new ReassignPartitionMapping(),
            new RemoveBrokerMapping(),
            new ReportLeadersMapping(),
            new WriteMarkersMapping(),
            AclMappings.ALTER,
            AclMappings.DESCRIBE,
            AclMappings.CHECK,
            UserMappings.ALTER,
            UserMappings.DESCRIBE,
            QuotaMappings.ALTER,
            QuotaMappings.DESCRIBE,
            MonitoringMappings.STATUS,
            MonitoringMappings.USAGE,
            MonitoringMappings.LOG_LEVELS);

    private static final Map<Class<?>, Mapping<?, ?, ?, ?>> BY_TYPE =
            ALL.stream().collect(Collectors.toMap(Mapping::type, Function.identity()));

    private Mappings() {}

    /** The mapping of a request's kind. */
    @SuppressWarnings("unchecked") // a mapping stands under its own type
    public static <T extends Request<R>, R extends Response> Mapping<T, R, ?, ?> of(T request) {
        Mapping<?, ?, ?, ?> mapping = BY_TYPE.get(request.getClass());
        if (mapping == null) {
            throw new IllegalStateException("no mapping for " + request.getClass());
        }
        return (Mapping<T, R, ?, ?>) mapping;
    }
}
