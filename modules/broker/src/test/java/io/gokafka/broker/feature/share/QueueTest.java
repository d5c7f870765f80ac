package io.gokafka.broker.feature.share;

import static io.gokafka.api.request.AcknowledgeType.ACCEPT;
import static io.gokafka.api.request.AcknowledgeType.REJECT;
import static io.gokafka.api.request.AcknowledgeType.RELEASE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.Hole;
import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.request.AcknowledgeType;
import io.gokafka.api.request.Acknowledgement;
import io.gokafka.api.request.AlterGroupConfig;
import io.gokafka.api.request.AlterShareOffsets;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.CloseShareSession;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DeleteGroup;
import io.gokafka.api.request.DeleteRecords;
import io.gokafka.api.request.DeleteShareOffsets;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.DescribeQueues;
import io.gokafka.api.request.DescribeShareOffsets;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.ListShareStates;
import io.gokafka.api.request.OpenShareState;
import io.gokafka.api.request.PartitionAcknowledgements;
import io.gokafka.api.request.QueueFigures;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.ShareAcknowledge;
import io.gokafka.api.request.ShareFetch;
import io.gokafka.api.request.ShareFetch.Acquired;
import io.gokafka.api.request.ShareGroupHeartbeat;
import io.gokafka.api.request.ShareState;
import io.gokafka.api.request.ShareState.Range;
import io.gokafka.api.request.ShareState.Stage;
import io.gokafka.api.request.SharedPartition;
import io.gokafka.api.request.WriteShareStates;
import io.gokafka.api.request.WriteShareStates.Write;
import io.gokafka.broker.fake.BrokerWorld;
import io.gokafka.broker.fake.FakeGroup;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.broker.fake.TransactionBatches;
import io.gokafka.broker.feature.contract.ShareSettings;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.thread.Worker;
import io.gokafka.tck.consensus.Await;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A broker's queues from their requests to their logs. The tests decide when consensus commits, and who leads. */
final class QueueTest {
    private static final String GROUP = "workers";
    private static final String TOPIC = "jobs";
    private static final String DEAD = "dlq.jobs";
    private static final SharedPartition PARTITION = new SharedPartition(TOPIC, 0);
    private static final Duration LONG = Duration.ofSeconds(50);

    private final BrokerWorld world = new BrokerWorld();
    private final List<Worker> jobs =
            world.jobs.stream().filter(job -> job.name().startsWith("share-")).toList();
    private final Member ann = new Member("ann");
    private final Member bob = new Member("bob");

    @BeforeEach
    void start() {
        jobs.forEach(Worker::begin);
        Await.result(world.metadata.raiseLevel(
                FeatureLevel.NEWEST, world.metadata.image().brokers()));
        world.createTopic(TOPIC, 1);
        retry(new FindCoordinator(GROUP));
        retry(new AlterShareOffsets(GROUP, Map.of()));
        configure("share.auto.offset.reset", "earliest");
    }

    @AfterEach
    void close() {
        jobs.forEach(Worker::close);
        world.close();
    }

    @Test
    void membersShareAPartitionAndTheFiguresFollow() {
        world.produce(TOPIC, 0, TestBatches.at(1000, "a", "b"));
        world.produce(TOPIC, 0, TestBatches.at(2000, "c", "d", "e"));
        assertEquals(List.of("a#1", "b#1", "c#1"), ann.receive(3));
        assertEquals(List.of("d#1"), bob.receive(1));
        assertEquals(Optional.empty(), ann.acknowledge(0, ACCEPT, REJECT, RELEASE));
        assertEquals(Optional.of(ErrorCode.INVALID_RECORD_STATE), ann.acknowledge(3, ACCEPT));

        QueueFigures figures = figures();
        assertEquals(new QueueFigures(GROUP, TOPIC, 0, 2, figures.term(), 3, 1, 1, 1, 0, 2000), figures);
        assertEquals(List.of(figures), ask(new DescribeQueues()).partitions());
        assertEquals(List.of("c#2", "e#1"), bob.receive(9));
    }

