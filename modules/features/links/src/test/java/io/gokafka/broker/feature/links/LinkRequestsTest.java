package io.gokafka.broker.feature.links;

import static io.gokafka.broker.feature.links.LinkedSource.FAST_ROUNDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.AlterLink;
import io.gokafka.api.request.AlterQuotas;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.CheckLink;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.CreateLink;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DeleteLink;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.DescribeLinks;
import io.gokafka.api.request.DescribeLinks.State;
import io.gokafka.api.request.DescribeProducers;
import io.gokafka.api.request.DescribeQuotas;
import io.gokafka.api.request.DescribeStatus;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.LinkScope;
import io.gokafka.api.request.PauseLink;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.PromoteTopics;
import io.gokafka.api.request.PromoteTopics.Mode;
import io.gokafka.api.request.ResumeLink;
import io.gokafka.api.request.VerifyCopy;
import io.gokafka.api.request.VerifyLink;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.api.source.SourceAccess;
import io.gokafka.api.source.SourceBroker;
import io.gokafka.api.source.SourceException;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.broker.lifecycle.WholeBrokers;
import io.gokafka.common.request.ImportState;
import io.gokafka.tck.consensus.Await;
import io.gokafka.tck.source.InMemorySource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Links as an operator uses them, on whole brokers. */
@Tag("slow")
final class LinkRequestsTest {
    private static final String LINK = "old";
    private static final String TOPIC = "orders";
    private static final TopicPartition FIRST = new TopicPartition(TOPIC, 0);

    @TempDir
    private Path folder;

    @AutoClose
    private final LinkedSource old = new LinkedSource();

    @Test
    void aLinkFollowsItsSourceAndRefusesWhatWouldBreakACopy() throws IOException {
        try (WholeBrokers cluster = new WholeBrokers(folder).startCluster(1, FAST_ROUNDS)) {
            InMemorySource source = old.source;
            source.createTopic(TOPIC, 1, Map.of("retention.ms", "-1", "remote.copy.lag", "5"));
            source.createTopic("own", 1, Map.of());
            source.append(FIRST, TestBatches.plain("a", "b"));
            cluster.ask(new CreateTopic("own", 1, 1, Map.of(), false));

            CheckLink.Result plan = cluster.ask(new CheckLink(old.contact, LinkScope.ofTopics("*")));
            assertEquals(2, plan.topics().getFirst().offsets());
            assertContains("remote.copy.lag=5", plan.notes());
            assertContains("does not report its settings", plan.unchecked());
            source.setBroker(new SourceBroker(
                    SourceBroker.WithoutAcl.DENIED,
                    Optional.empty(),
                    List.of(),
                    Map.of("transaction.max.timeout.ms", "3600000")));
            assertContains(
                    "Set transaction-max-timeout",
                    cluster.ask(new CheckLink(old.contact, LinkScope.ofTopics("*")))
                            .differences());
            LinkScope pairs = new LinkScope(List.of(TOPIC), List.of(), List.of(), false, false, 2, false, false);
            assertContains(
                    "'gokafka topics alter orders --replication-factor 3'",
                    cluster.ask(new CheckLink(old.contact, pairs)).notes());
            assertContains("already exist in this cluster: own", cluster.refusal(create("*")));
            assertContains("no topic can match", cluster.refusal(create("^orders$")));
            cluster.ask(create("ord*"));
            assertEquals(ErrorCode.LINK_EXISTS, cluster.refusal(create("ord*")).code());
            assertEquals(
                    ErrorCode.UNKNOWN_LINK,
                    cluster.refusal(new PauseLink("other")).code());
            awaitEnd(cluster, 2);
            assertEquals(1, cluster.ask(new VerifyCopy(TOPIC, 0, 0)).batches());

            source.growTo(TOPIC, 2);
            source.configure(TOPIC, "retention.bytes", "5000000");
            Await.until(
                    "the partition and the setting are followed",
                    () -> cluster.metadata().topics().stream()
                            .anyMatch(topic -> topic.partitions().size() == 2
                                    && topic.configs().containsValue("5000000")));
            assertContains("read-only mirror", cluster.refusal(new CreatePartitions(TOPIC, 3, List.of(), false)));
            assertContains("read-only mirror", cluster.refusal(new AlterTopicConfig(TOPIC, List.of(), true, false)));
            assertContains("--delete-copies", cluster.refusal(new DeleteLink(LINK, false)));
            assertEquals(1, cluster.ask(new DescribeStatus()).links().getFirst().copies());
            String metrics = cluster.page("/metrics");
            Stream.of("lag", "problems", "partitions_stopped") // the alerts use these
                    .forEach(name -> assertContains("gokafka_link_" + name + "{link=\"old\"} 0", metrics));
            assertContains("\"links\":[{\"name\":\"old\"", cluster.page("/api/v1/overview"));

            cluster.ask(new DeleteLink(LINK, true));
            assertEquals(
                    ErrorCode.UNKNOWN_TOPIC,
                    cluster.refusal(new DeleteTopic(TOPIC)).code());
        }
        String audit = Files.readString(folder.resolve("node0/audit.log"));
        assertContains("link 'old' with its copies", audit);
        assertFalse(audit.contains("open-sesame"), audit);
    }

