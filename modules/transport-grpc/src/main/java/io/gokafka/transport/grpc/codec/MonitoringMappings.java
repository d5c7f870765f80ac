package io.gokafka.transport.grpc.codec;

import io.gokafka.api.request.AlterLogLevels;
import io.gokafka.api.request.DescribeStatus;
import io.gokafka.api.request.DescribeUsage;
import io.gokafka.api.request.GroupState;
import io.gokafka.transport.grpc.proto.AlterLogLevelsRequest;
import io.gokafka.transport.grpc.proto.AlterLogLevelsResponse;
import io.gokafka.transport.grpc.proto.BrokerStatus;
import io.gokafka.transport.grpc.proto.ClientTraffic;
import io.gokafka.transport.grpc.proto.DescribeStatusRequest;
import io.gokafka.transport.grpc.proto.DescribeStatusResponse;
import io.gokafka.transport.grpc.proto.DescribeUsageRequest;
import io.gokafka.transport.grpc.proto.DescribeUsageResponse;
import io.gokafka.transport.grpc.proto.DiskUsage;
import io.gokafka.transport.grpc.proto.GroupPosition;
import io.gokafka.transport.grpc.proto.GroupUsage;
import io.gokafka.transport.grpc.proto.LogUsage;
import io.gokafka.transport.grpc.proto.MonitoringGrpc;
import io.gokafka.transport.grpc.proto.MoveStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** The status of a cluster, the figures of a broker, and log levels. */
final class MonitoringMappings {
    static final Mapping<DescribeStatus, DescribeStatus.Result, DescribeStatusRequest, DescribeStatusResponse> STATUS =
            new FunctionMapping<>(
                    DescribeStatus.class,
                    MonitoringGrpc.getDescribeStatusMethod(),
                    true,
                    _ -> DescribeStatusRequest.getDefaultInstance(),
                    _ -> new DescribeStatus(),
                    MonitoringMappings::write,
                    MonitoringMappings::read);

    static final Mapping<DescribeUsage, DescribeUsage.Result, DescribeUsageRequest, DescribeUsageResponse> USAGE =
            new FunctionMapping<>(
                    DescribeUsage.class,
                    MonitoringGrpc.getDescribeUsageMethod(),
                    true,
                    _ -> DescribeUsageRequest.getDefaultInstance(),
                    _ -> new DescribeUsage(),
                    MonitoringMappings::write,
                    MonitoringMappings::read);

    static final Mapping<AlterLogLevels, AlterLogLevels.Result, AlterLogLevelsRequest, AlterLogLevelsResponse>
            LOG_LEVELS = new FunctionMapping<>(
                    AlterLogLevels.class,
                    MonitoringGrpc.getAlterLogLevelsMethod(),
                    true,
                    request -> AlterLogLevelsRequest.newBuilder()
                            .putAllLevels(request.levels())
                            .setValidateOnly(request.validateOnly())
                            .build(),
                    message -> new AlterLogLevels(message.getLevelsMap(), message.getValidateOnly()),
                    answer -> AlterLogLevelsResponse.newBuilder()
                            .putAllLevels(answer.levels())
                            .build(),
                    message -> new AlterLogLevels.Result(message.getLevelsMap()));

    private MonitoringMappings() {}

    private static DescribeStatusResponse write(DescribeStatus.Result status) {
        DescribeStatus.Counts counts = status.counts();
        DescribeStatusResponse.Builder message = DescribeStatusResponse.newBuilder()
                .setClusterId(status.clusterId())
                .setTopics(counts.topics())
                .setPartitions(counts.partitions())
                .setWithoutLeader(counts.withoutLeader())
                .setUnderReplicated(counts.underReplicated())
                .setGroups(counts.groups())
                .setRates(write(status.rates()))
                .addAllAttention(status.attention());
        status.brokers().forEach(broker -> message.addBrokers(write(broker)));
        status.moves().forEach(move -> message.addMoves(write(move)));
        return message.build();
    }

    private static BrokerStatus write(DescribeStatus.Broker broker) {
        return BrokerStatus.newBuilder()
                .setBroker(Values.write(broker.info()))
                .setVersion(broker.version())
                .setReplicas(broker.replicas())
                .setLeaders(broker.leaders())
                .setLogBytes(broker.bytes())
                .setDisk(write(broker.disk()))
                .setRates(write(broker.rates()))
                .build();
    }

    private static MoveStatus write(DescribeStatus.Move move) {
        MoveStatus.Builder message = MoveStatus.newBuilder()
                .setPartition(Values.write(move.partition()))
                .addAllTo(Values.writeIds(move.to()))
                .setCopied(move.copied())
                .setTotal(move.total());
        move.secondsLeft().ifPresent(message::setSecondsLeft);
        return message.build();
    }

