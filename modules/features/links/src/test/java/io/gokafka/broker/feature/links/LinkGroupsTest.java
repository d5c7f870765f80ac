package io.gokafka.broker.feature.links;

import static io.gokafka.broker.feature.links.LinkedSource.FAST_ROUNDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.AlterLink;
import io.gokafka.api.request.AlterShareOffsets;
import io.gokafka.api.request.CheckLink;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.CreateLink;
import io.gokafka.api.request.DeleteGroup;
import io.gokafka.api.request.DescribeLinks;
import io.gokafka.api.request.DescribeShareOffsets;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.GroupHeartbeat;
import io.gokafka.api.request.LinkScope;
import io.gokafka.api.request.ListConfiguredGroups;
import io.gokafka.api.request.ListGroups;
import io.gokafka.api.request.PauseLink;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.PromoteTopics;
import io.gokafka.api.request.ResumeLink;
import io.gokafka.api.request.ShareGroupHeartbeat;
import io.gokafka.api.request.VerifyLink;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import io.gokafka.api.source.SourceAccess;
import io.gokafka.api.source.SourceException;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.broker.lifecycle.WholeBrokers;
import io.gokafka.client.ClientConfig;
import io.gokafka.client.Delivery;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.QueueConfig;
import io.gokafka.client.QueueConsumer;
import io.gokafka.tck.consensus.Await;
import io.gokafka.tck.source.InMemorySource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a link does with groups and queues, on whole brokers. */
@Tag("ci")
final class LinkGroupsTest {
    private static final String LINK = "old";
    private static final TopicPartition FIRST = new TopicPartition("jobs", 0);
    private static final String LIMIT = "share.delivery.count.limit";

    @TempDir
    private Path folder;

    @AutoClose
    private final LinkedSource old = new LinkedSource();

    @Test
    void aCopiedOffsetFollowsInAllWaysAndAClientsOffsetOnlyGoesForward() {
        try (WholeBrokers cluster = new WholeBrokers(folder).startCluster(3, FAST_ROUNDS)) {
            InMemorySource source = link(cluster);
            for (String group : List.of("follows", "deleted", "moved")) {
                source.commit(group, FIRST, CommittedOffset.of(5));
                awaitOffset(cluster, group, 5);
            }
            cluster.retry(new CommitOffsets("moved", Optional.empty(), Map.of(FIRST, CommittedOffset.of(8))));
            cluster.stopMetadataLeader();

            source.commit("moved", FIRST, CommittedOffset.of(1));
            source.commit("follows", FIRST, CommittedOffset.of(2));
            source.deleteGroup("deleted");
            awaitOffset(cluster, "follows", 2);
            awaitOffset(cluster, "deleted", -1);
            assertContains("keep their own offsets: moved", verify(cluster).notes());
            assertEquals(8, offset(cluster, "moved"));

            source.commit("moved", FIRST, CommittedOffset.of(9));
            awaitOffset(cluster, "moved", 9);
        }
    }

    @Test
    void theOffsetsOfANewCopyDoNotWaitForTheNextRegularRound() {
        try (WholeBrokers cluster = new WholeBrokers(folder).startCluster(1, Map.of("link-sync-interval", "5m"))) {
            old.source.commit("billing", FIRST, CommittedOffset.of(0));
            link(cluster);
            awaitOffset(cluster, "billing", 0);
        }
    }

    @Test
    void topicsAndGroupsThatTheSourceHidesBlockTheLinkUntilItsPatternsLeaveThemOut() {
        try (WholeBrokers cluster = new WholeBrokers(folder).startCluster(1, FAST_ROUNDS);
                GokafkaClient client = client(cluster)) {
            InMemorySource source = link(cluster);
            source.showOnly(
                    topic -> topic.startsWith(FIRST.topic()) && !topic.equals("jobs-denied"),
                    group -> group.startsWith("team-"));
            source.setAccess(
                    new SourceAccess.Acls(
                            List.of(Acl.allow("link", Operation.DESCRIBE, ResourceType.TOPIC, "jobs-denied")
                                    .denied()),
                            List.of()),
                    new SourceAccess.Quotas(Map.of(), List.of()),
                    List.of());
            source.commit("team-billing", FIRST, CommittedOffset.of(3));
            source.commit("other", FIRST, CommittedOffset.of(3));

            LinkScope all = LinkScope.ofTopics("jobs*", "secret", "audit-*");
            assertContains(
                    "Affected patterns: 'audit-*', 'jobs-denied', 'secret'",
                    cluster.retry(new CheckLink(old.contact, all)).obstacles());
            assertContains("The source hides groups", verify(cluster).missing());
            cluster.ask(new PromoteTopics(LINK, List.of("*"), PromoteTopics.Mode.WHEN_CAUGHT_UP));
            Await.until(
                    "the promotion waits",
                    () -> client.links()
                            .describe(LINK)
                            .topics()
                            .getFirst()
                            .toString()
                            .contains("The source hides groups"));

            LinkScope team =
                    new LinkScope(List.of(FIRST.topic()), List.of(), List.of("team-*"), false, false, 0, false, false);
            cluster.retry(new AlterLink(LINK, Optional.empty(), Optional.of(team), OptionalLong.empty()));
            Await.until(
                    "the topic is promoted",
                    () -> client.links().describe(LINK).summary().promoted() == 1);
            assertEquals(3, offset(cluster, "team-billing"));
        }
    }

