package io.gokafka.cli.command.brokers;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeStatus;
import io.gokafka.api.request.DescribeUsage;
import io.gokafka.cli.command.backups.BackupViews;
import io.gokafka.cli.command.groups.QueueJson;
import io.gokafka.cli.command.links.LinkJson;
import io.gokafka.cli.text.Json;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The JSON view of {@code gokafka status}. */
record StatusJson(
        String clusterId,
        List<String> attention,
        int topics,
        int partitions,
        int withoutLeader,
        int underReplicated,
        int groups,
        Optional<BalanceViews.BalanceJson> balance,
        Optional<BackupViews.StatusJson> backups,
        Optional<List<LinkJson>> links,
        Optional<List<Object>> queues,
        Rates rates,
        List<Object> brokers,
        List<Move> moves) {
    record Rates(double recordsIn, double bytesIn, double bytesOut) {}

    record Move(String topic, int partition, List<BrokerId> to, long copied, long total, OptionalLong secondsLeft) {}

    private record BrokerDetails(
            Rates rates,
            String version,
            int leads,
            int replicas,
            long logBytes,
            long diskBytes,
            long diskFreeBytes,
            long setAsideBytes) {}

    static StatusJson of(DescribeStatus.Result status) {
        DescribeStatus.Counts counts = status.counts();
        return new StatusJson(
                status.clusterId(),
                status.attention(),
                counts.topics(),
                counts.partitions(),
                counts.withoutLeader(),
                counts.underReplicated(),
                counts.groups(),
                status.balance().map(BalanceViews::json),
                status.backups().map(BackupViews.StatusJson::of),
                Json.unlessEmpty(status.links().stream().map(LinkJson::of).toList()),
                Json.unlessEmpty(
                        status.queues().stream().map(QueueJson::summary).toList()),
                rates(status.rates()),
                status.brokers().stream().map(StatusJson::broker).toList(),
                status.moves().stream().map(StatusJson::move).toList());
    }

    private static Rates rates(DescribeUsage.Traffic traffic) {
        return new Rates(traffic.recordsIn(), traffic.bytesIn(), traffic.bytesOut());
    }

    private static Object broker(DescribeStatus.Broker broker) {
        DescribeUsage.Disk disk = broker.disk();
        return BrokerViews.json(
                broker.info(),
                new BrokerDetails(
                        rates(broker.rates()),
                        broker.version(),
                        broker.leaders(),
                        broker.replicas(),
                        broker.bytes(),
                        disk.total(),
                        disk.free(),
                        disk.setAside()));
    }

    private static Move move(DescribeStatus.Move move) {
        return new Move(
                move.partition().topic(),
                move.partition().partition(),
                move.to(),
                move.copied(),
                move.total(),
                move.secondsLeft());
    }
}
