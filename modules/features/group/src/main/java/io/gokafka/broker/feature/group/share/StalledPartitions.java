package io.gokafka.broker.feature.group.share;

import io.gokafka.api.TopicPartition;
import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.feature.contract.ShareGroupConfig;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.topics.Topics;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * The partitions that their leaders have reported as stalled, and the members that get them in addition to their own. Nothing is stored,
 * because a leader repeats its report until someone fetches.
 *
 * <p>A stalled partition goes to a few neighbors in the sorted list of its topic's subscribers. They may have stalled too, so the next
 * neighbors take over if the reports continue.
 *
 * <p>Threading: confined to the state's thread, except for {@link #retain}.
 */
final class StalledPartitions {
    /** The partition's own member may be one of them. */
    static final int MEMBERS_PER_TURN = 4;

    /** Per coordinator. Further reports are ignored. */
    private static final int MAX_STALLS = 20_000;

    /** The deadlines are on the monotonic clock. */
    private record Stall(int turn, long turnDeadline, long deadline) {}

    private final Topics topics;
    private final CoordinatorClock clock;
    private final Map<String, Map<TopicPartition, Stall>> byGroup = new ConcurrentHashMap<>();

    StalledPartitions(Topics topics, CoordinatorClock clock) {
        this.topics = topics;
        this.clock = clock;
    }

    /** Records a leader's report. */
    void report(Group group, List<TopicPartition> partitions, ShareGroupConfig config) {
        if (group.shareMembers().isEmpty()) {
            return;
        }
        // A member needs one heartbeat to learn of a partition, and some time to fetch.
        Duration turn = config.heartbeatInterval().multipliedBy(2);
        long turnDeadline = clock.deadline(turn);
        long deadline = clock.deadline(turn.plus(config.recordLockDuration().multipliedBy(2)));
        int room = MAX_STALLS - byGroup.values().stream().mapToInt(Map::size).sum();
        Map<TopicPartition, Stall> stalls = byGroup.computeIfAbsent(group.name(), _ -> new ConcurrentHashMap<>());
        for (TopicPartition partition : partitions) {
            Stall known = stalls.get(partition);
            if (known == null) {
                if (room > 0 && exists(partition)) {
                    stalls.put(partition, new Stall(0, turnDeadline, deadline));
                    room--;
                }
            } else if (clock.isPast(known.turnDeadline)) {
                stalls.put(partition, new Stall(known.turn + 1, turnDeadline, deadline));
            } else {
                stalls.put(partition, new Stall(known.turn, known.turnDeadline, deadline));
            }
        }
    }

    /** The stalled partitions that a member gets now. The member may be new to the group. */
    SortedSet<TopicPartition> of(Group group, String memberId, Set<String> subscribed) {
        SortedSet<TopicPartition> partitions = new TreeSet<>();
        Map<String, Place> places = new HashMap<>();
        byGroup.getOrDefault(group.name(), Map.of()).forEach((partition, stall) -> {
            if (subscribed.contains(partition.topic()) && !clock.isPast(stall.deadline) && exists(partition)) {
                Place place = places.computeIfAbsent(partition.topic(), topic -> place(group, memberId, topic));
                long first = ((long) partition.partition() + stall.turn) * MEMBERS_PER_TURN;
                if (Math.floorMod(place.index - first, place.subscribers) < MEMBERS_PER_TURN) {
                    partitions.add(partition);
                }
            }
        });
        return partitions;
    }

    /** Forgets old reports, and the reports of each group that {@code isKept} rejects. */
    void retain(Predicate<String> isKept) {
        byGroup.values().forEach(stalls -> stalls.values().removeIf(stall -> clock.isPast(stall.deadline)));
        byGroup.entrySet().removeIf(each -> each.getValue().isEmpty() || !isKept.test(each.getKey()));
    }

    /** A member's position among a topic's subscribers. */
    private record Place(int index, int subscribers) {}

    private static Place place(Group group, String memberId, String topic) {
        List<String> others = group.shareMembers().entrySet().stream()
                .filter(each -> !each.getKey().equals(memberId)
                        && each.getValue().topics().contains(topic))
                .map(Map.Entry::getKey)
                .toList();
        int index =
                (int) others.stream().filter(id -> id.compareTo(memberId) < 0).count();
        return new Place(index, others.size() + 1);
    }

    private boolean exists(TopicPartition partition) {
        return partition.partition() >= 0
                && partition.partition()
                        < topics.partitionCount(partition.topic()).orElse(0);
    }
}