    @Test
    void groupsThatStartBeforeTheirPositionsAreCopiedWaitForThem() {
        try (WholeBrokers cluster = new WholeBrokers(folder).startCluster(1, FAST_ROUNDS);
                GokafkaClient client = client(cluster)) {
            InMemorySource source = link(cluster);
            cluster.ask(new PauseLink(LINK));
            assertEquals(List.of(), verify(cluster).missing()); // ends the last round
            source.commit("billing", FIRST, CommittedOffset.of(3));
            source.setStartOffset("mailer", FIRST, 4);

            cluster.retry(new FindCoordinator("billing"));
            cluster.retry(new GroupHeartbeat(
                    "billing",
                    "ann",
                    GroupHeartbeat.JOIN,
                    Duration.ofMinutes(1),
                    Optional.of(List.of(FIRST.topic())),
                    Optional.of(List.of())));
            assertEquals(Map.of(), cluster.retry(startOf("new")).offsets());
            assertContains(
                    "waiting for link 'old'",
                    cluster.refusal(startOf("billing")).message());
            assertEquals(
                    Set.of(FIRST),
                    cluster.retry(new FetchOffsets("billing", Optional.of(List.of(FIRST)), Optional.empty(), true))
                            .unstable());
            try (QueueConsumer worker = client.queueConsumer(QueueConfig.of("mailer", FIRST.topic()))) {
                Await.until("the worker has joined", () -> {
                    assertEquals(List.of(), worker.receive(10, Duration.ofMillis(200)));
                    return cluster.retry(new ListGroups()).groups().size() == 2;
                });
                assertEquals(List.of(), worker.receive(10, Duration.ofMillis(500)));

                cluster.ask(new ResumeLink(LINK, List.of(), false));
                awaitOffset(cluster, "billing", 3);
                assertEquals(
                        Set.of(FIRST),
                        cluster.retry(startOf("billing")).offsets().keySet());
                assertEquals(
                        4,
                        worker.receive(1, Duration.ofSeconds(30))
                                .getFirst()
                                .record()
                                .offset());
            }
            assertEquals(List.of(), verify(cluster).missing());

            source.fail(new SourceException.NoAnswer("gone"));
            assertContains(
                    "waiting for link 'old'",
                    cluster.refusal(startOf("unknown")).message());
            Await.until(
                    "the wait is explained",
                    () -> cluster.context().warnings().get().toString().contains("unknown (gone)"));
            cluster.ask(new PromoteTopics(LINK, List.of("*"), PromoteTopics.Mode.FORCE));
            assertEquals(Map.of(), cluster.retry(startOf("unknown")).offsets());
        }
    }

    private static FetchOffsets startOf(String group) {
        return new FetchOffsets(group, Optional.of(List.of(FIRST)));
    }

    @Test
    void aForcedPromotionNamesTheGroupsWithoutACopiedOffset() {
        try (WholeBrokers cluster = new WholeBrokers(folder).startCluster(1, FAST_ROUNDS)) {
            InMemorySource source = link(cluster);
            source.commit("copied", FIRST, CommittedOffset.of(5));
            assertEquals(List.of(), verify(cluster).missing());
            source.failGroup("unread", new SourceException.NoAnswer("two coordinators"));
            source.commit("unread", FIRST, CommittedOffset.of(5));
            source.failGroup("copied", new SourceException.NoAnswer("two coordinators"));
            assertContains("group 'unread'", verify(cluster).missing());
            source.fail(new SourceException.NoAnswer("gone"));

            cluster.ask(new PromoteTopics(LINK, List.of("*"), PromoteTopics.Mode.FORCE));
            try (GokafkaClient client = client(cluster)) {
                Await.until(
                        "the topic is promoted",
                        () -> client.links().describe(LINK).summary().promoted() == 1);
                assertContains(
                        "before starting them: unread.",
                        client.links().describe(LINK).topics().getFirst().note());
            }
        }
    }

