package io.gokafka.broker.feature.group;

import static io.gokafka.broker.feature.group.GroupWorld.failure;
import static io.gokafka.broker.feature.group.GroupWorld.result;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.config.Settings;
import io.gokafka.api.record.TransactionMarker;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.DeleteGroup;
import io.gokafka.api.request.DeleteOffsets;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.JoinGroup;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.TransactionRef;
import io.gokafka.broker.fake.Logged;
import io.gokafka.broker.feature.group.config.GroupSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Offsets that take effect with transactions. */
final class TransactionalCommitsTest {
    private static final TopicPartition ZERO = new TopicPartition("t", 0);
    private static final TopicPartition ONE = new TopicPartition("t", 1);
    private static final Optional<CommitOffsets.Member> NOBODY = Optional.empty();
    private static final long A = 11;
    private static final long B = 12;

    private final GroupWorld world = new GroupWorld();

    /** Numbers that the coordinator gives, the first of them first; the last again and again. */
    private final List<Long> numbers = new ArrayList<>(List.of(1L));

    @BeforeEach
    void aTopicOfTwoPartitionsAndACoordinatorThatAgrees() {
        world.metadata.create("t", 2);
        world.check = (transaction, producer, partition) -> {
            assertEquals(new TransactionRef("copier", true), transaction);
            assertEquals(GroupWorld.OFFSETS, partition);
            return CompletableFuture.completedFuture(numbers.size() > 1 ? numbers.removeFirst() : numbers.getFirst());
        };
    }

    @Test
    void offsetsThatAreWrittenAgainForLagMonitorsLeaveAnOpenTransactionAlone() throws InterruptedException {
        result(world.commit(NOBODY, ZERO, 5));
        result(world.commit(NOBODY, ONE, 6));
        result(commit(A, ZERO, 7));
        int before = world.operations.logSize();

        assertTrue(RepeatedOffsets.writeAll(world.coordinator().writer()));

        assertEquals(before + 1, world.operations.logSize());
        end(A, 1, true);
        assertEquals(Map.of(ZERO, 7L, ONE, 6L), offsets());
    }

    @Test
    void offsetsAreReadOnceTheirTransactionIsCommitted() {
        result(world.commit(NOBODY, ZERO, 5));
        result(commit(A, ZERO, 7));
        assertEquals(Map.of(ZERO, 5L), offsets());
        end(A, 1, true);
        assertEquals(Map.of(ZERO, 7L), offsets());
        world.failOver();
        assertEquals(Map.of(ZERO, 7L), offsets());
    }

    @Test
    void offsetsOfAnAbortedTransactionAreDropped() {
        result(commit(A, ZERO, 7));
        end(A, 1, false);
        assertEquals(Map.of(), offsets());
        assertTrue(world.operations.replica().groups().isEmpty());
    }

    @Test
    void theLastOfSeveralCommitsOfATransactionCounts() {
        result(commit(A, ZERO, 7));
        result(commit(A, ONE, 1));
        result(commit(A, ZERO, 6));
        end(A, 1, true);
        assertEquals(Map.of(ZERO, 6L, ONE, 1L), offsets());
    }

    /** As in Apache Kafka, which compares where the offsets are in its log. */
    @Test
    void theOffsetThatWasWrittenLastCountsWhicheverTransactionEndsLast() {
        result(commit(A, ZERO, 7));
        result(commit(B, ZERO, 8));
        result(commit(A, ONE, 7));
        result(world.commit(NOBODY, ONE, 9));
        world.failOver();
        end(B, 1, true);
        end(A, 1, true);
        assertEquals(Map.of(ZERO, 8L, ONE, 9L), offsets());
    }

    @Test
    void anEarlierOffsetCountsWhenTheLaterOneIsAborted() {
        result(commit(A, ZERO, 7));
        result(commit(B, ZERO, 8));
        end(B, 1, false);
        assertEquals(Set.of(ZERO), unstable(ZERO, ONE));
        end(A, 1, true);
        assertEquals(Map.of(ZERO, 7L), offsets());
    }

