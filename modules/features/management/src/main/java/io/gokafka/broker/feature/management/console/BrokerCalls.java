package io.gokafka.broker.feature.management.console;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.TopicNames;
import io.gokafka.api.request.BackupStatus;
import io.gokafka.api.request.DescribeBalance;
import io.gokafka.api.request.DescribeStatus;
import io.gokafka.api.request.DescribeUsage;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.LinkSummary;
import io.gokafka.api.request.ReassignPartition;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.feature.management.stats.ClientConcerns;
import io.gokafka.broker.feature.management.stats.ClusterStats;
import io.gokafka.broker.feature.management.stats.Denials;
import io.gokafka.broker.feature.management.stats.History;
import io.gokafka.broker.feature.management.stats.PartitionStats;
import io.gokafka.broker.feature.management.stats.StatsGaps;
import io.gokafka.common.topic.Racks;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** The API calls for the overview, a broker's replicas, and reassignments. */
final class BrokerCalls {
    private static final int MAX_REPLICAS = 1000;

    private record Overview(
            long time,
            String clusterId,
            List<String> attention,
            DescribeStatus.Counts counts,
            int moving,
            long bytesLeftToMove,
            OptionalLong secondsLeftToMove,
            DescribeUsage.Traffic rates,
            Optional<DescribeBalance.Result> balance,
            List<LinkSummary> links,
            Optional<BackupStatus> backups,
            List<DescribeStatus.Broker> brokers,
            Map<String, List<History.Point>> history,
            List<ClientConcerns.Concern> concerns,
            boolean partialGroups) {}

    private BrokerCalls() {}

    static Object overview(Call call) throws InterruptedException {
        ClusterStats clusterStats = whole(call);
        List<ClientConcerns.Concern> concerns = call.backend().concerns().of(clusterStats, call.denials());
        DescribeStatus.Result status =
                call.compute(() -> ClientConcerns.added(call.denials().status(clusterStats), concerns));
        List<String> unread = StatsGaps.readers(clusterStats);
        unread.forEach(call.gaps()::add);
        return new Overview(
                clusterStats.time(),
                status.clusterId(),
                status.attention(),
                status.counts(),
                status.moves().size(),
                status.bytesLeftToMove(),
                status.secondsLeftToMove(),
                status.rates(),
                status.balance(),
                status.links(),
                status.backups(),
                status.brokers(),
                call.backend().collector().history().rates(),
                concerns,
                !unread.isEmpty());
    }

    static Object replicas(Call call) throws InterruptedException {
        ClusterStats clusterStats = whole(call);
        BrokerId broker = broker(call, call.name());
        Racks racks = new Racks(call.backend().cluster().brokers());
        Denials denials = call.denials();
        call.gaps().add(call.compute(() -> StatsGaps.partitions(clusterStats, topic -> !denials.hidesTopic(topic))));
        return call.page(
                        clusterStats
                                .partitions()
                                .filter(each ->
                                        each.state().replicas().contains(broker) && !denials.hidesTopic(each.topic()))
                                .sorted(call.<PartitionStats>order(Map.of("bytes", each -> (double) each.bytes()))
                                        .thenComparing(each -> TopicNames.isInternal(each.topic()))),
                        PartitionStats::topic)
                .map(each -> PartitionView.of(each, racks, call.backend()));
    }

    static Object moves(Call call) throws InterruptedException {
        ClusterStats clusterStats = whole(call);
        return call.page(
                call.compute(() -> call.denials().status(clusterStats)).moves().stream(),
                move -> move.partition().topic());
    }

    static Object move(Call call) {
        Fields fields = call.fields().only("topic", "partition", "to", "force");
        if (fields.list("to").size() > MAX_REPLICAS) {
            throw Fields.invalid("'to' can list at most " + MAX_REPLICAS + " brokers");
        }
        List<BrokerId> to = call.compute(() -> fields.list("to").stream()
                .map(id -> broker(call, String.valueOf(id)))
                .toList());
        new Racks(call.backend().cluster().brokers())
                .problem(to)
                .filter(_ -> !fields.flag("force"))
                .ifPresent(problem -> {
                    throw new RequestException(
                            ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                            "after this reassignment, " + problem
                                    + "; choose different brokers or force the reassignment");
                });
        return reassign(call, Optional.of(to));
    }

    static Object cancelMove(Call call) {
        return reassign(call, Optional.empty());
    }

    private static Object reassign(Call call, Optional<List<BrokerId>> to) {
        call.ask(new ReassignPartition(
                call.fields().required("topic"), (int) call.fields().number("partition", 0, Integer.MAX_VALUE), to));
        return Call.DONE;
    }

    static BrokerId broker(Call call, String name) {
        List<BrokerId> all =
                call.backend().cluster().brokers().stream().map(BrokerInfo::id).toList();
        return all.stream()
                .filter(id -> id.value().equals(name))
                .findFirst()
                .orElseThrow(() -> new RequestException(
                        ErrorCode.UNKNOWN_BROKER, "broker '" + name + "' does not exist; the brokers are " + all));
    }

    private static ClusterStats whole(Call call) throws InterruptedException {
        call.needs(Right.cluster(Operation.DESCRIBE));
        return call.clusterStats();
    }
}
