package io.gokafka.broker.feature.group.consumer;

import io.gokafka.api.TopicPartition;
import io.gokafka.broker.feature.group.state.ChangeSize;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.GroupHeader;
import io.gokafka.broker.feature.group.state.GroupRecord;
import io.gokafka.broker.feature.group.state.PartitionSets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/**
 * The part of a rebalance that fits in one batch. The group stays outdated until the rest is written, so maintenance keeps advancing it.
 * Members can therefore leave, and topics can change, however large the targets are.
 *
 * <p>Removals come first, then targets shrink, and only then do they grow. So each partition is in at most one target, and the next part
 * continues where this one stopped.
 */
public final class PartialRebalance {
    private final Group group;
    private final List<GroupRecord> first = new ArrayList<>();
    private final List<GroupRecord> removals = new ArrayList<>();
    private final List<GroupRecord> losses = new ArrayList<>();
    private final List<GroupRecord> gains = new ArrayList<>();

    private PartialRebalance(Group group) {
        this.group = group;
    }

    /** The changes, or a part of them if they are too large. If not even one fits, they are returned as they are, and will be rejected. */
    public static List<GroupRecord> of(Group group, List<GroupRecord> changes) {
        if (ChangeSize.of(changes) <= ChangeSize.MAX) {
            return changes;
        }
        PartialRebalance portion = new PartialRebalance(group);
        changes.forEach(portion::sort);
        List<GroupRecord> fitting = portion.fitting();
        return fitting.size() > portion.first.size() ? fitting : changes;
    }

    private void sort(GroupRecord change) {
        switch (change) {
            case GroupRecord.Header(String name, var header) ->
                first.add(new GroupRecord.Header(name, header.map(GroupHeader::unfinished)));
            case GroupRecord.Target(String name, String id, var target)
            when target.isPresent() -> {
                SortedSet<TopicPartition> kept = PartitionSets.common(group.target(id), target.get());
                boolean loses = !kept.equals(group.target(id));
                if (loses) {
                    losses.add(new GroupRecord.Target(name, id, Optional.of(kept)));
                }
                if (!loses || !kept.equals(target.get())) {
                    gains.add(change);
                }
            }
            default -> removals.add(change);
        }
    }

    private List<GroupRecord> fitting() {
        List<GroupRecord> all = new ArrayList<>(first);
        all.addAll(removals);
        all.addAll(losses);
        all.addAll(gains);
        long room = ChangeSize.MAX;
        int count = 0;
        while (count < all.size() && room >= 0) {
            room -= ChangeSize.of(List.of(all.get(count++)));
        }
        return all.subList(0, room < 0 ? count - 1 : count);
    }
}