    @Test
    void aGroupStartsAtTheEndAndReadsAnAddedPartitionFromItsStart() {
        configure("share.auto.offset.reset", "latest");
        produce("old");
        assertEquals(List.of(), ann.receive(9));
        produce("new");
        assertEquals(List.of("new#1"), ann.receive(9));

        ask(new CreatePartitions(TOPIC, 2, List.of(), false));
        world.produce(TOPIC, 1, TestBatches.plain("added"));
        assertEquals(List.of("added#1"), new Member("cy", new SharedPartition(TOPIC, 1)).receive(9));
    }

    @Test
    void oneCommitWakesAsManyWaitingFetchesAsItHasRecords() {
        ann.receive(1);
        bob.receive(1);
        CompletableFuture<ShareFetch.Result> first = ann.fetch(1, LONG);
        CompletableFuture<ShareFetch.Result> second = bob.fetch(1, LONG);
        produce("a", "b");
        assertEquals(
                Set.of(List.of("a#1"), List.of("b#1")),
                Set.of(texts(Await.result(first)), texts(Await.result(second))));
    }

    @Test
    void aReleasedRecordWakesAWaitingFetchAfterItsPause() {
        configure("share.retry.backoff.ms", "50");
        produce("a");
        ann.receive(1);
        CompletableFuture<ShareFetch.Result> waiting = bob.fetch(1, LONG);
        long before = System.currentTimeMillis();
        ann.acknowledge(0, RELEASE);
        assertEquals(List.of("a#2"), texts(Await.result(waiting)));
        assertTrue(System.currentTimeMillis() - before >= 50);
    }

    @Test
    void anAcknowledgementEndsTheWaitOfItsSessionsFetch() {
        produce("a");
        ann.receive(1);
        CompletableFuture<ShareFetch.Result> waiting = ann.fetch(1, LONG);
        assertEquals(Optional.empty(), ann.acknowledge(0, ACCEPT));
        assertEquals(List.of(), texts(Await.result(waiting)));
    }

    @Test
    void expiredLocksAndClosedConnectionsCountAsDeliveries() {
        produce("a");
        ann.receive(1);
        world.passForGroups(Duration.ofSeconds(30));
        assertEquals(List.of("a#2"), texts(Await.result(bob.fetch(1, LONG))));
        assertEquals(Optional.of(ErrorCode.INVALID_RECORD_STATE), ann.acknowledge(0, ACCEPT));
        ask(new CloseShareSession(GROUP, "bob"));
        assertEquals(List.of("a#3"), ann.receive(1));
    }

    @Test
    void anotherMemberHasThePartitionOfAStalledMemberBeforeTheLockEnds() {
        ask(new CreatePartitions(TOPIC, 2, List.of(), false));
        assignment("ann");
        Member other = new Member("bob", new SharedPartition(TOPIC, 1));
        assertEquals(List.of(1), assignment("bob"));
        assertEquals(List.of(0), assignment("ann"));
        produce("a");
        assertEquals(List.of("a#1"), ann.receive(1));
        assertEquals(List.of(), other.receive(1));

        world.passForGroups(Duration.ofSeconds(23));
        Await.until("bob has both partitions", () -> assignment("bob").equals(List.of(0, 1)));
        assertEquals(List.of(0), assignment("ann"), "a partition without records has not stalled");
        world.passForGroups(Duration.ofSeconds(7));
        assertEquals(List.of("a#2"), texts(Await.result(bob.fetch(1, LONG))));
    }

    @Test
    void recordsThatNobodyFetchesGetAnotherMember() {
        ask(new CreatePartitions(TOPIC, 2, List.of(), false));
        assignment("ann");
        assertEquals(List.of(1), assignment("bob"));
        assertEquals(List.of(), ann.receive(1));
        produce("a");
        world.passForGroups(Duration.ofSeconds(23));
        Await.until("bob has both partitions", () -> assignment("bob").equals(List.of(0, 1)));
    }

    @Test
    void anAcknowledgementIsAnsweredOnlyOnceItIsCommitted() {
        produce("a");
        ann.receive(1);
        FakeGroup state = world.group(ShareCoordinator.TOPIC, 0);
        long entries = stateEnd();
        state.holdCommits();
        CompletableFuture<ShareAcknowledge.Result> answer = ann.send(0, RELEASE);
        Await.until("the write is appended", () -> stateEnd() > entries);
        assertFalse(answer.isDone());
        state.commitsAtOnce();
        state.commit();
        assertEquals(
                Optional.empty(), Await.result(answer).partitions().getFirst().failure());
    }