    @Test
    void aGroupWithMoreOffsetsThanOneCommitTakesIsCopied() {
        try (WholeBrokers cluster = new WholeBrokers(folder).startCluster(1, FAST_ROUNDS, "group-max-offsets=100")) {
            InMemorySource source = link(cluster);
            source.growTo(FIRST.topic(), 110);
            CommittedOffset large = new CommittedOffset(0, "€".repeat(CommittedOffset.MAX_METADATA), 0);
            IntStream.range(0, 110).forEach(p -> source.commit("wide", new TopicPartition(FIRST.topic(), p), large));

            Await.until("all offsets are copied", () -> offsets(cluster, "wide").size() == 110);
        }
    }

    @Test
    void aQueueFollowsWithItsSettingsAndGoesWithTheSources() {
        try (WholeBrokers cluster = new WholeBrokers(folder).startCluster(1, FAST_ROUNDS)) {
            InMemorySource source = link(cluster);
            source.setStartOffset("mailer", FIRST, 40);
            source.configureGroup("mailer", Map.of(LIMIT, "3", "streams.num.standby.replicas", "1"));
            source.configureGroup("later", Map.of(LIMIT, "4"));
            source.setStartOffset("foreign", new TopicPartition("other", 0), 1);
            source.configureGroup("foreign", Map.of(LIMIT, "4"));
            awaitStart(cluster, 10);
            source.setStartOffset("mailer", FIRST, 4);
            awaitStart(cluster, 4);

            VerifyLink.Result verified = verify(cluster);
            assertEquals(List.of(), verified.missing());
            assertContains("streams.num.standby.replicas for mailer", verified.notes());
            assertEquals(List.of("later", "mailer"), configured(cluster));

            cluster.ask(new PauseLink(LINK));
            source.configureGroup("later", Map.of(LIMIT, "1000000"));
            assertContains(LIMIT + " for later", verify(cluster).missing());
            cluster.ask(new ResumeLink(LINK, List.of(), false));

            source.deleteGroup("mailer");
            List.of("mailer", "later").forEach(group -> source.configureGroup(group, Map.of()));
            Await.until(
                    "the queue and the settings are gone",
                    () -> configured(cluster).isEmpty()
                            && cluster.retry(new ListGroups()).groups().isEmpty());
        }
    }

    @Test
    void theOrderingModeFollowsOnceTheQueueHasNoWorkersHere() {
        try (WholeBrokers cluster = new WholeBrokers(folder).startCluster(1, FAST_ROUNDS)) {
            InMemorySource source = link(cluster);
            cluster.retry(new FindCoordinator("mailer"));
            heartbeat(cluster, ShareGroupHeartbeat.JOIN);
            Map<String, String> settings = Map.of(LIMIT, "3", "share.ordering.mode", "key");
            source.configureGroup("mailer", settings);

            awaitSettings(cluster, Map.of(LIMIT, "3"));
            assertContains("share.ordering.mode for mailer", verify(cluster).missing());

            heartbeat(cluster, ShareGroupHeartbeat.LEAVE);
            awaitSettings(cluster, settings);
        }
    }

    private static void heartbeat(WholeBrokers cluster, int epoch) {
        cluster.retry(
                new ShareGroupHeartbeat("mailer", "ann", epoch, Optional.of(List.of(FIRST.topic())), Optional.empty()));
    }

    private static void awaitSettings(WholeBrokers cluster, Map<String, String> settings) {
        Await.until(
                "the queue has " + settings,
                () -> settings.equals(cluster.context()
                        .kernel()
                        .metadata()
                        .image()
                        .groupConfigs()
                        .get("mailer")));
    }

    @Test
    void aQueueThatWasResetHereIsNotTakenBack() {
        try (WholeBrokers cluster = new WholeBrokers(folder).startCluster(1, FAST_ROUNDS)) {
            InMemorySource source = link(cluster);
            source.setStartOffset("mailer", FIRST, 4);
            awaitStart(cluster, 4);
            cluster.retry(new AlterShareOffsets("mailer", Map.of(FIRST, 7L)));

            assertContains("keep their own positions: mailer", verify(cluster).notes());
            assertEquals(7, start(cluster));
        }
    }

    @Test
    void groupsThatBeganHereAheadOfTheSourceAreMissingUntilTheirOffsetsAreDeleted() {
        try (WholeBrokers cluster = new WholeBrokers(folder).startCluster(1, FAST_ROUNDS)) {
            InMemorySource source = link(cluster);
            cluster.retry(new FindCoordinator("mailer")); // creates the topic of the groups
            cluster.retry(new AlterShareOffsets("mailer", Map.of(FIRST, 10L)));
            cluster.retry(new CommitOffsets("billing", Optional.empty(), Map.of(FIRST, CommittedOffset.of(10))));
            source.setStartOffset("mailer", FIRST, 4);
            source.commit("billing", FIRST, CommittedOffset.of(4));
            assertContains(
                    "'gokafka groups delete-offsets' for: billing, mailer",
                    verify(cluster).missing());

            cluster.retry(new DeleteGroup("mailer"));
            cluster.retry(new DeleteGroup("billing"));
            assertEquals(List.of(), verify(cluster).missing());
            assertEquals(List.of(4L, 4L), List.of(start(cluster), offset(cluster, "billing")));
        }
    }

