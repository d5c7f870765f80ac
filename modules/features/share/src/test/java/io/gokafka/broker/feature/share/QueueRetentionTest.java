package io.gokafka.broker.feature.share;

import static io.gokafka.api.request.AcknowledgeType.ACCEPT;
import static io.gokafka.api.request.AcknowledgeType.REJECT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.DeadLetter;
import io.gokafka.api.request.AlterGroupConfig;
import io.gokafka.api.request.AlterShareOffsets;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DeleteGroup;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.ReportLeaders;
import io.gokafka.broker.coordinator.CoordinatorPartitioner;
import io.gokafka.broker.fake.BrokerWorld;
import io.gokafka.broker.fake.FakeGroup;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.broker.partition.Partition;
import io.gokafka.broker.thread.Worker;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** All records here have timestamps that are years old, so they have expired as soon as they are produced. */
final class QueueRetentionTest extends QueueFixture {
    private final Worker retention = world.jobs.stream()
            .filter(job -> job.name().equals("queue-retention"))
            .findFirst()
            .orElseThrow();

    @BeforeEach
    void list() {
        configure("share.queue.topics", TOPIC);
    }

    @Test
    void retentionStopsAtTheFirstUnfinishedJob() {
        produce("a", "b", "c", "d");
        assertEquals(0, startAfterRetention());
        assertTrue(warnings().contains("because queue 'workers' has not finished them"), this::warnings);

        assertEquals(4, ann.receive(4).size());
        ann.acknowledge(0, ACCEPT, ACCEPT);
        ann.acknowledge(3, ACCEPT);
        assertEquals(2, startAfterRetention());
        changeLeader();
        assertEquals(2, startAfterRetention());

        assertEquals(List.of("c#1"), texts(Await.result(bob.fetch(4, LONG))));
        bob.acknowledge(2, ACCEPT);
        assertEquals(4, startAfterRetention());
        assertEquals(0, stats().expired());
        assertEquals("", warnings());
    }

    @Test
    void aDeadJobStaysUntilItIsInTheDeadLetterTopic() {
        configure(DeadLetter.TOPIC_SETTING, "dlq.late");
        produce("a");
        ann.receive(1);
        ann.acknowledge(0, REJECT);
        assertEquals(0, startAfterRetention());

        ask(new CreateTopic("dlq.late", 1, 1, Map.of(DeadLetter.TOPIC_SWITCH, "true"), false));
        Await.until("the dead letter is written", () -> {
            world.passForGroups(Duration.ofSeconds(1));
            return stats().deadPending() == 0;
        });
        assertEquals(1, startAfterRetention());
    }

    @Test
    void theSlowestQueueDecidesUntilItIsDeleted() {
        produce("a", "b", "c");
        moveTo("slow", 1);
        ask(new AlterGroupConfig(
                "slow",
                List.of(set("share.auto.offset.reset", "earliest"), set("share.queue.topics", TOPIC)),
                false,
                false));
        moveTo(GROUP, 2);
        assertEquals(1, startAfterRetention());
        assertTrue(warnings().contains("queue 'slow'"), this::warnings);

        ask(new DeleteGroup("slow"));
        assertTrue(world.metadata.image().groupConfigs().containsKey("slow"));
        assertEquals(2, startAfterRetention());
    }

    @Test
    void aResetProtectsJobsThatWereFinishedInAnEarlierPass() {
        alterTopic("retention.ms", "-1");
        produce("a", "b");
        moveTo(GROUP, 2);
        assertEquals(0, startAfterRetention());

        moveTo(GROUP, 1);
        alterTopic("retention.ms", "1000");
        assertEquals(1, startAfterRetention());
    }

    @Test
    void nothingIsDeletedWhileTheCoordinatorCannotConfirmItsState() {
        produce("a");
        moveTo(GROUP, 1);
        FakeGroup coordinator = world.group(ShareCoordinator.TOPIC, statePartition());
        coordinator.loseSilently();
        assertEquals(0, startAfterRetention());
        assertTrue(warnings().contains("the coordinator of queue 'workers' is not responding"), this::warnings);

        coordinator.lead();
        assertEquals(1, startAfterRetention());
    }

    @Test
    void aRecreatedTopicAndAnAddedPartitionKeepTheirJobs() {
        produce("a", "b");
        moveTo(GROUP, 2);
        ask(new DeleteTopic(TOPIC));
        world.createTopic(TOPIC, 1);
        produce("c");
        assertEquals(0, startAfterRetention());

        moveTo(GROUP, 1);
        ask(new CreatePartitions(TOPIC, 2, List.of(), false));
        world.produce(TOPIC, 1, TestBatches.plain("d"));
        assertEquals(0, startAfterRetention(1));
        assertEquals(1, startAfterRetention(0));
    }

    @Test
    void jobsAtOffsetsThatARecoveryReusesAreNotTakenForFinished() {
        produce("a");
        UUID topic = world.metadata.image().topic(TOPIC).orElseThrow().id();
        long term = world.group(TOPIC, 0).status().role().term();
        Await.result(world.metadata.reportLeaders(
                new ReportLeaders(BrokerWorld.SELF, List.of(new ReportLeaders.Led(topic, 0, term)))));
        moveTo(GROUP, 3);
        world.group(TOPIC, 0).recover();
        produce("b", "c", "d");
        assertEquals(1, startAfterRetention());
        assertEquals(List.of("b#1", "c#1", "d#1"), texts(Await.result(ann.fetch(10, LONG))));
    }

    @Test
    void aSizeLimitDeletesUnfinishedJobsAfterAWarning() {
        alterTopic("segment.bytes", "1048576");
        alterTopic("retention.bytes", "3000000");
        moveTo(GROUP, 0);
        String job = "x".repeat(600_000);
        for (int i = 0; i < 3; i++) {
            produce(job);
        }
        assertEquals(0, startAfterRetention());
        assertTrue(warnings().contains("have reached 60% of the size or age"), this::warnings);

        for (int i = 0; i < 4; i++) {
            produce(job);
        }
        assertEquals(2, startAfterRetention());
        assertEquals(2, stats().expired());
    }

    @Test
    void aTopicCanOptOut() {
        produce("a");
        moveTo(GROUP, 0);
        alterTopic("queue.retention.ms", "0");
        assertEquals(1, startAfterRetention());
        assertEquals(1, stats().expired());
    }

    @Test
    void aShareGroupWithoutATopicListDelaysNothingAsInKafka() {
        configure("share.queue.topics", "");
        produce("a");
        moveTo(GROUP, 0);
        assertEquals(1, startAfterRetention());
    }

    private int statePartition() {
        int partitions = world.metadata
                .image()
                .topic(ShareCoordinator.TOPIC)
                .orElseThrow()
                .partitionCount();
        return CoordinatorPartitioner.partitionFor(GROUP, partitions);
    }

    private void moveTo(String group, long offset) {
        ask(new AlterShareOffsets(group, Map.of(new TopicPartition(TOPIC, 0), offset)));
    }

    private void alterTopic(String name, String value) {
        ask(new AlterTopicConfig(TOPIC, List.of(set(name, value)), false, false));
    }

    private String warnings() {
        return String.join("\n", world.features.warnings().get());
    }

    private long startAfterRetention() {
        return startAfterRetention(0);
    }

    /** Runs the kernel's retention and then the queues'. */
    private long startAfterRetention(int partition) {
        Partition log = (Partition) world.hosted.find(TOPIC, partition).orElseThrow();
        Await.until("the leader is ready", log.replica()::isLeaderReady);
        log.maintain();
        try {
            retention.step();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        return log.reader().logStartOffset();
    }
}