    @Test
    void locksOutliveAChangeOfTheStatesLeader() {
        produce("a", "b");
        ann.receive(2);
        FakeGroup state = world.group(ShareCoordinator.TOPIC, 0);
        long entries = stateEnd();
        state.holdCommits();
        CompletableFuture<ShareAcknowledge.Result> answer = ann.send(0, ACCEPT);
        Await.until("the write is appended", () -> stateEnd() > entries);
        state.follow(Optional.empty());
        state.truncateUncommitted();
        state.commitsAtOnce();
        state.lead();
        assertEquals(
                Optional.empty(), Await.result(answer).partitions().getFirst().failure());
        assertEquals(1, figures().startOffset());
        assertEquals(List.of(), bob.receive(9));
        assertEquals(Optional.empty(), ann.acknowledge(1, ACCEPT));
    }

    @Test
    void aNewLeaderDeliversWhatWasNotAcknowledged() {
        produce("a", "b", "c", "d");
        ann.receive(4);
        ann.acknowledge(1, ACCEPT, RELEASE);
        world.group(TOPIC, 0).follow(Optional.empty());
        assertEquals(Optional.of(ErrorCode.NO_LEADER), ann.acknowledge(0, ACCEPT));
        world.group(TOPIC, 0).lead();
        assertEquals(List.of("a#1", "c#2", "d#1"), bob.receive(9));
    }

    @Test
    void aLeaderThatWasReplacedDeliversNothing() {
        ann.receive(1);
        produce("a");
        world.group(TOPIC, 0).becomeStale();
        ShareFetch.PartitionResult result =
                Await.result(ann.fetch(1, Duration.ZERO)).partitions().getFirst();
        assertEquals(List.of(), result.acquired());
        assertEquals(Optional.of(ErrorCode.NO_LEADER), result.failure().map(Failure::code));
    }

    @Test
    void readCommittedSkipsAbortedRecordsAndMarkersAndWaitsForOpenTransactions() {
        configure("share.isolation.level", "read_committed");
        FakeGroup log = world.group(TOPIC, 0);
        produce("first");
        for (RecordBatch batch : List.of(
                TransactionBatches.written(1, 0, 0, "k=aborted"),
                TransactionBatches.written(2, 0, 0, "k=committed"),
                TransactionBatches.aborted(1, 0, 1),
                TransactionBatches.committed(2, 0, 1),
                TransactionBatches.written(3, 0, 0, "k=open"))) {
            Await.result(log.propose(batch, log.status().role().term()).committed());
        }
        assertEquals(List.of("first#1", "committed#1"), ann.receive(9));
        ann.acknowledge(0, ACCEPT);
        ann.acknowledge(2, ACCEPT);
        Await.until("the markers are finished", () -> figures().startOffset() == 5);
        assertEquals(0, figures().lag());
    }

    @Test
    void offsetsThatACopiedLogLacksAreFinished() {
        produce("a");
        FakeGroup log = world.group(TOPIC, 0);
        Await.result(
                log.proposeAt(Hole.of(1, 1, 999_999, 0), log.status().role().term(), 1)
                        .committed());
        produce("far");
        assertEquals(List.of("a#1", "far#1"), ann.receive(9));
        ann.acknowledge(0, ACCEPT);
        assertEquals(1_000_000, figures().startOffset());
        assertEquals(1, figures().lag());
    }

    @Test
    void eachRequestOfASessionNeedsTheRightToReadItsTopics() {
        produce("a", "b");
        ann.receive(1);
        RequestContext withoutRights = RequestContext.LOCAL.with(() -> "ann");
        ShareFetch fetch =
                new ShareFetch(GROUP, "ann", 1, List.of(), List.of(), LONG, 1, 1, ShareFetch.AcquireMode.RECORD_LIMIT);
        ShareFetch.PartitionResult fetched = Await.result(world.router.submit(fetch, withoutRights))
                .partitions()
                .getFirst();
        assertEquals(Optional.of(ErrorCode.TOPIC_DENIED), fetched.failure().map(Failure::code));
        assertEquals(0, fetched.records().size());

        SharedPartition byId = new SharedPartition(
                world.metadata.image().topic(TOPIC).orElseThrow().id(), 0);
        ShareAcknowledge accept = new ShareAcknowledge(
                GROUP,
                "ann",
                2,
                List.of(new PartitionAcknowledgements(byId, List.of(new Acknowledgement(0, 0, ACCEPT)))));
        assertEquals(
                Optional.of(ErrorCode.TOPIC_DENIED),
                Await.result(world.router.submit(accept, withoutRights))
                        .partitions()
                        .getFirst()
                        .failure()
                        .map(Failure::code));
        assertEquals(1, figures().inFlight());
    }

