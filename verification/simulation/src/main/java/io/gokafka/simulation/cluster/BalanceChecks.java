package io.gokafka.simulation.cluster;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeBalance;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.PinPartitions;
import io.gokafka.api.request.RequestException;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/** What balance and repair must achieve, as an operator sees it. Each method returns what is still missing. */
record BalanceChecks(Cluster cluster, Operator operator) {

    /** Hands all pinned partitions back, so that every topic can become even. */
    Optional<String> pins() throws InterruptedException {
        try {
            for (Metadata.Topic topic : topics()) {
                var _ = operator.ask(new PinPartitions(topic.name(), List.of(), true));
            }
            int pinned = operator.ask(new DescribeBalance(false)).pinned();
            return pinned == 0 ? Optional.empty() : Optional.of(pinned + " partitions stay pinned");
        } catch (RequestException e) {
            return Optional.of("partitions cannot be unpinned: " + e.getMessage());
        }
    }

    /** Balance must be at rest, and the replicas and the actual leaders of each topic must differ by at most one between the brokers. */
    Optional<String> unrest() throws InterruptedException {
        try {
            DescribeBalance.Result balance = operator.ask(new DescribeBalance(false));
            if (!balance.isAtRest()) {
                return Optional.of("balance does not come to rest: " + balance);
            }
            return topics().stream()
                    .filter(topic -> !isEven(
                                    topic,
                                    (partition, broker) -> partition.replicas().contains(broker))
                            || !isEven(
                                    topic,
                                    (partition, broker) -> partition.leader().equals(Optional.of(broker))))
                    .findFirst()
                    .map(topic -> "balance is at rest, and a topic is uneven: " + topic);
        } catch (RequestException e) {
            return Optional.of("balance is not described: " + e.getMessage());
        }
    }

    /** No partition may need a dead broker any more. */
    Optional<String> unrepaired(BrokerId dead) throws InterruptedException {
        try {
            return topics().stream()
                    .filter(topic -> topic.partitions().stream()
                            .anyMatch(partition -> partition.replicas().contains(dead)))
                    .findFirst()
                    .map(topic -> dead + " keeps a replica of " + topic);
        } catch (RequestException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** A drained broker must lead nothing, not even the metadata. */
    Optional<String> undrained(BrokerId drained) throws InterruptedException {
        try {
            Metadata.Result all = operator.ask(new Metadata(List.of(), true, false));
            boolean leads = all.metadataLeader().equals(Optional.of(drained))
                    || all.topics().stream()
                            .flatMap(topic -> topic.partitions().stream())
                            .anyMatch(partition -> partition.leader().equals(Optional.of(drained)));
            return leads ? Optional.of(drained + " is drained and still leads: " + all) : Optional.empty();
        } catch (RequestException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private boolean isEven(Metadata.Topic topic, BiPredicate<Metadata.Partition, BrokerId> counts) {
        IntSummaryStatistics spread = cluster.machines(Machine.Duty.MEMBER).stream()
                .mapToInt(machine -> (int) topic.partitions().stream()
                        .filter(partition -> counts.test(partition, machine.id()))
                        .count())
                .summaryStatistics();
        return spread.getMax() - spread.getMin() <= 1;
    }

    private List<Metadata.Topic> topics() throws InterruptedException {
        return operator.ask(new Metadata(List.of(), true, false)).topics();
    }
}
