package io.gokafka.broker.feature.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.GroupHeartbeat;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Members with one pattern and different ACLs. */
final class PatternRightsTest {
    private final GroupWorld world = new GroupWorld();
    private final Map<String, Integer> epochs = new TreeMap<>();
    private final Map<String, List<TopicPartition>> owned = new TreeMap<>();

    @Test
    void partitionsGoToTheMembersThatMaySeeThemAndFollowTheAcls() {
        world.topics.put("pay", 4);
        world.denied.add("client of bob: pay");
        join("ann");
        join("bob");
        assertEquals(List.of(4, 0), settledCounts());
        world.denied.clear();
        assertEquals(List.of(2, 2), settledCounts());
        world.denied.add("client of ann: pay");
        assertEquals(List.of(0, 4), settledCounts());
    }

    @Test
    void aTopicThatNobodyMaySeeIsAssignedOnceAnAclAllowsIt() {
        world.topics.put("pay", 4);
        world.denied.add("client of ann: pay");
        join("ann");
        assertEquals(List.of(0), settledCounts());
        world.failOver();
        world.denied.clear();
        assertEquals(List.of(4), settledCounts());
    }

    @Test
    void aNewCoordinatorRebalancesOnlyWhenAnAclHasChanged() {
        world.topics.putAll(Map.of("pay", 4, "secret", 4));
        world.denied.addAll(List.of("client of bob: pay", "client of ann: secret", "client of bob: secret"));
        join("ann");
        join("bob");
        assertEquals(List.of(4, 0), settledCounts());
        int epoch = world.describe().epoch();
        world.failOver();
        assertEquals(List.of(4, 0), settledCounts());
        assertEquals(epoch, world.describe().epoch());

        world.failOver();
        world.denied.remove("client of bob: pay");
        world.denied.add("client of ann: pay");
        assertEquals(List.of(0, 4), settledCounts());
    }

    /** A coordinator knows as little about a member whose join was still uncommitted when the members were last checked. */
    @Test
    void anAclThatChangesBeforeANewCoordinatorsFirstCheckRebalances() {
        world.topics.put("pay", 4);
        world.denied.add("client of bob: pay");
        join("ann");
        join("bob");
        assertEquals(List.of(4, 0), settledCounts());

        world.failOver();
        world.denied.clear();

        assertEquals(List.of(2, 2), settledCounts());
    }

    private void join(String member) {
        GroupHeartbeat.Extras pattern =
                new GroupHeartbeat.Extras(Optional.empty(), Optional.empty(), Optional.of(".*"), Optional.empty());
        follow(member, GroupWorld.result(world.send(member, GroupHeartbeat.JOIN, pattern)));
    }

    private void follow(String member, GroupHeartbeat.Result answer) {
        epochs.put(member, answer.memberEpoch());
        answer.assignment().ifPresent(partitions -> owned.put(member, partitions));
    }

    /** The members' numbers of partitions after ten seconds of heartbeats. */
    private List<Integer> settledCounts() {
        for (int second = 0; second < 10; second++) {
            world.pass(Duration.ofSeconds(1));
            new TreeMap<>(epochs)
                    .forEach((member, epoch) -> follow(
                            member,
                            world.stay(member, epoch, GroupWorld.array(owned.getOrDefault(member, List.of())))));
        }
        return owned.values().stream().map(List::size).toList();
    }
}
