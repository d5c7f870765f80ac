package io.gokafka.broker.feature.group;

import static io.gokafka.broker.feature.group.GroupWorld.result;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.GroupHeartbeat;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.group.state.RestoreMark;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A restore replaces a topic while a member of a consumer group has a position in that topic. */
@NullMarked
final class RestoredTopicsTest {
    private static final TopicPartition ZERO = new TopicPartition("t", 0);
    private static final FetchOffsets BY_NAME = new FetchOffsets(GroupWorld.GROUP, Optional.of(List.of(ZERO)));
    private static final long RESTORED = 3;
    private static final long OLD_POSITION = 13;

    private final GroupWorld world = new GroupWorld();
    private int epoch;

    @BeforeEach
    void replaceTheTopic() {
        world.metadata.create("t", 1);
        epoch = world.join("a", "t").memberEpoch();
        commit(OLD_POSITION);
        world.metadata.delete("t");
        world.metadata.create("t", 1);
        world.metadata.copies.add("t");
        world.metadata.restoring.add("t");
        OffsetImport offsets = new OffsetImport(Map.of(ZERO, CommittedOffset.of(RESTORED)), Set.of());
        result(world.coordinator()
                .importOffsets(GroupWorld.GROUP, offsets, OffsetImport.Source.RESTORE_OVER_CLIENTS, () -> {}));
        world.pass(GroupWorld.TICK);
    }

    @Test
    void aSlowMemberKeepsTheRestoredOffsetAfterTheRestoreAndAFailOver() {
        endRestore();
        world.failOver();
        for (int second = 0; second < 50; second++) {
            world.pass(Duration.ofSeconds(1));
            assertEquals(List.of(), heartbeat(ZERO));
        }
        commit(OLD_POSITION);
        assertEquals(RESTORED, committed());

        var _ = heartbeat();
        world.pass(GroupWorld.TICK);
        assertEquals(List.of(ZERO), heartbeat());
        assertEquals(RESTORED, committed());
        commit(RESTORED + 1);
        assertEquals(RESTORED + 1, committed());
    }

    @Test
    void theTopicIsAssignedOnlyAfterTheRestore() {
        assertEquals(List.of(), heartbeat(ZERO));
        var _ = heartbeat();
        world.pass(GroupWorld.TICK);
        assertEquals(List.of(), heartbeat());
        commit(OLD_POSITION);
        assertEquals(RESTORED, committed());

        endRestore();
        assertEquals(List.of(ZERO), heartbeat());
        commit(RESTORED + 1);
        assertEquals(RESTORED + 1, committed());
    }

    @Test
    void aMemberThatHasLeftCannotOverwriteTheRestoredOffset() {
        endRestore();
        var _ = world.stay("a", GroupHeartbeat.LEAVE);
        Optional<CommitOffsets.Member> former = Optional.of(new CommitOffsets.Member("a", -1));

        Throwable refusal = Await.failure(world.commit(former, ZERO, OLD_POSITION));

        assertEquals(ErrorCode.UNKNOWN_MEMBER, ((RequestException) refusal).code());
        assertEquals(RESTORED, committed());
        result(world.commit(Optional.empty(), ZERO, 0)); // an operator's reset
        assertEquals(0, committed());
    }

    @Test
    void aConsumerWithoutAGroupHasToStartAtTheRestoredOffset() {
        leaveAfterTheRestore();
        for (int attempt = 0; attempt < 3; attempt++) {
            assertRejected(commitAs("billing", Optional.empty()));
            assertEquals(RESTORED, committed());
            world.failOver();
        }

        startReading("billing");
        world.failOver();
        result(commitAs("billing", Optional.empty()));
        assertEquals(OLD_POSITION, committed());
    }

    @Test
    void fetchingTheOffsetAdmitsNobody() {
        leaveAfterTheRestore();
        assertEquals(1, fetchByName("billing").size());

        assertRejected(commitAs("billing", Optional.empty()));
        assertEquals(RESTORED, committed());
    }

