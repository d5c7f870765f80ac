package io.gokafka.broker.feature.balance.plan;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeBalance.Reason;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** The planner's working model of the cluster, with the rules that every change must obey. Not thread-safe. */
final class Board {
    /** The brokers that can gain and lose replicas. */
    final int[] up;

    final List<List<Draft>> topics = new ArrayList<>();
    final Disks disks;

    /** Per broker, across all topics. */
    final int[] replicas;

    final int[] leaders;

    private final Layout layout;
    private final Layout.State[] states;
    private final int[] racks;
    private final boolean mayBalance;
    private long changes;

    /** Without {@code mayBalance}, only replacements for lost replicas are placed. */
    Board(Layout layout, boolean mayBalance) {
        this.layout = layout;
        this.mayBalance = mayBalance;
        List<Layout.Broker> brokers = layout.brokers();
        states = brokers.stream().map(Layout.Broker::state).toArray(Layout.State[]::new);
        up = IntStream.range(0, states.length).filter(this::isUp).toArray();
        disks = new Disks(brokers.stream().map(Layout.Broker::disk).toList());
        replicas = new int[states.length];
        leaders = new int[states.length];
        racks = new int[states.length];
        Map<String, Integer> rackNumbers = new HashMap<>();
        Map<BrokerId, Integer> indexes = new HashMap<>();
        for (int b = 0; b < states.length; b++) {
            int index = b;
            indexes.put(brokers.get(b).id(), b);
            racks[b] = brokers.get(b)
                    .rack()
                    .map(rack -> rackNumbers.computeIfAbsent(rack, _ -> index))
                    .orElse(b);
        }
        layout.topics().forEach(topic -> add(topic, indexes));
    }

    private void add(Layout.Topic topic, Map<BrokerId, Integer> indexes) {
        List<Draft> drafts = new ArrayList<>(topic.partitions().size());
        for (Layout.Partition partition : topic.partitions()) {
            int[] brokers = new int[partition.replicas().size()];
            for (int i = 0; i < brokers.length; i++) {
                brokers[i] =
                        Objects.requireNonNull(indexes.get(partition.replicas().get(i)));
                replicas[brokers[i]]++;
            }
            leaders[brokers[0]]++;
            drafts.add(new Draft(topics.size(), drafts.size(), brokers, partition));
        }
        topics.add(drafts);
    }

    int brokerCount() {
        return states.length;
    }

    boolean isUp(int broker) {
        return states[broker] == Layout.State.UP;
    }

    boolean isLost(int broker) {
        return states[broker] == Layout.State.LOST;
    }

    /** Whether rebalancing may change a partition. */
    boolean isFree(Draft partition) {
        if (!mayBalance || partition.freedom != Layout.Freedom.FREE) {
            return false;
        }
        for (int broker : partition.replicas) {
            if (!isUp(broker)) {
                return false;
            }
        }
        return true;
    }

    /** Whether a replica may move, ignoring disks. No move may worsen a partition's spread across racks. */
    boolean mayMove(Draft partition, int from, int to) {
        return !partition.has(to)
                && (!partition.had(from) || isFree(partition))
                && (racks[from] == racks[to] || inRackOf(partition, to) < inRackOf(partition, from));
    }

    /** The number of a partition's replicas in a broker's rack, not counting lost brokers. */
    int inRackOf(Draft partition, int broker) {
        int count = 0;
        for (int replica : partition.replicas) {
            count += racks[replica] == racks[broker] && !isLost(replica) ? 1 : 0;
        }
        return count;
    }

    void move(Draft partition, int from, int to, Reason why) {
        disks.move(partition, from, to);
        replicas[from]--;
        replicas[to]++;
        leaders[partition.replicas[0]]--;
        partition.replace(from, to, why);
        leaders[partition.replicas[0]]++;
        changes++;
    }

    void prefer(Draft partition, int leader) {
        leaders[partition.replicas[0]]--;
        partition.prefer(leader);
        leaders[leader]++;
        changes++;
    }

    /** Increases with every change. */
    long changes() {
        return changes;
    }

    /** The difference between the layout and this board. */
    Plan toPlan() {
        List<Plan.Step> steps = new ArrayList<>();
        int unrepaired = 0;
        for (List<Draft> topic : topics) {
            for (Draft partition : topic) {
                if (partition.copies() > 0 || partition.replicas[0] != partition.before[0]) {
                    steps.add(step(partition));
                }
                unrepaired += Arrays.stream(partition.replicas).anyMatch(this::isLost) ? 1 : 0;
            }
        }
        return new Plan(List.copyOf(steps), unrepaired);
    }

    private Plan.Step step(Draft partition) {
        Layout.Topic topic = layout.topics().get(partition.topic);
        return new Plan.Step(
                topic.id(),
                topic.name(),
                partition.number,
                topic.partitions().get(partition.number).replicas(),
                Arrays.stream(partition.replicas)
                        .mapToObj(broker -> layout.brokers().get(broker).id())
                        .toList(),
                partition.bytes * partition.copies(),
                partition.copies() == 0 ? Reason.LEADERS : partition.reason);
    }
}