    private static DescribeUsageResponse write(DescribeUsage.Result usage) {
        DescribeUsageResponse.Builder message = DescribeUsageResponse.newBuilder()
                .setVersion(usage.version())
                .setUptimeMs(Values.millis(usage.uptime()))
                .setDisk(write(usage.disk()))
                .addAllWarnings(usage.warnings());
        usage.logs()
                .forEach(log -> message.addLogs(LogUsage.newBuilder()
                        .setPartition(Values.write(log.partition()))
                        .setLogBytes(log.bytes())
                        .setStart(log.start())
                        .setHighWatermark(log.highWatermark())
                        .setLeads(log.leads())));
        usage.traffic().forEach((topic, traffic) -> message.putTraffic(topic, write(traffic)));
        usage.groups().forEach(group -> message.addGroups(write(group)));
        return message.build();
    }

    private static GroupUsage write(DescribeUsage.Group group) {
        GroupUsage.Builder message = GroupUsage.newBuilder()
                .setName(group.name())
                .setState(group.state().name())
                .setMembers(group.members());
        group.offsets()
                .forEach((partition, offset) -> message.addOffsets(GroupPosition.newBuilder()
                        .setPartition(Values.write(partition))
                        .setOffset(offset)));
        return message.build();
    }

    private static DiskUsage write(DescribeUsage.Disk disk) {
        return DiskUsage.newBuilder()
                .setTotal(disk.total())
                .setFree(disk.free())
                .setReserve(disk.reserve())
                .build();
    }

    private static ClientTraffic write(DescribeUsage.Traffic traffic) {
        return ClientTraffic.newBuilder()
                .setRecordsIn(traffic.recordsIn())
                .setBytesIn(traffic.bytesIn())
                .setBytesOut(traffic.bytesOut())
                .build();
    }

    private static DescribeStatus.Result read(DescribeStatusResponse message) {
        return new DescribeStatus.Result(
                message.getClusterId(),
                message.getBrokersList().stream().map(MonitoringMappings::read).toList(),
                new DescribeStatus.Counts(
                        message.getTopics(),
                        message.getPartitions(),
                        message.getWithoutLeader(),
                        message.getUnderReplicated(),
                        message.getGroups()),
                read(message.getRates()),
                message.getMovesList().stream().map(MonitoringMappings::read).toList(),
                message.getAttentionList());
    }

    private static DescribeStatus.Broker read(BrokerStatus broker) {
        return new DescribeStatus.Broker(
                Values.read(broker.getBroker()),
                broker.getVersion(),
                broker.getReplicas(),
                broker.getLeaders(),
                broker.getLogBytes(),
                read(broker.getDisk()),
                read(broker.getRates()));
    }

    private static DescribeStatus.Move read(MoveStatus move) {
        return new DescribeStatus.Move(
                Values.read(move.getPartition()),
                Values.readIds(move.getToList()),
                move.getCopied(),
                move.getTotal(),
                move.hasSecondsLeft() ? OptionalLong.of(move.getSecondsLeft()) : OptionalLong.empty());
    }

    private static DescribeUsage.Result read(DescribeUsageResponse message) {
        Map<String, DescribeUsage.Traffic> traffic = new HashMap<>();
        message.getTrafficMap().forEach((topic, counted) -> traffic.put(topic, read(counted)));
        return new DescribeUsage.Result(
                message.getVersion(),
                Duration.ofMillis(message.getUptimeMs()),
                read(message.getDisk()),
                message.getWarningsList(),
                message.getLogsList().stream().map(MonitoringMappings::read).toList(),
                traffic,
                message.getGroupsList().stream().map(MonitoringMappings::read).toList());
    }

    private static DescribeUsage.Log read(LogUsage log) {
        return new DescribeUsage.Log(
                Values.read(log.getPartition()),
                log.getLogBytes(),
                log.getStart(),
                log.getHighWatermark(),
                log.getLeads());
    }

    private static DescribeUsage.Group read(GroupUsage group) {
        return new DescribeUsage.Group(
                group.getName(),
                Values.constant(GroupState.class, group.getState()),
                group.getMembers(),
                group.getOffsetsList().stream()
                        .collect(Collectors.toMap(each -> Values.read(each.getPartition()), GroupPosition::getOffset)));
    }

    private static DescribeUsage.Disk read(DiskUsage disk) {
        return new DescribeUsage.Disk(disk.getTotal(), disk.getFree(), disk.getReserve());
    }

    private static DescribeUsage.Traffic read(ClientTraffic traffic) {
        return new DescribeUsage.Traffic(traffic.getRecordsIn(), traffic.getBytesIn(), traffic.getBytesOut());
    }
}