    @Test
    void deletedRecordsAreNeitherLagNorDelivered() {
        produce("a", "b", "c");
        ann.receive(1);
        ann.acknowledge(0, RELEASE);
        ask(new DeleteRecords(TOPIC, 0, 2, LONG));
        assertEquals(1, figures().lag());
        assertEquals(List.of("c#1"), ann.receive(9));
    }

    @Test
    void aResetHoldsForTheNextSessionAndFencesOldLocks() {
        produce("a", "b", "c");
        ann.receive(3);
        ann.acknowledge(0, ACCEPT, ACCEPT);
        reset(1);
        assertEquals(2, figures().lag());
        assertEquals(Optional.of(ErrorCode.FENCED_STATE_EPOCH), ann.acknowledge(2, ACCEPT));
        assertEquals(List.of("b#1", "c#1"), ann.receive(9));
        reset(0);
        assertEquals(List.of("a#1", "b#1", "c#1"), bob.receive(9));
    }

    @Test
    void offsetsChangeOnlyWhileTheGroupIsEmpty() {
        TopicPartition missing = new TopicPartition(TOPIC, 7);
        assertEquals(
                Set.of(missing),
                ask(new AlterShareOffsets(GROUP, Map.of(missing, 0L)))
                        .failures()
                        .keySet());
        reset(0);
        assertEquals(
                Set.of("other"),
                ask(new DeleteShareOffsets(GROUP, List.of(TOPIC, "other")))
                        .failures()
                        .keySet());
        assertEquals(List.of(), ask(new ListShareStates(GROUP)).states());

        ask(new ShareGroupHeartbeat(GROUP, "ann", 0, Optional.of(List.of(TOPIC)), Optional.empty()));
        assertRefused(ErrorCode.GROUP_NOT_EMPTY, new AlterShareOffsets(GROUP, Map.of()));
        assertRefused(ErrorCode.GROUP_NOT_EMPTY, new DeleteShareOffsets(GROUP, List.of(TOPIC)));
    }

    @Test
    void aDeletedGroupLeavesNoStateAndGetsNoRecords() {
        produce("a");
        ann.receive(1);
        ask(new DeleteGroup(GROUP));
        assertEquals(List.of(), ask(new ListShareStates(GROUP)).states());
        ShareFetch.PartitionResult result =
                Await.result(bob.fetch(1, LONG)).partitions().getFirst();
        assertEquals(Optional.of(ErrorCode.UNKNOWN_GROUP), result.failure().map(Failure::code));
    }

    @Test
    void theStatesOfDeletedTopicsAndOfMissingGroupsAreForgotten() {
        reset(0);
        world.createTopic("kept", 1);
        UUID kept = world.metadata.image().topic("kept").orElseThrow().id();
        ask(new OpenShareState(new ShareState.Key("gone", kept, 0), 1, OptionalLong.of(0)));
        ask(new OpenShareState(new ShareState.Key(GROUP, kept, 0), 1, OptionalLong.of(0)));
        ask(new DeleteTopic(TOPIC));
        world.passForGroups(Duration.ofMinutes(10));
        Await.until("one state is left", () -> {
            jobs.forEach(Worker::wake);
            return ask(new ListShareStates("gone")).states().isEmpty()
                    && ask(new ListShareStates(GROUP)).states().size() == 1;
        });
        assertEquals(
                kept, ask(new ListShareStates(GROUP)).states().getFirst().key().topicId());
    }

