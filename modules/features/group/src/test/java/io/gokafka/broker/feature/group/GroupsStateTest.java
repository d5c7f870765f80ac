package io.gokafka.broker.feature.group;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.Record;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.DeleteGroup;
import io.gokafka.broker.feature.group.state.GroupRecord;
import io.gokafka.broker.feature.group.state.GroupRecordCodec;
import io.gokafka.broker.feature.group.state.GroupsState;
import io.gokafka.broker.feature.group.state.PendingOffset;
import io.gokafka.broker.feature.group.state.StoredOffset;
import io.gokafka.broker.state.StateRecord;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The replicated state: a function of its records, and the same through an image. */
final class GroupsStateTest {
    @Test
    void anImageHoldsWhatTheRecordsMade() {
        GroupsState replayed = busyWorld().operations.replica();
        GroupsState restored = new GroupsState();
        restored.restore(replayed.image());
        assertEquals(records(replayed), records(restored));
        assertArrayEquals(replayed.image(), restored.image());
    }

    /** Of several offsets for one partition the last one counts: an image has to keep their order. */
    @Test
    void anImageHoldsWhatWaitsForTransactions() {
        TopicPartition partition = GroupWorld.partitions("t", 1)[0];
        GroupsState replayed = busyWorld().operations.replica();
        for (long producer : List.of(9L, 3L, 5L)) {
            replay(replayed, pending(partition, producer));
        }
        replay(replayed, pending(partition, 9));
        replay(replayed, new GroupRecord.End(GroupWorld.GROUP, 5, (short) 0, 1, false));
        GroupsState restored = new GroupsState();
        restored.restore(replayed.image());
        assertArrayEquals(replayed.image(), restored.image());
        assertEquals(Set.of(GroupWorld.GROUP), restored.groupsPendingFor(9));
        assertEquals(Set.of(), restored.groupsPendingFor(5));
        for (GroupsState state : List.of(replayed, restored)) {
            replay(state, new GroupRecord.End(GroupWorld.GROUP, 9, (short) 0, 1, true));
            assertEquals(
                    Optional.of(9L),
                    Optional.ofNullable(state.group(GroupWorld.GROUP).offsets().get(partition))
                            .map(stored -> stored.offset().offset()));
            assertEquals(Set.of(), state.groupsPending());
        }
    }

    /** Its bytes are those of a version that knew no transactions. */
    @Test
    void theImageOfGroupsWithoutTransactionsIsFixed() {
        byte[] image = HexFormat.of().parseHex("02020c0202670274020c028001026e06");
        GroupsState state = new GroupsState();
        state.restore(image);
        CommittedOffset offset = new CommittedOffset(64, "n", 3);
        assertEquals(
                List.of(new GroupRecord.Offset(
                        "g", new TopicPartition("t", 1), Optional.of(new StoredOffset(offset, Optional.empty())))),
                records(state));
        assertArrayEquals(image, state.image());
    }

    private static GroupRecord pending(TopicPartition partition, long producer) {
        StoredOffset offset = new StoredOffset(CommittedOffset.of(producer), Optional.empty());
        return new GroupRecord.Pending(GroupWorld.GROUP, partition, new PendingOffset(producer, (short) 0, 1, offset));
    }

    private static void replay(GroupsState state, GroupRecord change) {
        StateRecord bytes = GroupRecordCodec.encode(change);
        state.replay(new Record(0, 0, bytes.key(), GroupWorld.valueOf(bytes), List.of()));
    }

    @Test
    void aRestoredStateKnowsWhoHoldsWhat() {
        GroupsState restored = new GroupsState();
        restored.restore(busyWorld().operations.state().image());
        assertTrue(restored.group(GroupWorld.GROUP)
                .holderOf(GroupWorld.partitions("t", 0)[0])
                .isPresent());
    }

    @Test
    void anEmptyImageIsTheInitialState() {
        GroupsState state = busyWorld().operations.state();
        state.restore(new byte[0]);
        assertTrue(state.groups().isEmpty());
        assertArrayEquals(new GroupsState().image(), state.image());
    }

    @Test
    void aDamagedImageIsRefusedAndChangesNothing() {
        GroupsState state = busyWorld().operations.state();
        byte[] image = state.image();
        for (int length = 1; length < image.length; length++) {
            byte[] cut = Arrays.copyOf(image, length);
            assertThrows(IllegalStateException.class, () -> state.restore(cut));
        }
        assertArrayEquals(image, state.image());
    }

    @Test
    void aRecordThatIsNotUnderstoodStopsTheReplica() {
        byte[] strange = "strange".getBytes(StandardCharsets.UTF_8);
        Record record = new Record(7, 0, strange, strange, List.of());
        assertThrows(IllegalStateException.class, () -> new GroupsState().replay(record));
    }

    @Test
    void aGroupThatIsDeletedLeavesNothingBehind() {
        GroupWorld world = new GroupWorld();
        world.topics.put("t", 3);
        world.join("a", "t");
        world.leave("a");
        GroupWorld.result(world.coordinator().delete(new DeleteGroup(GroupWorld.GROUP)));
        assertTrue(world.operations.state().groups().isEmpty());
    }

    private static GroupWorld busyWorld() {
        GroupWorld world = new GroupWorld();
        world.topics.put("t", 3);
        int epoch = world.join("a", "t").memberEpoch();
        GroupWorld.result(
                world.commit(Optional.of(new CommitOffsets.Member("a", epoch)), GroupWorld.partitions("t", 1)[0], 42));
        world.join("b", "t", "missing");
        world.stay("a", epoch, GroupWorld.partitionsUpTo("t", 3));
        return world;
    }

    private static List<GroupRecord> records(GroupsState state) {
        return state.groups().stream().flatMap(g -> g.records().stream()).toList();
    }
}