    @Test
    void aTransactionEndsInAllGroups() {
        result(commit("one", A, ZERO, 7));
        result(commit("two", A, ONE, 8));
        result(commit("two", B, ZERO, 9));
        end(A, 1, true);
        assertEquals(Map.of(ZERO, 7L), offsets("one"));
        assertEquals(Map.of(ONE, 8L), offsets("two"));
        assertEquals(Set.of("two"), world.operations.state().groupsPending());
    }

    @Test
    void theEndOfAnEarlierTransactionThatComesAgainChangesNothing() {
        result(commit(A, ZERO, 7));
        end(A, 1, true);
        numbers.set(0, 2L);
        result(commit(A, ZERO, 8));
        end(A, 1, true);
        result(world.coordinator().endTransaction(new TransactionMarker(A, (short) 2, true, 1, 2)));
        assertEquals(Map.of(ZERO, 7L), offsets());
        end(A, 2, true);
        int written = world.operations.logSize();
        end(A, 2, false);
        assertEquals(Map.of(ZERO, 8L), offsets());
        assertEquals(written, world.operations.logSize());
    }

    /** An earlier version has acknowledged the abort of the first transaction without applying it. */
    @Test
    void aCommitMakesOnlyTheOffsetsOfItsOwnTransactionValid() {
        result(commit(A, ZERO, 1000));
        result(commit("other", A, ZERO, 1000));
        numbers.set(0, 2L);
        result(commit(A, ONE, 5));

        end(A, 2, true);
        world.failOver();

        assertEquals(Map.of(ONE, 5L), offsets());
        assertEquals(Map.of(), offsets("other"));
        assertEquals(Set.of(), world.operations.state().groupsPending());
    }

    @Test
    void anOperatorsEndOfWhateverIsOpenEndsIt() {
        result(commit(A, ZERO, 7));
        result(world.coordinator().endTransaction(new TransactionMarker(A, (short) 9, false, 0, 0)));
        assertEquals(Set.of(), unstable(ZERO));
    }

    @Test
    void stableOffsetsAreHeldBackUntilTheTransactionEnds() {
        result(world.commit(NOBODY, ZERO, 5));
        result(world.commit(NOBODY, ONE, 5));
        result(commit(A, ZERO, 7));
        FetchOffsets all = new FetchOffsets(GroupWorld.GROUP, Optional.empty(), Optional.empty(), true);
        FetchOffsets.Result held = result(world.fetch(all));
        assertEquals(Set.of(ZERO), held.unstable());
        assertEquals(Set.of(ONE), held.offsets().keySet());
        end(A, 1, false);
        assertEquals(Set.of(), unstable(ZERO, ONE));
    }

    @Test
    void aTransactionThatEndsWhileItsCoordinatorAnswersIsAskedAboutAgain() {
        CompletableFuture<Long> late = new CompletableFuture<>();
        List<CompletableFuture<Long>> answers = new ArrayList<>(
                List.of(late, CompletableFuture.failedFuture(refusal(ErrorCode.INVALID_TRANSACTION_STATE))));
        world.check = (transaction, producer, partition) -> answers.removeFirst();
        CompletableFuture<CommitOffsets.Result> commit = commit(A, ZERO, 7);
        end(A, 3, true);
        late.complete(3L);
        failure(ErrorCode.INVALID_TRANSACTION_STATE, commit);
        assertEquals(0, world.operations.logSize());
    }

    @Test
    void theLateEndOfTheTransactionBeforeVoidsNoPermission() {
        CompletableFuture<Long> late = new CompletableFuture<>();
        world.check = (transaction, producer, partition) -> late;
        CompletableFuture<CommitOffsets.Result> commit = commit(A, ZERO, 7);
        end(A, 3, true);
        late.complete(4L);
        result(commit);
        end(A, 4, true);
        assertEquals(Map.of(ZERO, 7L), offsets());
    }

    @Test
    void aPermissionIsVoidOnceAnotherReplicaMayHaveLed() {
        CompletableFuture<Long> late = new CompletableFuture<>();
        List<CompletableFuture<Long>> answers =
                new ArrayList<>(List.of(late, CompletableFuture.failedFuture(refusal(ErrorCode.PRODUCER_FENCED))));
        world.check = (transaction, producer, partition) -> answers.removeFirst();
        CompletableFuture<CommitOffsets.Result> commit = commit(A, ZERO, 7);
        world.coordinator().onLeadership(false);
        world.coordinator().onLeadership(true);
        late.complete(1L);
        failure(ErrorCode.PRODUCER_FENCED, commit);
    }