    @Test
    void deadLettersWaitForTheirTopicAndForANewLeaderWithoutMembers() {
        createDeadLetterTopic(Map.of());
        configure("share.delivery.count.limit", "2");
        ask(new AlterTopicConfig(DEAD, List.of(set(ShareSettings.TAKES_DEAD_LETTERS, "false")), false, false));
        world.produce(TOPIC, 0, TestBatches.keyed(1000, "k=rejected", "l=exhausted"));
        ann.receive(2);
        ann.acknowledge(0, REJECT, RELEASE);
        ann.receive(1);
        ann.acknowledge(1, RELEASE);
        assertEquals(2, figures().deadPending());
        assertEquals(0, figures().startOffset());

        world.group(TOPIC, 0).lead();
        ask(new AlterTopicConfig(DEAD, List.of(set(ShareSettings.TAKES_DEAD_LETTERS, "true")), false, false));
        Await.until("the records are finished", () -> {
            jobs.forEach(Worker::wake);
            return ask(new ListShareStates(GROUP)).states().getFirst().startOffset() == 2;
        });
        assertEquals(
                List.of(
                        "k=rejected [jobs, 0, 0, workers, 1, Offset rejected by client.]",
                        "l=exhausted [jobs, 0, 1, workers, 2, Offset delivery count exceeded the threshold.]"),
                deadLetters().stream().distinct().toList());
    }

    @Test
    void aDeadLetterThatIsTooLargeForItsTopicLosesOnlyItsCopy() {
        createDeadLetterTopic(Map.of("max.message.bytes", "1024"));
        produce("small", "x".repeat(2000), "last");
        ann.receive(3);
        ann.acknowledge(0, REJECT, REJECT, REJECT);
        Await.until("the records are finished", () -> figures().startOffset() == 3);
        assertEquals(
                List.of(
                        "null=small [jobs, 0, 0, workers, 1, Offset rejected by client.]",
                        "null=null [jobs, 0, 1, workers, 1, Offset rejected by client., too large]",
                        "null=last [jobs, 0, 2, workers, 1, Offset rejected by client.]"),
                deadLetters());
    }

    @Test
    void badRequestsAreRefused() {
        List<PartitionAcknowledgements> acknowledged =
                List.of(new PartitionAcknowledgements(PARTITION, List.of(new Acknowledgement(0, 0, ACCEPT))));
        ShareFetch.AcquireMode mode = ShareFetch.AcquireMode.RECORD_LIMIT;
        assertRefused(
                ErrorCode.INVALID_REQUEST, new ShareFetch(GROUP, "ann", 0, acknowledged, List.of(), LONG, 1, 1, mode));
        assertRefused(ErrorCode.INVALID_REQUEST, new ShareFetch(GROUP, "", 0, List.of(), List.of(), LONG, 1, 1, mode));
        assertRefused(
                ErrorCode.INVALID_REQUEST, new ShareFetch(GROUP, "ann", 0, List.of(), List.of(), LONG, 1, -1, mode));
        assertRefused(ErrorCode.INVALID_GROUP, new ShareFetch("", "ann", 0, List.of(), List.of(), LONG, 1, 1, mode));
        assertRefused(ErrorCode.INVALID_SHARE_SESSION_EPOCH, new ShareAcknowledge(GROUP, "ann", 0, acknowledged));
        Write backwards = new Write(Moments.KEY, 1, 1, List.of(new Range(5, 4, Stage.FINISHED, 0, 0)), 0, 0);
        assertRefused(ErrorCode.INVALID_REQUEST, new WriteShareStates(List.of(backwards)));
        ShareFetch.Result unknown = Await.result(new Member("cy", new SharedPartition("none", 0)).fetch(1, LONG));
        assertEquals(
                Optional.of(ErrorCode.UNKNOWN_TOPIC),
                unknown.partitions().getFirst().failure().map(Failure::code));
    }

    private void createDeadLetterTopic(Map<String, String> more) {
        Map<String, String> configs = new HashMap<>(more);
        configs.put(ShareSettings.TAKES_DEAD_LETTERS, "true");
        ask(new CreateTopic(DEAD, 1, 1, configs, false));
        configure("errors.deadletterqueue.topic.name", DEAD);
        configure("errors.deadletterqueue.copy.record.enable", "true");
    }

    private List<String> deadLetters() {
        List<String> found = new ArrayList<>();
        try (Fetch.Result result =
                ask(new Fetch(List.of(new Fetch.Partition(DEAD, 0, 0, 1 << 20)), 1, 1 << 20, LONG, false))) {
            for (RecordBatch batch :
                    RecordBatches.in(result.partitions().getFirst().records().toBuffer())) {
                batch.records()
                        .forEach(record -> found.add(record.keyText() + "=" + record.valueText() + " "
                                + record.headers().stream()
                                        .map(header -> new String(
                                                Objects.requireNonNull(header.value()), StandardCharsets.UTF_8))
                                        .toList()));
            }
        }
        return found;
    }