    @Test
    void aPromotionWaitsForTheLastOffsetsAndSurvivesTheMetadatasLeader() {
        try (WholeBrokers cluster = new WholeBrokers(folder).startCluster(3, FAST_ROUNDS)) {
            InMemorySource source = link(cluster);
            source.commit("readers", FIRST, CommittedOffset.of(9));
            Await.until(
                    "the offset is copied up to the copy's end",
                    () -> committed(cluster).equals(List.of(1L)));
            source.setUnstable("readers", true);

            cluster.ask(new PromoteTopics(LINK, List.of("*"), Mode.WHEN_CAUGHT_UP));
            Await.until("the promotion waits", () -> topic(cluster).note().contains("offsets of group 'readers'"));
            cluster.stopMetadataLeader();
            source.append(FIRST, TestBatches.plain("b", "c"));
            source.commit("readers", FIRST, new CommittedOffset(2, "note", 0));
            source.setUnstable("readers", false);

            assertEquals("", awaitPromoted(cluster));
            assertEquals(List.of(2L), committed(cluster));
            assertEquals(3, produce(cluster));
        }
    }

    @Test
    void aForcedPromotionSaysWhatIsLostAndLateOffsetsAreRefused() {
        try (WholeBrokers cluster = new WholeBrokers(folder).startCluster(1, FAST_ROUNDS)) {
            InMemorySource source = link(cluster);
            cluster.retry(new FindCoordinator("readers"));
            cluster.retry(offsets(cluster, 1, 7));
            assertEquals(
                    ErrorCode.FENCED_TERM,
                    cluster.refusal(offsets(cluster, 0, 6)).code());
            source.fail(FIRST, new SourceException.NoAnswer("no leader"));
            source.append(FIRST, TestBatches.plain("b", "c"));
            cluster.ask(new PromoteTopics(LINK, List.of(TOPIC), Mode.WHEN_CAUGHT_UP));
            Await.until("the promotion waits", () -> topic(cluster).note().contains("no leader"));
            cluster.ask(new PromoteTopics(LINK, List.of(TOPIC), Mode.CANCEL));
            assertEquals(State.COPYING, topic(cluster).state());

            cluster.ask(new PromoteTopics(LINK, List.of(TOPIC), Mode.FORCE));

            assertContains("after the last contact are lost", awaitPromoted(cluster));
            assertEquals(1, produce(cluster));
            assertEquals(
                    ErrorCode.UNKNOWN_TOPIC,
                    cluster.refusal(offsets(cluster, 0, 8)).code());
            assertEquals(List.of(1L), committed(cluster));
        }
    }

    @Test
    void aPromotionNamesATopicThatTheSourceDoesNotList() {
        try (WholeBrokers cluster = new WholeBrokers(folder).startCluster(1, FAST_ROUNDS)) {
            link(cluster).unlistTopic(TOPIC);
            cluster.ask(new PromoteTopics(LINK, List.of(TOPIC), Mode.FORCE));
            assertContains("for topics that the source does not list: " + TOPIC, awaitPromoted(cluster));
        }
    }