    @Test
    void theOffsetIsReturnedOnlyOnceItIsWatched() {
        leaveAfterTheRestore();
        CompletableFuture<Void> watching = new CompletableFuture<>();
        CompletableFuture<FetchOffsets.Result> fetch =
                world.coordinator().fetch(BY_NAME, client("billing"), _ -> watching);
        assertEquals(RESTORED, committed()); // a later read has finished

        assertFalse(fetch.isDone());
        watching.complete(null);
        assertEquals(Set.of(ZERO), result(fetch).offsets().keySet());
    }

    @Test
    void aKnownReaderIsNotWatchedAgain() {
        leaveAfterTheRestore();
        startReading("billing");

        assertEquals(List.of(), fetchByName("billing"));
    }

    @Test
    void repeatingTheRestoredOffsetIsAcknowledgedAndKeepsTheMark() {
        leaveAfterTheRestore();
        result(commitAs("billing", Optional.empty(), ZERO, CommittedOffset.of(RESTORED)));

        assertRejected(commitAs("billing", Optional.empty()));
        assertRejected(commitAs("billing", Optional.empty(), ZERO, new CommittedOffset(RESTORED, "new metadata", 0)));
    }

    @Test
    void aToolMayMoveTheOffsetBackButAnOldPositionMayNot() {
        leaveAfterTheRestore();
        assertRejected(commitAs("billing", Optional.empty(), ZERO, new CommittedOffset(1, "", 0, 7)));
        assertRejected(
                commitAs("billing", Optional.of(new CommitOffsets.Member("a", -1)), ZERO, CommittedOffset.of(1)));

        result(commitAs("streams-reset", Optional.empty(), ZERO, CommittedOffset.of(1)));

        assertEquals(1, committed());
        assertRejected(commitAs("streams-reset", Optional.empty()));
        startReading("billing");
        result(commitAs("billing", Optional.empty()));
    }

    @Test
    void aConsumerThatStartsDuringARestoreWaitsForItsOffset() {
        FetchOffsets starting = new FetchOffsets("other", Optional.of(List.of(ZERO)), Optional.empty(), true);
        assertEquals(Set.of(ZERO), result(world.fetch(starting)).unstable());

        endRestore();

        assertEquals(Set.of(), result(world.fetch(starting)).unstable());
    }

    @Test
    void aLateReportDoesNotCountForTheNextRestore() {
        leaveAfterTheRestore();
        List<RestoredPositions> earlier = fetchByName("billing");
        world.metadata.delete("t");
        importInto("t", OffsetImport.Source.RESTORE);

        earlier.forEach(read -> result(world.coordinator().addReader(read)));

        assertRejected(commitAs("billing", Optional.empty()));
    }

    @Test
    void aReaderOfManyPartitionsMayCommitThemAll() {
        leaveAfterTheRestore();
        int count = 2 * OffsetUpkeep.NOTED_AT_ONCE + 1;
        world.metadata.create("wide", count);
        List<TopicPartition> all = IntStream.range(0, count)
                .mapToObj(number -> new TopicPartition("wide", number))
                .toList();
        OffsetImport offsets = new OffsetImport(
                all.stream().collect(Collectors.toMap(each -> each, _ -> CommittedOffset.of(RESTORED))), Set.of());
        result(world.coordinator().importOffsets(GroupWorld.GROUP, offsets, OffsetImport.Source.RESTORE, () -> {}));
        assertRejected(commitTo(all.getLast()));

        fetchByName("billing", new FetchOffsets(GroupWorld.GROUP, Optional.of(all)))
                .forEach(read -> result(world.coordinator().addReader(read)));

        all.forEach(partition -> result(commitTo(partition)));
    }

    @Test
    void manyReadersNeitherAdmitAStaleConsumerNorLockOutANewOne() {
        leaveAfterTheRestore();
        for (int reader = 0; reader < 2 * RestoreMark.MAX_READERS; reader++) {
            startReading("tool-" + reader);
        }
        assertRejected(commitAs("billing", Optional.empty()));

        startReading("billing");
        result(commitAs("billing", Optional.empty()));
    }