    @Test
    void transactionsThatKeepEndingMakeTheClientTryAgain() {
        world.check = (transaction, producer, partition) -> {
            end(A, 1, true);
            return CompletableFuture.completedFuture(1L);
        };
        failure(ErrorCode.CONCURRENT_TRANSACTIONS, commit(A, ZERO, 7));
    }

    /** Else the client would look for another coordinator of the group. */
    @Test
    void anotherCoordinatorOfTheTransactionIsNoneOfTheGroup() {
        world.check = (transaction, producer, partition) ->
                CompletableFuture.failedFuture(refusal(ErrorCode.NOT_COORDINATOR));
        failure(ErrorCode.UNAVAILABLE, commit(A, ZERO, 7));
    }

    @Test
    void aReplicaThatDoesNotLeadEndsNothing() {
        world.operations.become(InMemoryOperations.Mode.NOT_LEADER);
        failure(
                ErrorCode.NOT_LEADER,
                world.coordinator().endTransaction(new TransactionMarker(A, (short) 1, true, 1, 1)));
        failure(ErrorCode.NOT_COORDINATOR, commit(A, ZERO, 7));
    }

    @Test
    void whoSaysNothingOfItselfCommitsThoughTheGroupHasMembers() {
        int epoch = world.join("a", "t").memberEpoch();
        result(commit(A, ZERO, 7));
        result(commit(Optional.of(new CommitOffsets.Member("a", epoch)), A, ZERO, 8));
        failure(
                ErrorCode.STALE_MEMBER_EPOCH,
                commit(Optional.of(new CommitOffsets.Member("a", epoch + 1)), A, ZERO, 9));
        failure(ErrorCode.UNKNOWN_MEMBER, commit(Optional.of(new CommitOffsets.Member("b", epoch)), A, ZERO, 9));
        end(A, 1, true);
        assertEquals(Map.of(ZERO, 8L), offsets());
    }

    /** Unlike another commit, it does not have to wait for the member's assignment. */
    @Test
    void aMemberOfAClassicGroupCommitsWithItsGeneration() {
        ClassicClient classic = new ClassicClient(world, Optional.empty(), "t");
        CompletableFuture<JoinGroup.Result> joining = classic.join();
        world.pass(Duration.ofSeconds(5));
        classic.joined(joining);
        CommitOffsets.Member now = new CommitOffsets.Member(classic.id(), classic.generation());
        failure(ErrorCode.REBALANCE_IN_PROGRESS, world.commit(Optional.of(now), ZERO, 5));
        result(commit(Optional.of(now), A, ZERO, 6));
        result(commit(A, ONE, 7));
        CommitOffsets.Member before = new CommitOffsets.Member(classic.id(), classic.generation() - 1);
        failure(ErrorCode.ILLEGAL_GENERATION, commit(Optional.of(before), A, ZERO, 8));
        end(A, 1, true);
        assertEquals(Map.of(ZERO, 6L, ONE, 7L), offsets());
    }

    @Test
    void offsetsThatWaitTakeRoomAsOthersDo() {
        GroupWorld small = new GroupWorld(GroupSettings.from(new Settings(Map.of("group-max-offsets", "1"))));
        small.topics.put("t", 2);
        small.check = world.check;
        result(commit(small, GroupWorld.GROUP, NOBODY, A, ZERO, 7));
        result(commit(small, GroupWorld.GROUP, NOBODY, A, ZERO, 8));
        failure(ErrorCode.INVALID_REQUEST, commit(small, GroupWorld.GROUP, NOBODY, B, ZERO, 7));
        failure(ErrorCode.INVALID_REQUEST, small.commit(NOBODY, ONE, 7));
        result(small.commit(NOBODY, ZERO, 9));
        result(commit(small, GroupWorld.GROUP, NOBODY, B, ZERO, 10));
    }