    private long stateEnd() {
        return world.hosted
                .find(ShareCoordinator.TOPIC, 0)
                .orElseThrow()
                .replica()
                .log()
                .bounds()
                .endOffset();
    }

    /** Joins, or joins again, because that answer always has the member's partitions. */
    private List<Integer> assignment(String member) {
        return ask(new ShareGroupHeartbeat(
                        GROUP, member, ShareGroupHeartbeat.JOIN, Optional.of(List.of(TOPIC)), Optional.empty()))
                .assignment()
                .orElseThrow()
                .stream()
                .map(TopicPartition::partition)
                .toList();
    }

    private void produce(String... values) {
        world.produce(TOPIC, 0, TestBatches.plain(values));
    }

    private void reset(long offset) {
        assertEquals(
                Map.of(),
                ask(new AlterShareOffsets(GROUP, Map.of(new TopicPartition(TOPIC, 0), offset)))
                        .failures());
    }

    private QueueFigures figures() {
        return ask(new DescribeShareOffsets(GROUP, Optional.empty()))
                .partitions()
                .getFirst();
    }

    private void configure(String name, String value) {
        ask(new AlterGroupConfig(GROUP, List.of(set(name, value)), false, false));
    }

    private static AlterTopicConfig.Change set(String name, String value) {
        return new AlterTopicConfig.Change(name, AlterTopicConfig.Operation.SET, Optional.of(value));
    }

    private <R extends Response> R ask(Request<R> request) {
        return Await.result(world.send(request));
    }

    private void retry(Request<?> request) {
        Await.until(
                request + " is answered", () -> Await.result(world.send(request).handle((_, fault) -> fault == null)));
    }

    private void assertRefused(ErrorCode code, Request<?> request) {
        assertEquals(code, ((RequestException) Await.failure(world.send(request))).code());
    }

    /** The acquired records as {@code value#deliveryCount}. */
    private static List<String> texts(ShareFetch.Result result) {
        List<String> texts = new ArrayList<>();
        for (ShareFetch.PartitionResult partition : result.partitions()) {
            assertEquals(Optional.empty(), partition.failure());
            Map<Long, Record> records = new HashMap<>();
            RecordBatches.in(partition.records().toBuffer())
                    .forEach(batch -> batch.records().forEach(r -> records.put(r.offset(), r)));
            for (Acquired range : partition.acquired()) {
                LongStream.rangeClosed(range.firstOffset(), range.lastOffset())
                        .forEach(offset -> texts.add(
                                Objects.requireNonNull(records.get(offset)).valueText() + "#" + range.deliveryCount()));
            }
        }
        return texts;
    }

    /** A share session. Only its first fetch names the partition. */
    private final class Member {
        private final String id;
        private final SharedPartition partition;
        private int epoch;

        Member(String id) {
            this(id, PARTITION);
        }

        Member(String id, SharedPartition partition) {
            this.id = id;
            this.partition = partition;
        }

        CompletableFuture<ShareFetch.Result> fetch(int records, Duration wait) {
            List<PartitionAcknowledgements> added =
                    epoch == 0 ? List.of(new PartitionAcknowledgements(partition, List.of())) : List.of();
            return world.send(new ShareFetch(
                    GROUP, id, epoch++, added, List.of(), wait, 1 << 20, records, ShareFetch.AcquireMode.RECORD_LIMIT));
        }

        List<String> receive(int records) {
            return texts(Await.result(fetch(records, Duration.ZERO)));
        }

        CompletableFuture<ShareAcknowledge.Result> send(long first, AcknowledgeType... types) {
            Acknowledgement given = new Acknowledgement(first, first + types.length - 1, List.of(types));
            return world.send(new ShareAcknowledge(
                    GROUP, id, epoch++, List.of(new PartitionAcknowledgements(partition, List.of(given)))));
        }

        Optional<ErrorCode> acknowledge(long first, AcknowledgeType... types) {
            return Await.result(send(first, types))
                    .partitions()
                    .getFirst()
                    .failure()
                    .map(Failure::code);
        }
    }
}
