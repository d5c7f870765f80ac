package io.gokafka.broker.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.OffsetGap;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.DeadLetter;
import io.gokafka.api.record.ScheduledRecords;
import io.gokafka.api.request.AcknowledgeType;
import io.gokafka.api.request.Acknowledgement;
import io.gokafka.api.request.AlterGroupConfig;
import io.gokafka.api.request.AlterPrefixLimits;
import io.gokafka.api.request.AlterShareOffsets;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.AlterTopicConfig.Change;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.CreateBackup;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.DescribeBackups;
import io.gokafka.api.request.DescribePrefixLimits;
import io.gokafka.api.request.DescribeShareOffsets;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.PartitionAcknowledgements;
import io.gokafka.api.request.PrefixLimit;
import io.gokafka.api.request.RestoreBackup;
import io.gokafka.api.request.ShareAcknowledge;
import io.gokafka.api.request.ShareFetch;
import io.gokafka.api.request.ShareGroupHeartbeat;
import io.gokafka.api.request.ShareState;
import io.gokafka.api.request.SharedPartition;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.common.request.ListShareStates;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A restore gives back what was backed up, for generated states, and also while clients are connected to the target. */
@NullMarked
@Tag("ci")
final class RestoreLawsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final List<String> QUEUES = List.of("billing", "mails");
    private static final int JOBS = 8;
    private static final TopicPartition EVENTS = new TopicPartition("shop.events", 0);

    @TempDir
    private Path folder;

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Integer.getInteger("restore.seeds", 2));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theRestoredClusterEqualsTheOriginal(int seed) throws IOException {
        Random random = new Random(seed);
        Map<String, Object> original;
        try (WholeBrokers old = start("old")) {
            generate(old, random);
            original = observe(old);
            long ticket = old.retry(new CreateBackup(false)).ticket();
            Await.until(
                    "the backup ends", () -> old.retry(new DescribeBackups()).goodTicket() >= ticket);
        }
        try (WholeBrokers target = start("new")) {
            boolean hasClients = seed % 2 == 0;
            if (hasClients) {
                QUEUES.forEach(queue -> join(target, queue));
            }

            target.ask(new RestoreBackup(
                    UUID.randomUUID(),
                    "latest",
                    store("old"),
                    List.of(),
                    "",
                    0,
                    false,
                    false,
                    List.of(),
                    false,
                    hasClients));
            assertTrue(awaitRestore(target).contains("may reuse offsets"));
            assertEquals(original, observe(target));
        }
    }

    @Test
    void aRestoreReusesNoOffsetAndAQueueDoesNotCountTheGap() throws IOException {
        try (WholeBrokers cluster = start("own")) {
            String queue = "billing";
            cluster.retry(new CreateTopic(queue, 1, 1, Map.of(), false));
            cluster.produce(queue, 0, TestBatches.plain("a", "b"));
            cluster.retry(new FindCoordinator(queue));
            cluster.retry(new AlterShareOffsets(queue, Map.of(new TopicPartition(queue, 0), 1L)));
            long ticket = cluster.retry(new CreateBackup(false)).ticket();
            Await.until(
                    "the backup ends",
                    () -> cluster.retry(new DescribeBackups()).goodTicket() >= ticket);
            cluster.produce(queue, 0, TestBatches.plain("c", "d", "e"));
            cluster.retry(new DeleteTopic(queue));

            cluster.ask(new RestoreBackup(UUID.randomUUID(), "1", "", List.of(queue), "", 0, false, false));
            assertFalse(awaitRestore(cluster).contains("may reuse offsets"));
            cluster.produce(queue, 0, TestBatches.plain("f"));
            ListOffsets.Result end = cluster.retry(new ListOffsets(queue, 0, new ListOffsets.Query.Latest()));
            assertEquals(6, end.offset());
            assertEquals(List.of(new OffsetGap(2, 5)), end.gaps());
            assertEquals(
                    2,
                    cluster.retry(new DescribeShareOffsets(queue, Optional.empty()))
                            .partitions()
                            .getFirst()
                            .lag());
        }
    }

    @Test
    void aPartitionThatIsAddedAgainAfterARestoreReusesNoOffset() throws IOException {
        try (WholeBrokers cluster = start("own")) {
            String topic = "billing";
            cluster.retry(new CreateTopic(topic, 1, 1, Map.of(), false));
            long ticket = cluster.retry(new CreateBackup(false)).ticket();
            Await.until(
                    "the backup ends",
                    () -> cluster.retry(new DescribeBackups()).goodTicket() >= ticket);
            cluster.retry(new CreatePartitions(topic, 2, List.of(), false));
            cluster.produce(topic, 1, TestBatches.plain("a", "b", "c"));
            cluster.retry(new DeleteTopic(topic));
            cluster.ask(new RestoreBackup(UUID.randomUUID(), "1", "", List.of(topic), "", 0, false, false));
            awaitRestore(cluster);

            cluster.retry(new CreatePartitions(topic, 2, List.of(), false));
            cluster.produce(topic, 1, TestBatches.plain("d"));

            ListOffsets.Result end = cluster.retry(new ListOffsets(topic, 1, new ListOffsets.Query.Latest()));
            assertEquals(4, end.offset());
            assertEquals(List.of(new OffsetGap(0, 3)), end.gaps());
        }
    }

    /** Returns the restore's notes. */
    private static String awaitRestore(WholeBrokers cluster) {
        Await.until(
                "the restore ends",
                () -> cluster.retry(new DescribeBackups())
                        .restore()
                        .filter(restore -> restore.stage() == DescribeBackups.Stage.DONE)
                        .isPresent());
        return cluster.retry(new DescribeBackups())
                .restore()
                .orElseThrow()
                .notes()
                .toString();
    }

    private String store(String name) throws IOException {
        return Files.createDirectories(folder.resolve(name + "-store")).toUri().toString();
    }

    private WholeBrokers start(String name) throws IOException {
        WholeBrokers cluster = new WholeBrokers(folder.resolve(name))
                .startCluster(
                        1, "object-store=" + store(name), "share-topic-partitions=1", "offsets-topic-partitions=1");
        Await.until("the feature level", () -> image(cluster).level().includes(FeatureLevel.NEWEST));
        return cluster;
    }

    private static ClusterImage image(WholeBrokers cluster) {
        return cluster.context().kernel().metadata().image();
    }

    private static void generate(WholeBrokers cluster, Random random) {
        cluster.retry(new CreateTopic(EVENTS.topic(), 1 + random.nextInt(3), 1, Map.of("retention.ms", "30d"), false));
        cluster.retry(new CreateTopic(
                "later", 1, 1, Map.of("cleanup.policy", "compact", ScheduledRecords.TARGET, EVENTS.topic()), false));
        cluster.produce(EVENTS.topic(), 0, TestBatches.plain("a", "b", "c"));
        cluster.retry(new FindCoordinator("readers"));
        cluster.retry(
                new CommitOffsets("readers", Optional.empty(), Map.of(EVENTS, CommittedOffset.of(random.nextInt(4)))));
        limit(
                cluster,
                "shop.",
                PrefixLimit.MAX_RETENTION,
                Duration.ofDays(1 + random.nextInt(60)).toMillis());

        // The dead-letter topic is full, so dead jobs keep waiting for their letters.
        cluster.retry(new CreateTopic("dlq.all", 1, 1, Map.of(DeadLetter.TOPIC_SWITCH, "true"), false));
        limit(cluster, "dlq.", PrefixLimit.MAX_BYTES, 0);
        Await.until(
                "the prefix is full",
                () -> cluster.call(new DescribePrefixLimits()).prefixes().stream()
                        .anyMatch(DescribePrefixLimits.Prefix::isFull));
        QUEUES.forEach(queue -> generateQueue(cluster, queue, queue.equals(QUEUES.getFirst()), random));
    }

    private static void limit(WholeBrokers cluster, String prefix, PrefixLimit kind, long value) {
        cluster.call(new AlterPrefixLimits(prefix, Map.of(kind, value), List.of(), false));
    }

    /** Leaves jobs that are finished, in a backoff or exhausted, rejected, and held. */
    private static void generateQueue(WholeBrokers cluster, String queue, boolean isOrdered, Random random) {
        cluster.retry(new CreateTopic(queue, 1, 1, Map.of(), false));
        cluster.retry(new FindCoordinator(queue));
        cluster.retry(new AlterShareOffsets(queue, Map.of()));
        List<Change> settings = Map.of(
                        "share.auto.offset.reset",
                        "earliest",
                        "share.ordering.mode",
                        isOrdered ? "key" : "none",
                        "share.retry.backoff.ms",
                        "5m",
                        "share.retry.backoff.max.ms",
                        "5m",
                        DeadLetter.TOPIC_SETTING,
                        "dlq.all")
                .entrySet()
                .stream()
                .map(each -> new Change(each.getKey(), AlterTopicConfig.Operation.SET, Optional.of(each.getValue())))
                .toList();
        cluster.retry(new AlterGroupConfig(queue, settings, false, false));
        cluster.produce(
                queue, 0, TestBatches.plain(Collections.nCopies(JOBS, "job").toArray(String[]::new)));

        SharedPartition partition = new SharedPartition(queue, 0);
        List<AcknowledgeType> outcomes =
                List.of(AcknowledgeType.REJECT, AcknowledgeType.RELEASE, AcknowledgeType.ACCEPT);
        int epoch = 0;
        for (int job = 0; job < JOBS - 1; job++) {
            List<PartitionAcknowledgements> added = List.of(new PartitionAcknowledgements(partition, List.of()));
            ShareFetch.Result fetched = cluster.call(new ShareFetch(
                    queue,
                    "worker",
                    epoch++,
                    added,
                    List.of(),
                    TIMEOUT,
                    1 << 20,
                    1,
                    ShareFetch.AcquireMode.RECORD_LIMIT));
            fetched.closeSlices();
            long offset = fetched.partitions().getFirst().acquired().getFirst().firstOffset();
            if (job < JOBS - 2) {
                AcknowledgeType outcome = outcomes.get(job < outcomes.size() ? job : random.nextInt(outcomes.size()));
                cluster.call(new ShareAcknowledge(
                        queue,
                        "worker",
                        epoch++,
                        List.of(new PartitionAcknowledgements(
                                partition, List.of(new Acknowledgement(offset, offset, List.of(outcome)))))));
            }
        }
    }

    private static void join(WholeBrokers cluster, String queue) {
        cluster.retry(new FindCoordinator(queue));
        cluster.retry(new ShareGroupHeartbeat(
                queue, "worker", ShareGroupHeartbeat.JOIN, Optional.of(List.of(queue)), Optional.empty()));
    }

    private static Map<String, Object> observe(WholeBrokers cluster) {
        Map<String, Object> facts = new TreeMap<>();
        image(cluster).topics().values().stream()
                .filter(topic -> !topic.isInternal())
                .forEach(topic -> {
                    Map<String, String> settings = new TreeMap<>(topic.configs());
                    settings.remove(ScheduledRecords.PAUSED); // a restore may pause schedules, and says so
                    long end = cluster.retry(new ListOffsets(topic.name(), 0, new ListOffsets.Query.Latest()))
                            .offset();
                    facts.put("topic " + topic.name(), List.of(topic.partitionCount(), settings, end));
                });
        cluster.call(new DescribePrefixLimits())
                .prefixes()
                .forEach(each -> facts.put("limits " + each.prefix(), each.limits()));
        cluster.retry(new FetchOffsets("readers", Optional.empty()))
                .offsets()
                .forEach((partition, offset) -> facts.put("offset " + partition, offset.offset()));
        for (String queue : QUEUES) {
            ShareState jobs = cluster.retry(new ListShareStates(queue)).states().getFirst();
            facts.put("jobs " + queue, List.of(jobs.endOffset(), jobs.ranges()));
            facts.put("settings " + queue, image(cluster).groupConfigs().getOrDefault(queue, Map.of()));
        }
        return facts;
    }
}