    @Test
    void offsetsThatWaitAreRemovedOnRequest() {
        result(commit(A, ZERO, 7));
        result(commit(A, ONE, 7));
        result(world.coordinator().deleteOffsets(new DeleteOffsets(GroupWorld.GROUP, Set.of(ZERO))));
        assertEquals(Set.of(ONE), unstable(ZERO, ONE));
        result(world.coordinator().delete(new DeleteGroup(GroupWorld.GROUP)));
        end(A, 1, true);
        assertTrue(world.operations.replica().groups().isEmpty());
    }

    @Test
    void whatATransactionIsAboutToChangeIsNotForgotten() {
        result(world.commit(NOBODY, ZERO, 5));
        result(world.commit(NOBODY, ONE, 5));
        result(commit(A, ZERO, 7));
        world.jump(Duration.ofDays(8));
        world.pass(Duration.ofMinutes(2));
        assertEquals(Map.of(ZERO, 5L), offsets());
        end(A, 1, false);
        world.pass(Duration.ofMinutes(2));
        assertTrue(world.operations.replica().groups().isEmpty());
    }

    @Test
    void offsetsOfADeletedTopicTakeNoEffectOnTheNextOne() {
        result(commit(A, ZERO, 7));
        world.metadata.delete("t");
        world.metadata.create("t", 2);
        assertEquals(Set.of(), unstable(ZERO));
        result(commit(B, ZERO, 1));
        world.pass(Duration.ofMinutes(2));
        assertEquals(Set.of(ZERO), unstable(ZERO));
        end(A, 1, true);
        assertEquals(Map.of(), offsets());
        world.pass(Duration.ofMinutes(2));
        end(B, 1, true);
        assertEquals(Map.of(ZERO, 1L), offsets());
    }

    @Test
    void operatorsLearnWhyOffsetsWaitLong() {
        result(commit(A, ZERO, 7));
        try (Logged logged = Logged.of(LateTransactions.class)) {
            world.pass(LateTransactions.LATE.minusSeconds(1));
            assertEquals(0, logged.count("producer 11"));
            world.pass(Duration.ofMinutes(2));
            assertTrue(
                    logged.count("has been pending since 2025-01-01T00:00:00Z in a transaction from producer 11") > 0);
        }
    }

    private static RequestException refusal(ErrorCode code) {
        return new RequestException(code, "refused");
    }

    private CompletableFuture<CommitOffsets.Result> commit(long producer, TopicPartition partition, long offset) {
        return commit(GroupWorld.GROUP, producer, partition, offset);
    }

    private CompletableFuture<CommitOffsets.Result> commit(
            String group, long producer, TopicPartition partition, long offset) {
        return commit(world, group, NOBODY, producer, partition, offset);
    }

    private CompletableFuture<CommitOffsets.Result> commit(
            Optional<CommitOffsets.Member> member, long producer, TopicPartition partition, long offset) {
        return commit(world, GroupWorld.GROUP, member, producer, partition, offset);
    }

    private static CompletableFuture<CommitOffsets.Result> commit(
            GroupWorld at,
            String group,
            Optional<CommitOffsets.Member> member,
            long producer,
            TopicPartition partition,
            long offset) {
        return at.coordinator()
                .commit(new CommitOffsets(
                        group,
                        member,
                        Map.of(partition, CommittedOffset.of(offset)),
                        Optional.of(new CommitOffsets.InTransaction(
                                new TransactionRef("copier", true), new ProducerIdentity(producer, (short) 3)))));
    }

    private void end(long producer, long transaction, boolean commits) {
        CompletableFuture<Void> ended =
                world.coordinator().endTransaction(new TransactionMarker(producer, (short) 4, commits, 1, transaction));
        assertTrue(ended.isDone());
        assertFalse(ended.isCompletedExceptionally());
    }

    private Set<TopicPartition> unstable(TopicPartition... partitions) {
        FetchOffsets request =
                new FetchOffsets(GroupWorld.GROUP, Optional.of(List.of(partitions)), Optional.empty(), true);
        return result(world.fetch(request)).unstable();
    }

    private Map<TopicPartition, Long> offsets() {
        return offsets(GroupWorld.GROUP);
    }

    private Map<TopicPartition, Long> offsets(String group) {
        return result(world.fetch(new FetchOffsets(group, Optional.empty()))).offsets().entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, e -> e.getValue().offset()));
    }
}
