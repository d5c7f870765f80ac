package io.gokafka.broker.feature.balance.metadata;

import io.gokafka.api.request.DescribeBalance.Mode;
import io.gokafka.broker.feature.balance.metadata.BalanceRecord.BalanceSet;
import io.gokafka.broker.feature.balance.metadata.BalanceRecord.PinsSet;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.MetadataPart;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The rebalancing mode and the pinned partitions. Used only on the metadata thread. */
final class BalanceState implements MetadataPart.State {
    /** A stored log may start at any released level, and clusters created below this one never opted in to automatic rebalancing. */
    private static final int FIRST_LEVEL_WITH_BALANCE = 8;

    record View(Mode mode, Map<UUID, Set<Integer>> pins) {
        static final View EMPTY = new View(Mode.NOT_STARTED, Map.of());
    }

    private final Map<UUID, Set<Integer>> pins = new TreeMap<>();
    private Mode mode = Mode.NOT_STARTED;
    private boolean hadBrokers;
    private @Nullable View published;

    @Override
    public Map<MetadataPart.Kind, MetadataPart.Reader> readers() {
        return BalanceCodec.READERS;
    }

    @Override
    public void apply(ClusterRecord change) {
        switch (change) {
            case BalanceSet r -> mode = r.isPaused() ? Mode.PAUSED : Mode.ON;
            case PinsSet r -> pin(r);
            case ClusterRecord.TopicDeleted r -> pins.remove(r.id());
            case ClusterRecord.BrokerRegistered _ -> hadBrokers = true;
            // A cluster that reaches this level before its first broker registers is new. An upgraded cluster reaches
            // it later, and waits
            // for an operator to start rebalancing.
            case ClusterRecord.LevelRaised r
            when !hadBrokers && r.level().number() >= FIRST_LEVEL_WITH_BALANCE -> mode = Mode.ON;
            default -> {
                return;
            }
        }
        published = null;
    }

    private void pin(PinsSet change) {
        Set<Integer> pinned = new HashSet<>(pins.getOrDefault(change.topic(), Set.of()));
        change.partitions().forEach(change.isPinned() ? pinned::add : pinned::remove);
        if (pinned.isEmpty()) {
            pins.remove(change.topic());
        } else {
            pins.put(change.topic(), Set.copyOf(pinned));
        }
    }

    @Override
    public View view() {
        published = published == null ? new View(mode, Map.copyOf(pins)) : published;
        return published;
    }

    @Override
    public List<ClusterRecord> records() {
        List<ClusterRecord> records = new ArrayList<>();
        if (mode != Mode.NOT_STARTED) {
            records.add(new BalanceSet(mode == Mode.PAUSED));
        }
        pins.forEach((topic, pinned) ->
                records.add(new PinsSet(topic, pinned.stream().sorted().toList(), true)));
        return records;
    }
}