    @Test
    void aPromotionNamesAGroupThatHasReadFurtherHere() {
        try (WholeBrokers cluster = new WholeBrokers(folder).startCluster(1, FAST_ROUNDS)) {
            link(cluster).commit("readers", FIRST, CommittedOffset.of(0));
            Await.until("the offset is copied", () -> committed(cluster).equals(List.of(0L)));
            cluster.ask(
                    new CommitOffsets("readers", Optional.empty(), Map.of(FIRST, new CommittedOffset(1, "", 0, 1))));

            cluster.ask(new PromoteTopics(LINK, List.of(TOPIC), Mode.WHEN_CAUGHT_UP));
            assertContains(
                    "further ahead on this cluster than in the source keep their own offsets: readers",
                    awaitPromoted(cluster));
            assertEquals(List.of(1L), committed(cluster));
        }
    }

    @Test
    void theTopicsOfOneCommandArePromotedAllOrNoneAndTheSourceIsWatchedAfterwards() {
        try (WholeBrokers cluster = new WholeBrokers(folder).startCluster(1, FAST_ROUNDS)) {
            InMemorySource source = linkOf(cluster, "orders*");
            TopicPartition held = new TopicPartition("orders-out", 0);
            source.createTopic(held.topic(), 1, Map.of());
            source.fail(held, new SourceException.NoAnswer("no leader"));

            cluster.ask(new PromoteTopics(LINK, List.of("*"), Mode.WHEN_CAUGHT_UP));
            Await.until(
                    "the other topic is waited for", () -> topic(cluster).note().contains("with orders-out"));
            assertEquals(
                    List.of(TOPIC, held.topic()),
                    cluster.ask(new PromoteTopics(LINK, List.of(held.topic()), Mode.CANCEL))
                            .topics());
            assertEquals(State.COPYING, topic(cluster).state());

            source.heal();
            cluster.ask(new PromoteTopics(LINK, List.of("*"), Mode.WHEN_CAUGHT_UP));
            assertEquals("", awaitPromoted(cluster));
            Await.until(
                    "both topics are promoted",
                    () -> link(cluster, LINK).summary().promoted() == 2);
            assertEquals(List.of(), verify(cluster).missing());

            source.append(FIRST, TestBatches.plain("late", "later"));
            assertContains("2 offsets missing from this topic", verify(cluster).missing());
            Await.until("the status tells", () -> topic(cluster).needsOperator());
            assertEquals(2, link(cluster, LINK).summary().lag());

            source.growTo(TOPIC, 2);
            source.append(new TopicPartition(TOPIC, 1), TestBatches.plain("in a new partition"));
            assertContains("3 offsets missing from this topic", verify(cluster).missing());
            cluster.ask(new CreatePartitions(TOPIC, 2, List.of(), false));
            Await.until(
                    "the partition here does not hide the lack",
                    () -> verify(cluster).missing().size() == 1);
            assertContains("3 offsets missing from this topic", verify(cluster).missing());
            source.deleteTopic(TOPIC);
            source.createTopic(TOPIC, 1, Map.of());
            source.append(FIRST, TestBatches.plain("in a new topic"));
            assertContains("1 offset missing from this topic", verify(cluster).missing());
        }
    }

    @Test
    void aTopicThatTheSourceHasDeletedIsNamedAndNothingWaitsForIt() {
        try (WholeBrokers cluster = new WholeBrokers(folder).startCluster(1, FAST_ROUNDS)) {
            old.source.createTopic("orders-test", 1, Map.of());
            InMemorySource source = linkOf(cluster, "orders*");
            Await.until(
                    "both topics are copied",
                    () -> link(cluster, LINK).summary().copies() == 2);
            source.deleteTopic("orders-test");

            VerifyLink.Result verified = verify(cluster);
            assertContains("orders-test is not being copied: the source has deleted the topic", verified.missing());
            assertEquals(List.of(new VerifyLink.End(TOPIC, 0, 1)), verified.ends());
            assertContains(
                    "no topics were promoted because topic 'orders-test'",
                    cluster.refusal(new PromoteTopics(LINK, List.of("*"), Mode.WHEN_CAUGHT_UP)));
            assertEquals(State.COPYING, topic(cluster).state());
        }
    }

