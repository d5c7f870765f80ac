package io.gokafka.transport.grpc.codec;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.DescribeConfig.Resource;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.RemoveBroker;
import io.gokafka.transport.grpc.proto.ConfigChange;
import io.gokafka.transport.grpc.proto.ConfigOperation;
import io.gokafka.transport.grpc.proto.DescribeConfigRequest;
import io.gokafka.transport.grpc.proto.Edge;
import io.gokafka.transport.grpc.proto.ListOffsetsRequest;
import io.gokafka.transport.grpc.proto.RemoveBrokerRequest;

/** The messages that cannot be derived because one field depends on another. {@link MappingRules} registers them. */
final class IrregularMessages {
    private static final EnumNames<AlterTopicConfig.Operation, ConfigOperation> OPERATIONS =
            new EnumNames<>(AlterTopicConfig.Operation.class, ConfigOperation.class, "CONFIG_OPERATION_");

    private IrregularMessages() {}

    static ListOffsetsRequest write(ListOffsets request) {
        ListOffsetsRequest.Builder message = ListOffsetsRequest.newBuilder()
                .setTopic(request.topic())
                .setPartition(request.partition())
                .setIsolation(TransactionValues.write(request.isolation()));
        switch (request.query()) {
            case ListOffsets.Query.Earliest() -> message.setEdge(Edge.EDGE_EARLIEST);
            case ListOffsets.Query.Latest() -> message.setEdge(Edge.EDGE_LATEST);
            case ListOffsets.Query.MaxTimestamp() -> message.setEdge(Edge.EDGE_MAX_TIMESTAMP);
            case ListOffsets.Query.EarliestLocal() -> message.setEdge(Edge.EDGE_EARLIEST_LOCAL);
            case ListOffsets.Query.LatestTiered() -> message.setEdge(Edge.EDGE_LATEST_TIERED);
            case ListOffsets.Query.EarliestPendingUpload() -> message.setEdge(Edge.EDGE_EARLIEST_PENDING_UPLOAD);
            case ListOffsets.Query.AtTime(long timestamp) -> message.setTimestampMs(timestamp);
        }
        OptionalNumbers.present(request.term()).ifPresent(message::setTerm);
        return message.build();
    }

    static ListOffsets read(ListOffsetsRequest message) {
        ListOffsets.Query query = switch (message.getQueryCase()) {
            case EDGE -> Edges.query(message.getEdge());
            case TIMESTAMP_MS -> new ListOffsets.Query.AtTime(message.getTimestampMs());
            case QUERY_NOT_SET ->
                throw new IllegalArgumentException("the request does not specify an offset: set edge or timestamp_ms");
        };
        return new ListOffsets(
                message.getTopic(),
                message.getPartition(),
                query,
                OptionalNumbers.read(message.hasTerm(), message.getTerm()),
                TransactionValues.read(message.getIsolation()));
    }

    static DescribeConfigRequest write(DescribeConfig request) {
        DescribeConfigRequest.Builder message = DescribeConfigRequest.newBuilder();
        switch (request.resource()) {
            case Resource.Topic(String name) -> message.setTopic(name);
            case Resource.Broker(BrokerId id) -> message.setBroker(id.value());
            case Resource.Group(String name) -> message.setGroup(name);
        }
        return message.build();
    }

    static DescribeConfig read(DescribeConfigRequest message) {
        Resource resource = switch (message.getResourceCase()) {
            case TOPIC -> new Resource.Topic(message.getTopic());
            case BROKER -> new Resource.Broker(new BrokerId(message.getBroker()));
            case GROUP -> new Resource.Group(message.getGroup());
            case RESOURCE_NOT_SET ->
                throw new IllegalArgumentException("resource is not set: specify topic, broker or group");
        };
        return new DescribeConfig(resource);
    }

    static RemoveBrokerRequest write(RemoveBroker request) {
        RemoveBrokerRequest.Builder message = RemoveBrokerRequest.newBuilder();
        String id = request.id().value();
        return (request.cancel() ? message.setCancel(id) : message.setId(id)).build();
    }

    static RemoveBroker read(RemoveBrokerRequest message) {
        boolean cancel = !message.getCancel().isEmpty();
        if (cancel && !message.getId().isEmpty()) {
            throw new IllegalArgumentException("id and cancel are mutually exclusive");
        }
        return new RemoveBroker(new BrokerId(cancel ? message.getCancel() : message.getId()), cancel);
    }

    static ConfigChange write(AlterTopicConfig.Change change) {
        ConfigChange.Builder message =
                ConfigChange.newBuilder().setName(change.name()).setOperation(OPERATIONS.write(change.operation()));
        change.value().ifPresent(message::setValue);
        return message.build();
    }

    static AlterTopicConfig.Change read(ConfigChange message) {
        AlterTopicConfig.Operation operation = OPERATIONS
                .read(message.getOperation())
                .orElseThrow(() -> new IllegalArgumentException("the operation for setting '" + message.getName()
                        + "' is not set: specify a ConfigOperation value"));
        return new AlterTopicConfig.Change(
                message.getName(), operation, Values.text(message.hasValue(), message.getValue()));
    }
}
