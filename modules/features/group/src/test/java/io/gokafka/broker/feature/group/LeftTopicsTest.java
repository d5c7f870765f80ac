package io.gokafka.broker.feature.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.TopicPartition;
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

    private final GroupWorld world = new GroupWorld();

    @BeforeEach
    void offsetsOfBothTopics() {
        for (TopicPartition partition : List.of(LEFT, READ)) {
            world.topics.put(partition.topic(), 1);
            GroupWorld.result(world.commit(Optional.empty(), partition, 5));
        }
    }

    /** A new coordinator begins the members' sessions anew, and looks at the offsets at once. */
    private Set<TopicPartition> keptAfter(int days) {
        world.jump(Duration.ofDays(days));
        world.failOver();
        world.pass(GroupWorld.TICK);
        return world.offsets().keySet();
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
        assertEquals(Set.of(READ), keptAfter(1));
    }

    @Test
    void aClassicGroupKeepsAllOffsetsWhileMembersJoin() {
        world.jump(Duration.ofDays(8));
        var _ = new ClassicClient(world, Optional.empty(), "v2").join();
        world.pass(GroupWorld.TICK);

        assertEquals(Set.of(LEFT, READ), world.offsets().keySet());
    }
}