    @Test
    void aCopyRemembersNoProducerOfItsSourceAndOwnProducersHaveOtherIds() {
        try (WholeBrokers cluster = new WholeBrokers(folder).startCluster(1, FAST_ROUNDS)) {
            InMemorySource source = link(cluster);
            for (long producer = 0; producer < 20; producer++) {
                source.append(
                        FIRST,
                        new RecordBatchBuilder(64)
                                .producer(producer, (short) 0, 0)
                                .append(1, null, new byte[1], List.of())
                                .build());
            }
            awaitEnd(cluster, 21);

            assertEquals(List.of(), cluster.ask(new DescribeProducers(TOPIC, 0)).producers());
            assertTrue(cluster.ask(new InitProducer()).producerId() >= 1L << 39);
        }
    }

    @Test
    void aGapStopsAPartitionUntilItIsAccepted() {
        try (WholeBrokers cluster = new WholeBrokers(folder).startCluster(1, FAST_ROUNDS)) {
            InMemorySource source = link(cluster);
            source.fail(new SourceException.NoAnswer("the network is down"));
            Await.until(
                    "the status tells",
                    () -> link(cluster, LINK).summary().attention().toString().contains("network"));
            source.append(FIRST, TestBatches.plain("b"));
            source.append(FIRST, TestBatches.plain("c"));
            source.deleteBefore(FIRST, 2);
            source.heal();
            Await.until(
                    "the partition stops", () -> link(cluster, LINK).summary().stoppedPartitions() == 1);

            assertEquals(
                    List.of(FIRST),
                    cluster.ask(new ResumeLink(LINK, List.of(), true)).acceptedGaps());

            awaitEnd(cluster, 3);
        }
    }

    @Test
    void quotasAreCopiedOnRequestAndMissingRightsAtTheSourceStandInTheWay() {
        try (WholeBrokers cluster = new WholeBrokers(folder).startCluster(1, FAST_ROUNDS)) {
            InMemorySource source = link(cluster);
            Map<QuotaEntity, Map<QuotaType, Double>> quotas = Map.of(
                    new QuotaEntity(Optional.of("ann"), Optional.empty()), Map.of(QuotaType.PRODUCER_BYTE_RATE, 1e6));
            source.setAccess(
                    new SourceAccess.Acls(List.of(), List.of()),
                    new SourceAccess.Quotas(quotas, List.of()),
                    List.of("ann"));
            source.createTopic("secret", 1, Map.of());
            source.fail(
                    new TopicPartition("secret", 0),
                    new SourceException.Refused(SourceException.Reason.RIGHTS, "may not read"));
            CheckLink.Result plan = cluster.ask(new CheckLink(old.contact, LinkScope.ofTopics("secret")));
            assertContains("may not read", plan.obstacles());
            assertEquals(List.of("ann"), plan.users());

            LinkScope scope = new LinkScope(List.of(TOPIC), List.of(), List.of(), false, true, 0, false, false);
            cluster.ask(new AlterLink(LINK, Optional.empty(), Optional.of(scope), OptionalLong.empty()));

            Await.until(
                    "the quota is copied",
                    () -> cluster.ask(new DescribeQuotas()).quotas().equals(quotas));

            QuotaEntity own = new QuotaEntity(Optional.of("bob"), Optional.empty());
            cluster.ask(new AlterQuotas(own, Map.of(QuotaType.PRODUCER_BYTE_RATE, 5.0), List.of(), false));
            source.setAccess(
                    new SourceAccess.Acls(List.of(), List.of()),
                    new SourceAccess.Quotas(Map.of(), List.of()),
                    List.of());
            Await.until(
                    "only the copied quota is removed",
                    () -> cluster.ask(new DescribeQuotas()).quotas().keySet().equals(Set.of(own)));
        }
    }

