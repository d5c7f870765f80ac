package io.gokafka.transport.grpc.codec;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeReplicas;
import io.gokafka.transport.grpc.proto.ClusterGrpc;
import io.gokafka.transport.grpc.proto.DescribeReplicasRequest;
import io.gokafka.transport.grpc.proto.DescribeReplicasResponse;
import io.gokafka.transport.grpc.proto.MissingReplicas;
import io.grpc.MethodDescriptor;
import java.time.Duration;

/** Asking a broker which replicas do not take part. */
final class DescribeReplicasMapping
        implements Mapping<
                DescribeReplicas, DescribeReplicas.Result, DescribeReplicasRequest, DescribeReplicasResponse> {
    private static final MethodDescriptor<DescribeReplicasRequest, DescribeReplicasResponse> METHOD =
            Methods.aliasing(ClusterGrpc.getDescribeReplicasMethod());

    @Override
    public Class<DescribeReplicas> type() {
        return DescribeReplicas.class;
    }

    @Override
    public MethodDescriptor<DescribeReplicasRequest, DescribeReplicasResponse> method() {
        return METHOD;
    }

    @Override
    public Duration patience(DescribeReplicas request, Duration usual) {
        return usual.plus(request.maxWait());
    }

    @Override
    public DescribeReplicasRequest write(DescribeReplicas request) {
        return DescribeReplicasRequest.newBuilder()
                .setKnownVersion(request.known())
                .setMaxWaitMs(request.maxWait().toMillis())
                .build();
    }

    @Override
    public DescribeReplicas read(DescribeReplicasRequest message) {
        return new DescribeReplicas(message.getKnownVersion(), Duration.ofMillis(message.getMaxWaitMs()));
    }

    @Override
    public DescribeReplicasResponse writeAnswer(DescribeReplicas.Result answer) {
        DescribeReplicasResponse.Builder message =
                DescribeReplicasResponse.newBuilder().setVersion(answer.version());
        answer.missing()
                .forEach(missing -> message.addMissing(MissingReplicas.newBuilder()
                        .setTopicId(missing.topic().toString())
                        .addAllPartitions(missing.partitions())
                        .setReplica(missing.replica().value())
                        .setReason(missing.reason())));
        answer.ended().forEach(led -> message.addEnded(ReportLeadersMapping.writeLed(led)));
        return message.build();
    }

    @Override
    public DescribeReplicas.Result readAnswer(DescribeReplicasResponse message) {
        return new DescribeReplicas.Result(
                message.getVersion(),
                message.getMissingList().stream()
                        .map(missing -> new DescribeReplicas.Missing(
                                Values.readUuid(missing.getTopicId()),
                                missing.getPartitionsList(),
                                new BrokerId(missing.getReplica()),
                                missing.getReason()))
                        .toList(),
                message.getEndedList().stream()
                        .map(ReportLeadersMapping::readLed)
                        .toList());
    }
}
