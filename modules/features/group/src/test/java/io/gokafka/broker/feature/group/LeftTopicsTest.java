package io.gokafka.broker.feature.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.TopicPartition;
import io.gokafka.broker.feature.group.config.GroupSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A group with members loses the offsets of a topic that no member subscribes to (KIP-496). */
final class LeftTopicsTest {
    private static final TopicPartition LEFT = new TopicPartition("v1", 0);
    private static final TopicPartition READ = new TopicPartition("v2", 0);

    private final GroupWorld world = new GroupWorld(GroupSettings.defaults());

    @BeforeEach
    void offsetsOfBothTopics() {
        for (TopicPartition partition : List.of(LEFT, READ)) {
            world.topics.put(partition.topic(), 1);
            GroupWorld.result(world.commit(Optional.empty(), partition, 5));
        }
    }

    /** Only the time of day jumps, so the members' sessions go on. A new topic makes the coordinator look at the offsets. */
    private Set<TopicPartition> keptAfter(int days) {
        world.pass(GroupWorld.TICK);
        world.moveTimeOfDay(Duration.ofDays(days));
        world.topics.put("topic-" + world.topics.size(), 1);
        world.pass(Duration.ofSeconds(6));
        return world.offsets().keySet();
    }

    @Test
    void aQuietTopicKeepsItsOffsetWhileItsOnlySubscriberIsAway() {
        world.join("a", "v2");
        world.join("b", "v1");
        assertEquals(Set.of(LEFT, READ), keptAfter(30));
        world.leave("b");
        assertEquals(Set.of(LEFT, READ), keptAfter(1));
        world.failOver();
        assertEquals(Set.of(LEFT, READ), keptAfter(0));
        assertEquals(Set.of(READ), keptAfter(7));
    }

    @Test
    void withTheConsumerProtocol() {
        world.join("a", "v2");

        assertEquals(Set.of(LEFT, READ), keptAfter(6));
        assertEquals(Set.of(READ), keptAfter(1));
    }

    @Test
    void withTheClassicProtocol() {
        ClassicClient client = new ClassicClient(world, Optional.empty(), "v2");
        var joining = client.join();
        world.pass(Duration.ofSeconds(4));
        client.joined(joining);
        GroupWorld.result(client.sync(ClassicClient.assignments(Map.of(client.id(), List.of(READ)))));

        assertEquals(Set.of(LEFT, READ), keptAfter(6));
        GroupWorld.result(client.heartbeat());
        assertEquals(Set.of(READ), keptAfter(1));
    }

    @Test
    void aClassicGroupKeepsAllOffsetsWhileMembersJoin() {
        world.pass(GroupWorld.TICK);
        world.jump(Duration.ofDays(8));
        var _ = new ClassicClient(world, Optional.empty(), "v2").join();
        world.pass(GroupWorld.TICK);

        assertEquals(Set.of(LEFT, READ), world.offsets().keySet());
    }
}
