package io.gokafka.broker.feature.group;

import static io.gokafka.broker.feature.group.GroupWorld.GROUP;
import static io.gokafka.broker.feature.group.GroupWorld.result;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.GroupHeartbeat;
import io.gokafka.broker.feature.group.state.Group;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Groups whose targets are too large to be stored at once. */
@Tag("ci")
final class LargeGroupTest {
    private static final int MEMBERS = 60;
    private static final List<String> TOPICS =
            IntStream.range(0, 100).mapToObj(i -> i + "x".repeat(200)).toList();

    private final GroupWorld world = new GroupWorld();

    @Test
    void itGetsNewTopicsAndLosesSilentMembersBitByBit() {
        for (int i = 0; i < MEMBERS; i++) {
            world.join("m" + i, TOPICS.toArray(String[]::new));
        }
        TOPICS.forEach(topic -> world.metadata.create(topic, MEMBERS));
        world.pass(Duration.ofSeconds(5));
        assertAllIsAssignedTo(MEMBERS);
        for (int second = 0; second < 12; second++) {
            IntStream.range(1, MEMBERS).forEach(i -> isHeard("m" + i));
            world.pass(Duration.ofSeconds(1));
        }
        assertAllIsAssignedTo(MEMBERS - 1);
    }

    /** Refused, for nobody has this epoch; but the member is alive. */
    private void isHeard(String member) {
        var _ = world.send(new GroupHeartbeat(
                GROUP, member, 1_000_000, GroupWorld.REBALANCE_TIMEOUT, Optional.empty(), Optional.empty()));
    }

    private void assertAllIsAssignedTo(int members) {
        Group group = world.operations.replica().group(GROUP);
        Set<TopicPartition> assigned = new HashSet<>();
        group.targets().values().forEach(target -> {
            assertTrue(target.size() >= TOPICS.size(), () -> "only " + target.size());
            target.forEach(partition -> assertTrue(assigned.add(partition), () -> partition + " is assigned twice"));
        });
        assertEquals(members, group.members().size());
        assertEquals(members, group.targets().size());
        assertEquals(TOPICS.size() * MEMBERS, assigned.size());
        assertFalse(group.header().isUnfinished());
    }

    @Test
    void oneThatCannotBeLookedAfterHoldsUpNoOther() {
        world.metadata.create("t", 1);
        Map<TopicPartition, CommittedOffset> offset = Map.of(new TopicPartition("t", 0), CommittedOffset.of(1));
        result(world.coordinator().commit(new CommitOffsets("others", Optional.empty(), offset)));
        GroupHeartbeat.Extras all =
                new GroupHeartbeat.Extras(Optional.empty(), Optional.empty(), Optional.of("y.*"), Optional.empty());
        result(world.send("a", GroupHeartbeat.JOIN, all));
        IntStream.range(0, 4_200).forEach(i -> world.metadata.create("y".repeat(240) + i, 1));
        world.metadata.delete("t");
        world.pass(Duration.ofSeconds(6));
        assertEquals(Set.of(), world.operations.state().group(GROUP).target("a"));
        assertTrue(world.operations.state().group("others").isAbsent());
    }
}
