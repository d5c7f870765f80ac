package io.gokafka.broker.metadata;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeBalance.Mode;
import io.gokafka.broker.metadata.ClusterRecord.BalanceRecord;
import io.gokafka.broker.metadata.ClusterRecord.BalanceSet;
import io.gokafka.broker.metadata.ClusterRecord.DrainSet;
import io.gokafka.broker.metadata.ClusterRecord.LossSet;
import io.gokafka.broker.metadata.ClusterRecord.PinsSet;
import io.gokafka.broker.state.FeatureLevel;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The state of balance, repair and draining in the cluster's metadata. For the thread of its {@link ClusterState}. */
final class BalanceState {
    private final Map<UUID, Set<Integer>> pins = new TreeMap<>();
    private final Set<BrokerId> drained = new TreeSet<>();
    private final Set<BrokerId> lost = new TreeSet<>();
    private Mode mode = Mode.NOT_STARTED;
    private @Nullable BalanceImage published;

    void apply(BalanceRecord change) {
        published = null;
        switch (change) {
            case BalanceSet r -> mode = r.isPaused() ? Mode.PAUSED : Mode.ON;
            case PinsSet r -> pin(r);
            case DrainSet r -> set(drained, r.broker(), r.isDrained());
            case LossSet r -> set(lost, r.broker(), r.isLost());
        }
    }

    /** A cluster that has this level before its first broker is new. An upgraded cluster gets the level later, and waits for an operator. */
    void levelRaised(FeatureLevel level, boolean hadBrokers) {
        if (!hadBrokers && level.includes(FeatureLevel.OPERATIONS)) {
            apply(new BalanceSet(false));
        }
    }

    void brokerRemoved(BrokerId broker) {
        published = null;
        drained.remove(broker);
        lost.remove(broker);
    }

    void topicDeleted(UUID topic) {
        if (pins.remove(topic) != null) {
            published = null;
        }
    }

    void clear() {
        published = null;
        mode = Mode.NOT_STARTED;
        pins.clear();
        drained.clear();
        lost.clear();
    }

    private void pin(PinsSet change) {
        Set<Integer> pinned = new HashSet<>(pins.getOrDefault(change.topic(), Set.of()));
        change.partitions().forEach(partition -> set(pinned, partition, change.isPinned()));
        if (pinned.isEmpty()) {
            pins.remove(change.topic());
        } else {
            pins.put(change.topic(), Set.copyOf(pinned));
        }
    }

    private static <T> void set(Set<T> members, T member, boolean isIn) {
        if (isIn) {
            members.add(member);
        } else {
            members.remove(member);
        }
    }

    /** The state now; the same object until something changes. */
    BalanceImage view() {
        BalanceImage view = published;
        if (view == null) {
            view = new BalanceImage(mode, Map.copyOf(pins), Set.copyOf(drained), Set.copyOf(lost));
            published = view;
        }
        return view;
    }

    /** The records that lead to this state. */
    List<ClusterRecord> records() {
        List<ClusterRecord> records = new ArrayList<>();
        if (mode != Mode.NOT_STARTED) {
            records.add(new BalanceSet(mode == Mode.PAUSED));
        }
        pins.forEach((topic, pinned) ->
                records.add(new PinsSet(topic, pinned.stream().sorted().toList(), true)));
        drained.forEach(broker -> records.add(new DrainSet(broker, true)));
        lost.forEach(broker -> records.add(new LossSet(broker, true)));
        return records;
    }
}
