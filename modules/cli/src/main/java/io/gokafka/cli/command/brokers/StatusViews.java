package io.gokafka.cli.command.brokers;

import io.gokafka.api.BrokerInfo;
import io.gokafka.api.request.DescribeStatus;
import io.gokafka.cli.command.backups.BackupViews;
import io.gokafka.cli.command.groups.QueueViews;
import io.gokafka.cli.command.links.LinkViews;
import io.gokafka.cli.command.topics.MoveViews;
import io.gokafka.cli.command.topics.TopicViews;
import io.gokafka.cli.text.Amounts;
import io.gokafka.cli.text.Table;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** A cluster's status on one screen. */
final class StatusViews {
    private static final int MAX_MOVES = 5;

    private StatusViews() {}

    static String text(DescribeStatus.Result status) {
        DescribeStatus.Counts counts = status.counts();
        return """
                Cluster:    %s, %d of %s up
                Resources:  %s, %s
                Partitions: %s (including internal), %s offline, %s under-replicated
                Throughput: %s records/s (%s) in, %s out
                %s
                %s%s
                %s""".formatted(
                        status.clusterId(),
                        status.brokers().stream()
                                .filter(broker -> broker.info().alive())
                                .count(),
                        Amounts.plural(status.brokers().size(), "broker"),
                        Amounts.plural(counts.topics(), "topic"),
                        Amounts.plural(counts.groups(), "group"),
                        Amounts.count(counts.partitions()),
                        Amounts.count(counts.withoutLeader()),
                        Amounts.count(counts.underReplicated()),
                        Amounts.count(Math.round(status.rates().recordsIn())),
                        rate(status.rates().bytesIn()),
                        rate(status.rates().bytesOut()),
                        status.balance()
                                        .map(balance -> "Balance:    " + BalanceViews.summary(balance) + "\n")
                                        .orElse("")
                                + BackupViews.statusLine(status.backups())
                                + LinkViews.statusLines(status.links())
                                + setAside(status.brokers()),
                        brokers(status.brokers()),
                        moves(status) + QueueViews.statusTable(status.queues()),
                        status.attention().isEmpty()
                                ? "Nothing needs attention."
                                : "Needs attention:\n- " + String.join("\n- ", status.attention()));
    }

    private static String setAside(List<DescribeStatus.Broker> brokers) {
        String amounts = brokers.stream()
                .filter(broker -> broker.disk().setAside() > 0)
                .map(broker -> Amounts.bytes(broker.disk().setAside()) + " on "
                        + broker.info().id())
                .collect(Collectors.joining(", "));
        return amounts.isEmpty()
                ? ""
                : "Quarantine: " + amounts + "; run 'gokafka storage set-aside DIR' there for details\n";
    }

    private static String brokers(List<DescribeStatus.Broker> brokers) {
        Table table = Table.of(
                "BROKER", "STATE", "RACK", "LEADERS", "REPLICAS", "IN", "OUT", "LOG SIZE", "DISK FREE", "VERSION");
        for (DescribeStatus.Broker broker : brokers) {
            BrokerInfo info = broker.info();
            UnaryOperator<String> told = figure -> broker.version().isEmpty() ? "" : figure;
            table.row(
                    info.id(),
                    (info.alive() ? "up" : "down") + (info.leaving() ? ", leaving" : ""),
                    info.rack().orElse(""),
                    broker.leaders(),
                    broker.replicas(),
                    told.apply(rate(broker.rates().bytesIn())),
                    told.apply(rate(broker.rates().bytesOut())),
                    told.apply(Amounts.bytes(broker.bytes())),
                    told.apply(Amounts.bytes(broker.disk().free())),
                    broker.version());
        }
        return table.render();
    }

    private static String moves(DescribeStatus.Result status) {
        List<DescribeStatus.Move> moves = status.moves();
        Table table = Table.of("MOVING", "TO", "COPIED", "TIME LEFT");
        moves.stream()
                .limit(MAX_MOVES)
                .forEach(move -> table.row(
                        move.partition(),
                        TopicViews.joined(move.to()),
                        MoveViews.copied(move),
                        MoveViews.timeLeft(move)));
        return moves.isEmpty()
                ? ""
                : "\n" + MoveViews.summary(status) + "\n" + table.render()
                        + (moves.size() > MAX_MOVES
                                ? "and " + (moves.size() - MAX_MOVES) + " more; see 'gokafka topics moves'\n"
                                : "");
    }

    private static String rate(double bytes) {
        return Amounts.bytes(Math.round(bytes)) + "/s";
    }
}
