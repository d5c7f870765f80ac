package io.gokafka.broker.feature.share;

import static io.gokafka.api.request.AcknowledgeType.ACCEPT;
import static io.gokafka.api.request.AcknowledgeType.REJECT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.DeadLetter;
import io.gokafka.api.request.Acknowledgement;
import io.gokafka.api.request.AlterShareOffsets;
import io.gokafka.api.request.DeleteRecords;
import io.gokafka.api.request.DescribeShareOffsets;
import io.gokafka.api.request.PartitionAcknowledgements;
import io.gokafka.api.request.QueueFigures;
import io.gokafka.api.request.ShareAcknowledge;
import io.gokafka.api.request.ShareFetch;
import io.gokafka.api.request.ShareState;
import io.gokafka.api.request.SharedPartition;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.thread.Worker;
import io.gokafka.common.request.WriteShareStates;
import io.gokafka.tck.consensus.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** No job ends unseen, and no partition waits for ever. */
final class QueueLossesTest extends QueueFixture {
    @Test
    void droppedAndExpiredJobsAreCountedOnceAndOutliveTheLeader() {
        produce("a", "b", "c", "d", "e");
        ann.receive(2);
        ann.acknowledge(0, REJECT);
        deleteBefore(4);
        assertEquals(2, stats().expired(), "a member still holds b");
        ann.acknowledge(1, ACCEPT);
        changeLeader();
        Await.until("the new leader answers", () -> stats().expired() >= 0);
        assertEquals(List.of(1L, 2L, 1L), List.of(stats().dropped(), stats().expired(), stats().waiting()));
    }

    @Test
    void jobsExpireWithoutAnyWorkerButNotBeforeAReset() {
        produce("a", "b", "c");
        deleteBefore(1);
        ask(new AlterShareOffsets(GROUP, Map.of(new TopicPartition(TOPIC, 0), 0L)));
        assertEquals(0, stats().expired());
        deleteBefore(3);
        assertEquals(2, stats().expired());
    }

    @Test
    void aQueueCountsTheJobsOfItsTopicBeforeAnyFetch() {
        produce("deleted before the queue", "b");
        deleteBefore(1);
        configure("share.queue.topics", "later, " + TOPIC);
        QueueFigures older = awaitStats(TOPIC);
        assertEquals(List.of(0L, 1L), List.of(older.expired(), older.waiting()));

        world.createTopic("later", 1);
        world.produce("later", 0, TestBatches.plain("a", "b", "c"));
        ask(new DeleteRecords("later", 0, 2, LONG));
        QueueFigures younger = awaitStats("later");
        assertEquals(List.of(2L, 1L), List.of(younger.expired(), younger.waiting()));
    }

    private QueueFigures awaitStats(String topic) {
        return Await.value("the queue has a state in " + topic, () -> {
            jobs.forEach(Worker::wake);
            return ask(new DescribeShareOffsets(GROUP, Optional.empty())).partitions().stream()
                    .filter(each -> each.topic().equals(topic))
                    .findFirst();
        });
    }

    @Test
    void deadLettersThatAreGivenUpCountAsDropped() {
        configure(DeadLetter.TOPIC_SETTING, "dlq.missing");
        produce("a");
        ann.receive(1);
        ann.acknowledge(0, REJECT);
        assertEquals(0, stats().dropped());
        configure(DeadLetter.TOPIC_SETTING, "");
        Await.until("the record is given up", () -> stats().dropped() == 1);
    }

    @Test
    void theCountsSurviveASnapshot() {
        ShareState.Key key = new ShareState.Key(GROUP, new UUID(1, 1), 0);
        ShareStates states = new ShareStates(() -> FeatureLevel.NEWEST);
        states.apply(new ShareRecord.Opened(key, 1, 0, new StoredShare.Origin(1, 1)));
        states.apply(new ShareRecord.Written(new WriteShareStates.Write(key, 1, 1, List.of(), 1, 2, 3, 4)));
        states.restore(states.image());
        assertEquals(
                new ShareState(key, 1, 1, 0, List.of(), 1, 2, 3, 4, List.of()),
                states.find(key).orElseThrow().toState());
    }

    @Test
    void anAnswerThatWasNeverSentAndAnUnseenRecordUseUpNoDelivery() {
        produce("a");
        Await.result(bob.fetch(1, LONG)).closeSlices();
        assertEquals(List.of("a#1"), ann.receive(1));
        ask(new ShareAcknowledge(
                GROUP,
                "ann",
                ShareFetch.CLOSE,
                List.of(new PartitionAcknowledgements(
                        PARTITION, List.of(new Acknowledgement(0, 0, List.of(), true))))));
        assertEquals(List.of("a#1"), bob.receive(1));
        assertEquals(0, stats().retried());
    }

    @Test
    void partitionsTakeEqualTurnsBetweenAcknowledgementsAndBesideEmptyPartitions() {
        world.createTopic("wide", 6);
        List<PartitionAcknowledgements> all = IntStream.range(0, 6)
                .mapToObj(each -> new PartitionAcknowledgements(new SharedPartition("wide", each), List.of()))
                .toList();
        // Each partition has a leader and a loaded queue once its first record has come.
        IntStream.range(0, 6).forEach(each -> world.produce("wide", each, TestBatches.plain("first")));
        int epoch = 0;
        for (int loaded = 0; loaded < 6; ) {
            loaded += fetchOne(epoch++, all).partitions().stream()
                    .mapToInt(each -> each.acquired().size())
                    .sum();
        }
        IntStream.range(0, 40).forEach(each -> world.produce("wide", each % 4, TestBatches.plain("p" + each % 4)));
        List<String> turns = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            turns.addAll(texts(fetchOne(epoch++, List.of())));
            ask(new ShareAcknowledge(GROUP, "eve", epoch++, List.of()));
        }
        assertEquals(4, Set.copyOf(turns).size(), turns::toString);
        assertEquals(turns.subList(0, 4), turns.subList(4, 8));
    }

    private ShareFetch.Result fetchOne(int epoch, List<PartitionAcknowledgements> added) {
        return ask(new ShareFetch(
                GROUP, "eve", epoch, added, List.of(), LONG, 1 << 20, 1, ShareFetch.AcquireMode.RECORD_LIMIT));
    }

    private void deleteBefore(long offset) {
        ask(new DeleteRecords(TOPIC, 0, offset, LONG));
    }
}