    @Test
    void aSourceThatReturnsAfterAFailoverOverwritesNothing() {
        try (WholeBrokers cluster = new WholeBrokers(folder).startCluster(1, FAST_ROUNDS)) {
            QuotaEntity bob = new QuotaEntity(Optional.of("bob"), Optional.empty());
            AlterQuotas own = new AlterQuotas(bob, Map.of(QuotaType.PRODUCER_BYTE_RATE, 5.0), List.of(), false);
            cluster.ask(own);
            old.source.createTopic(TOPIC, 1, Map.of());
            LinkScope all = new LinkScope(List.of("*"), List.of(), List.of(), false, true, 0, false, true);
            cluster.ask(new CreateLink(LINK, old.contact, all, 0));
            assertEquals(List.of(), verify(cluster).missing());
            Await.until(
                    "the quota is overwritten",
                    () -> cluster.ask(new DescribeQuotas()).quotas().isEmpty());

            cluster.ask(new PromoteTopics(LINK, List.of("*"), Mode.FORCE));
            awaitPromoted(cluster);
            cluster.ask(own);
            old.source.setAccess(
                    new SourceAccess.Acls(List.of(), List.of()),
                    new SourceAccess.Quotas(Map.of(bob, Map.of(QuotaType.PRODUCER_BYTE_RATE, 9.0)), List.of()),
                    List.of());
            old.source.createTopic("unseen", 1, Map.of());

            assertContains("not copied after a failover", verify(cluster).notes());
            assertEquals(
                    Map.of(bob, own.set()), cluster.ask(new DescribeQuotas()).quotas());
        }
    }

    private static VerifyLink.Result verify(WholeBrokers cluster) {
        return cluster.retry(new VerifyLink(LINK, List.of("*")));
    }

    private InMemorySource link(WholeBrokers cluster) {
        return linkOf(cluster, TOPIC);
    }

    private InMemorySource linkOf(WholeBrokers cluster, String topics) {
        old.source.createTopic(TOPIC, 1, Map.of("retention.ms", "-1"));
        old.source.append(FIRST, TestBatches.plain("a"));
        cluster.ask(create(topics));
        awaitEnd(cluster, 1);
        return old.source;
    }

    private CreateLink create(String topics) {
        return new CreateLink(LINK, old.contact, LinkScope.ofTopics(topics), 0);
    }

    /** The request with which a link stores the group's offset in some round. */
    private static ImportState offsets(WholeBrokers cluster, long offset, long round) {
        UUID id = cluster.metadata().topics().stream()
                .filter(topic -> topic.name().equals(TOPIC))
                .findFirst()
                .orElseThrow()
                .id();
        byte[] data = new ByteWriter()
                .partitions(new TreeSet<>(List.of(FIRST)))
                .number(offset)
                .text("")
                .number(-1)
                .number(0)
                .partitions(new TreeSet<>())
                .toBytes();
        return new ImportState("offsets", "readers", data, List.of(id), 99, round);
    }

    private static DescribeLinks.Link link(WholeBrokers cluster, String name) {
        return cluster.retry(new DescribeLinks(Optional.of(name))).links().getFirst();
    }

    private static DescribeLinks.Topic topic(WholeBrokers cluster) {
        return Await.value(
                "the copy exists", () -> link(cluster, LINK).topics().stream().findFirst());
    }

    private static void awaitEnd(WholeBrokers cluster, long end) {
        Await.until(
                "the copy ends at " + end,
                () -> topic(cluster).partitions().stream().anyMatch(each -> each.end() == end));
    }

    private static String awaitPromoted(WholeBrokers cluster) {
        Await.until("the topic is promoted", () -> topic(cluster).state() == State.PROMOTED);
        return topic(cluster).note();
    }

    private static List<Long> committed(WholeBrokers cluster) {
        return cluster.retry(new FetchOffsets("readers", Optional.empty())).offsets().values().stream()
                .map(CommittedOffset::offset)
                .toList();
    }

    private static long produce(WholeBrokers cluster) {
        return cluster.retry(new Produce(TOPIC, 0, Acks.ALL, TestBatches.plain("own"), Duration.ofSeconds(20)))
                .baseOffset();
    }

    private static void assertContains(String part, Object whole) {
        assertTrue(whole.toString().contains(part), whole::toString);
    }
}
