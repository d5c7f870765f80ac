package io.gokafka.broker.feature.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.DeleteGroup;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.coordinator.StateBudget;
import io.gokafka.broker.fake.TwoTeams;
import io.gokafka.broker.feature.group.state.GroupsState;
import io.gokafka.broker.limit.FairShare;
import io.gokafka.broker.limit.StateLimit;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Groups in a budget of 20,000 bytes. */
final class GroupMemoryTest {
    private static final TopicPartition FIRST = new TopicPartition("t", 0);

    private final GroupWorld world = new GroupWorld();
    private final StateBudget budget =
            new StateBudget(new StateLimit.Kind("groups", "groups", "Use fewer."), 20_000, () -> 1, FairShare.NONE);

    GroupMemoryTest() {
        world.topics.put("t", 8);
    }

    private CompletableFuture<CommitOffsets.Result> commit(String group, int partition, String note) {
        return world.coordinator()
                .commit(new CommitOffsets(
                        group,
                        Optional.empty(),
                        Map.of(new TopicPartition("t", partition), new CommittedOffset(1, note, 0))));
    }

    /** As data that an earlier version or a larger heap has written. */
    private void openFarAboveTheLimit() {
        for (int i = 0; i < 200; i++) {
            GroupWorld.result(commit("old-" + i, 0, ""));
        }
        world.operations.failOver(budget);
        assertTrue(budget.usedRatio() > 5);
    }

    @Test
    void aKnownGroupJoinsAndCommitsFarAboveTheLimit() {
        GroupWorld.result(world.commit(Optional.empty(), FIRST, 1));
        openFarAboveTheLimit();
        int epoch = world.join("a", "t").memberEpoch();
        GroupWorld.result(
                world.commit(Optional.of(new CommitOffsets.Member("a", epoch)), new TopicPartition("t", 5), 9));
        assertEquals(2, world.offsets().size());
    }

    @Test
    void aNewGroupIsRefusedUntilOthersAreDeleted() {
        openFarAboveTheLimit();
        GroupWorld.failure(ErrorCode.STATE_LIMIT_REACHED, commit("new", 0, ""));
        assertEquals(
                ErrorCode.STATE_LIMIT_REACHED,
                assertThrows(RequestException.class, () -> world.join("a", "t")).code());
        for (int i = 0; i < 200; i++) {
            GroupWorld.result(world.coordinator().delete(new DeleteGroup("old-" + i)));
        }
        assertEquals(0, budget.usedRatio());
        GroupWorld.result(commit("new", 0, ""));
    }

    @Test
    void longNotesUseUpTheReserveAndCommitsThatAddNothingGoOn() {
        openFarAboveTheLimit();
        GroupWorld.result(commit("old-0", 0, "x".repeat(4_000)));
        GroupWorld.result(commit("old-1", 0, "x".repeat(4_000)));
        GroupWorld.failure(ErrorCode.OVERLOADED, commit("old-2", 0, "x"));
        GroupWorld.result(commit("old-2", 0, ""));
    }

    @Test
    void aSnapshotTakesTheMemoryOfItsLog() {
        world.join("a", "t");
        world.join("b", "t");
        world.leave("a");
        GroupWorld.result(commit("simple", 3, "note"));
        GroupsState state = world.operations.state();
        long replayed = state.memory().bytes();
        state.restore(state.image());
        assertTrue(replayed > 0);
        assertEquals(replayed, state.memory().bytes());
    }

    @Test
    void aNewLeaderRefusesOnlyTheTeamThatHasFilledTheBudget() {
        for (int i = 0; i < 200; i++) {
            GroupWorld.result(commit("shop." + i, 0, ""));
        }
        world.operations.failOver(
                new StateBudget(new StateLimit.Kind("groups", "groups", ""), 20_000, () -> 1, TwoTeams.share()));
        GroupWorld.failure(ErrorCode.STATE_LIMIT_REACHED, commit("shop.new", 0, ""));
        GroupWorld.result(commit("bank.ledger", 0, ""));
    }
}