    @Test
    void aMemberThatHasLeftIsRejectedUntilAnotherClientCommits() {
        leaveAfterTheRestore();
        Optional<CommitOffsets.Member> former = Optional.of(new CommitOffsets.Member("a", -1));
        startReading("billing-1");
        assertRejected(commitAs("billing-1", former));

        startReading("billing-2");
        result(commitAs("billing-2", Optional.empty()));
        result(commitAs("billing-1", former));
    }

    @Test
    void belowItsFeatureLevelTheMarkIsNotWritten() {
        leaveAfterTheRestore();
        world.level = FeatureLevel.JGROUPS_RAFT;
        importInto("restored", OffsetImport.Source.RESTORE);
        result(commitTo(new TopicPartition("restored", 0)));
    }

    @Test
    void aRestoreWithoutReplaceMarksItsOffsetsAndALinkDoesNot() {
        leaveAfterTheRestore();
        importInto("restored", OffsetImport.Source.RESTORE);
        assertRejected(commitTo(new TopicPartition("restored", 0)));
        importInto("mirrored", OffsetImport.Source.LINK);
        result(commitTo(new TopicPartition("mirrored", 0)));
    }

    private void importInto(String topic, OffsetImport.Source source) {
        world.metadata.create(topic, 1);
        world.metadata.copies.add(topic);
        OffsetImport offsets =
                new OffsetImport(Map.of(new TopicPartition(topic, 0), CommittedOffset.of(RESTORED)), Set.of());
        result(world.coordinator().importOffsets(GroupWorld.GROUP, offsets, source, () -> {}));
        endRestore();
    }

    private CompletableFuture<CommitOffsets.Result> commitTo(TopicPartition partition) {
        return commitAs("billing", Optional.empty(), partition, CommittedOffset.of(OLD_POSITION));
    }

    private void leaveAfterTheRestore() {
        endRestore();
        var _ = world.stay("a", GroupHeartbeat.LEAVE);
    }

    private void startReading(String clientId) {
        fetchByName(clientId).forEach(read -> result(world.coordinator().addReader(read)));
    }

    private List<RestoredPositions> fetchByName(String clientId) {
        return fetchByName(clientId, BY_NAME);
    }

    /** Returns what the replicas were asked to watch. */
    private List<RestoredPositions> fetchByName(String clientId, FetchOffsets request) {
        List<RestoredPositions> watched = new ArrayList<>();
        result(world.coordinator().fetch(request, client(clientId), positions -> {
            watched.add(positions);
            return CompletableFuture.completedFuture(null);
        }));
        return watched;
    }

    private CompletableFuture<CommitOffsets.Result> commitAs(String clientId, Optional<CommitOffsets.Member> member) {
        return commitAs(clientId, member, ZERO, CommittedOffset.of(OLD_POSITION));
    }

    private CompletableFuture<CommitOffsets.Result> commitAs(
            String clientId, Optional<CommitOffsets.Member> member, TopicPartition partition, CommittedOffset offset) {
        return world.coordinator()
                .commit(
                        new CommitOffsets(GroupWorld.GROUP, member, Map.of(partition, offset), Optional.empty(), true),
                        client(clientId));
    }

    private static RequestContext client(String clientId) {
        return new RequestContext(clientId, "127.0.0.1:50000");
    }

    private static void assertRejected(CompletableFuture<CommitOffsets.Result> commit) {
        assertEquals(ErrorCode.UNKNOWN_MEMBER, ((RequestException) Await.failure(commit)).code());
    }

    private void endRestore() {
        world.metadata.restoring.clear();
        world.metadata.copies.clear();
        world.pass(GroupWorld.TICK);
    }

    /** Returns the partitions that the member shall have. */
    private List<TopicPartition> heartbeat(TopicPartition... owned) {
        GroupHeartbeat.Result told = world.stay("a", epoch, owned);
        epoch = told.memberEpoch();
        return told.assignment().orElse(List.of(owned));
    }

    private void commit(long offset) {
        result(world.commit(Optional.of(new CommitOffsets.Member("a", epoch)), ZERO, offset));
    }

    private long committed() {
        return Objects.requireNonNull(world.offsets().get(ZERO)).offset();
    }
}