    @Test
    void jobsThatAnotherGokafkaHasFinishedOutOfOrderAreNotDeliveredAgain(@TempDir Path other) {
        try (WholeBrokers primary = new WholeBrokers(other).startCluster(1);
                WholeBrokers cluster = new WholeBrokers(folder).startCluster(1, FAST_ROUNDS);
                GokafkaClient atPrimary = client(primary);
                GokafkaClient atStandby = client(cluster)) {
            atPrimary.topics().create(FIRST.topic(), 1, 1, Map.of());
            primary.retry(new Produce(FIRST.topic(), 0, Acks.ALL, jobs(), Duration.ofSeconds(20)));
            atPrimary.queues().reset("mailer", Map.of(FIRST, 0L));
            assertEquals(
                    10,
                    work(atPrimary, 10, offset -> offset != 2 && offset != 7).size());
            old.exportFrom(primary);
            link(cluster).setStartOffset("mailer", FIRST, 2);

            cluster.ask(new PromoteTopics(LINK, List.of("*"), PromoteTopics.Mode.WHEN_CAUGHT_UP));
            Await.until(
                    "the topic is promoted",
                    () -> atStandby.links().describe(LINK).summary().promoted() == 1);

            assertEquals(2, atStandby.queues().figures("mailer").getFirst().lag());
            assertEquals(Set.of(2L, 7L), work(atStandby, 2, _ -> true));
        }
    }

    /** Acquires this many distinct jobs, and accepts some of them. */
    private static Set<Long> work(GokafkaClient client, int jobs, LongPredicate accepts) {
        Set<Long> seen = new HashSet<>();
        try (QueueConsumer worker = client.queueConsumer(QueueConfig.of("mailer", FIRST.topic()))) {
            Await.until(jobs + " jobs have come", () -> {
                for (Delivery job : worker.receive(jobs, Duration.ofMillis(200))) {
                    seen.add(job.record().offset());
                    if (accepts.test(job.record().offset())) {
                        assertTrue(Await.result(job.accept()).isConfirmed());
                    }
                }
                return seen.size() >= jobs;
            });
        }
        return seen;
    }

    private static GokafkaClient client(WholeBrokers cluster) {
        return GokafkaClient.connect(ClientConfig.of(cluster.address("grpc").toString()));
    }

    private static RecordBatch jobs() {
        return TestBatches.plain(
                IntStream.range(0, 10).mapToObj(Integer::toString).toArray(String[]::new));
    }

    private InMemorySource link(WholeBrokers cluster) {
        old.source.createTopic(FIRST.topic(), 1, Map.of("retention.ms", "-1"));
        old.source.append(FIRST, jobs());
        cluster.ask(new CreateLink(LINK, old.contact, LinkScope.ofTopics(FIRST.topic()), 0));
        Await.until(
                "the records are copied",
                () -> cluster.retry(new DescribeLinks(Optional.of(LINK))).links().getFirst().topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .anyMatch(partition -> partition.end() == 10));
        return old.source;
    }

    private static VerifyLink.Result verify(WholeBrokers cluster) {
        return cluster.retry(new VerifyLink(LINK, List.of("*")));
    }

    private static List<String> configured(WholeBrokers cluster) {
        return cluster.retry(new ListConfiguredGroups()).groups();
    }

    private static Map<TopicPartition, CommittedOffset> offsets(WholeBrokers cluster, String group) {
        return cluster.retry(new FetchOffsets(group, Optional.empty())).offsets();
    }

    private static long offset(WholeBrokers cluster, String group) {
        return offsets(cluster, group)
                .getOrDefault(FIRST, CommittedOffset.of(-1))
                .offset();
    }

    private static void awaitOffset(WholeBrokers cluster, String group, long offset) {
        Await.until(group + " has offset " + offset, () -> offset(cluster, group) == offset);
    }

    private static long start(WholeBrokers cluster) {
        return cluster.retry(new DescribeShareOffsets("mailer", Optional.of(List.of(FIRST))))
                .partitions()
                .getFirst()
                .startOffset();
    }

    private static void awaitStart(WholeBrokers cluster, long offset) {
        Await.until("the queue starts at " + offset, () -> start(cluster) == offset);
    }

    private static void assertContains(String part, Object whole) {
        assertTrue(whole.toString().contains(part), whole::toString);
    }
}
