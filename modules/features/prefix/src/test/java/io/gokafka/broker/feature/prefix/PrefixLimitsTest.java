package io.gokafka.broker.feature.prefix;

import static io.gokafka.api.request.PrefixLimit.MAX_BYTES;
import static io.gokafka.api.request.PrefixLimit.MAX_PARTITIONS;
import static io.gokafka.api.request.PrefixLimit.MAX_RETENTION;
import static io.gokafka.api.request.PrefixLimit.MIN_REPLICATION_FACTOR;
import static io.gokafka.broker.lifecycle.WholeBrokers.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.AlterAcls;
import io.gokafka.api.request.AlterBrokerConfig;
import io.gokafka.api.request.AlterPrefixLimits;
import io.gokafka.api.request.AlterReplicationFactor;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.CheckPrefixLimits;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DeleteRecords;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.DescribePrefixLimits;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.PrefixLimit;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.ReassignPartition;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.Response;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import io.gokafka.broker.compaction.CompactionRate;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.broker.lifecycle.WholeBrokers;
import io.gokafka.broker.partition.Partition;
import io.gokafka.broker.request.Kernel;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.tck.consensus.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits of prefixes on one broker. Each test has its own broker. */
@Tag("slow")
final class PrefixLimitsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final long DAY = Duration.ofDays(1).toMillis();

    private final String prefix = "shop.";
    private final String orders = prefix + "orders";

    @AutoClose
    private final WholeBrokers broker;

    private final Kernel kernel;

    PrefixLimitsTest(@TempDir Path folder) {
        broker = new WholeBrokers(folder).startCluster(1, "security=allowed", "auto-create-topics=false");
        kernel = broker.context().kernel();
        Await.until("the feature level", () -> kernel.metadata().image().level().includes(FeatureLevel.NEWEST));
    }

    @Test
    void partitionsAreCountedOverAllTopicsOfEachPrefix() {
        limit(prefix, MAX_PARTITIONS, 3);
        limit(orders, MAX_PARTITIONS, 100);
        ask(topic(orders, 2));

        assertLimited(
                "from 2 to 4 partitions, but max-partitions for prefix '" + prefix + "*' is 3", topic(prefix + "b", 2));
        assertLimited("An administrator can", new CreateTopic(prefix + "b", 2, 1, Map.of(), true));
        assertLimited("from 2 to 4", new CreatePartitions(orders, 4, List.of(), false));
        assertEquals(2, described().partitions());

        ask(new CreatePartitions(orders, 3, List.of(), false));
        assertRefused(ErrorCode.TOPIC_EXISTS, orders, () -> ask(topic(orders, 1)));
        ask(topic("shop", 1));
        assertTrue(broker.page("/metrics").contains("gokafka_prefix_partitions{prefix=\"" + prefix + "*\"} 3\n"));
        assertTrue(broker.page("/metrics").contains("gokafka_prefix_max_partitions{prefix=\"" + orders + "*\"} 100\n"));

        ask(new DeleteTopic(orders));
        ask(topic(prefix + "b", 2));
    }

    @Test
    void creationsAtTheSameTimeDoNotPassTheLimitTogether() {
        limit(prefix, MAX_PARTITIONS, 2);
        List<CompletableFuture<Boolean>> created = IntStream.range(0, 10)
                .mapToObj(i -> kernel.router()
                        .submit(topic(prefix + i, 1), RequestContext.LOCAL)
                        .handle((_, fault) -> fault == null))
                .toList();

        assertEquals(2, created.stream().filter(Await::result).count());
    }

    @Test
    void retentionWaitsForQueuesOnlyUpToTheLowestLimit() {
        limit(prefix, MAX_RETENTION, 8 * DAY);
        limit(orders, MAX_RETENTION, 9 * DAY);

        assertEquals(8 * DAY, kernel.metadata().image().maxRetentionMillis(orders));
        assertEquals(Long.MAX_VALUE, kernel.metadata().image().maxRetentionMillis("other"));
    }

    @Test
    void retentionIsLimitedHoweverItIsSet() {
        limit(prefix, MAX_RETENTION, 8 * DAY);
        ask(topic(orders, 1));

        assertLimited("for 9d", setting(orders, "retention.ms", "9d"));
        assertLimited("forever", setting(orders, "retention.ms", "-1"));
        assertLimited("forever", setting(orders, "cleanup.policy", ""));
        for (Optional<BrokerId> owner : List.of(Optional.<BrokerId>empty(), Optional.of(kernel.self()))) {
            assertLimited(
                    orders,
                    new AlterBrokerConfig(
                            owner, setting("", "log.retention.ms", "-1").changes(), false, false));
        }

        limit(prefix, MAX_RETENTION, DAY);
        ask(setting(orders, "retention.ms", "1d"));
        assertLimited("for 7d", new AlterTopicConfig(orders, List.of(), true, false));
        assertLimited("for 7d", topic(prefix + "b", 1));
        ask(new CreateTopic(prefix + "b", 1, 1, Map.of("cleanup.policy", "compact"), false));
    }

    @ParameterizedTest
    @CsvSource({"retention.ms, 9d", "segment.ms, 30d", "delivery.delay.ms, 2d", "message.timestamp.after.max.ms, 30d"})
    void retentionIsLimitedWhicheverSettingExtendsIt(String name, String value) {
        limit(prefix, MAX_RETENTION, 8 * DAY);
        String timestamps = name.startsWith("delivery") ? "LogAppendTime" : "CreateTime";
        ask(new CreateTopic(orders, 1, 1, Map.of("message.timestamp.type", timestamps), false));

        assertLimited(name, setting(orders, name, value));
        assertLimited(
                name,
                new CreateTopic(prefix + "b", 1, 1, Map.of("message.timestamp.type", timestamps, name, value), false));
    }

    /** The remedies are those of the refusal's message and of the runbook. */
    @ParameterizedTest
    @ValueSource(strings = {"raise the limit", "delete records", "delete the topic", "retention.ms", "retention.bytes"})
    void eachRemedyReopensAFullPrefix(String remedy) {
        String other = prefix + "other";
        ask(topic(orders, 1));
        ask(topic(other, 1));
        long now = System.currentTimeMillis();
        for (long age : List.of(5 * DAY, 5 * DAY, 0L)) {
            ask(write(orders, RecordBatchBuilder.single(now - age, null, new byte[3_000], List.of())));
        }
        limit(prefix, MAX_BYTES, 8_000);
        Await.until("the prefix is full", () -> described().isFull());

        switch (remedy) {
            case "raise the limit" -> limit(prefix, MAX_BYTES, 80_000);
            case "delete records" -> ask(new DeleteRecords(orders, 0, 2, TIMEOUT));
            case "delete the topic" -> ask(new DeleteTopic(orders));
            default -> ask(setting(orders, remedy, remedy.endsWith("ms") ? "1d" : "2KiB"));
        }

        Await.until("the prefix has room", () -> {
            kernel.hosted().find(orders, 0).ifPresent(log -> ((Partition) log).maintain());
            return !described().isFull();
        });
        ask(write(other, TestBatches.plain("a")));
        if (remedy.startsWith("retention")) {
            assertEquals(
                    2,
                    ask(new ListOffsets(orders, 0, new ListOffsets.Query.Earliest()))
                            .offset());
        }
    }

    @Test
    void anOlderTopicIsServedAndNamedAndMayMoveTowardsTheLimits() {
        ask(topic(orders, 2));
        ask(new AlterPrefixLimits(
                prefix, Map.of(MAX_PARTITIONS, 1L, MAX_RETENTION, DAY, MIN_REPLICATION_FACTOR, 3L), List.of(), false));

        assertEquals(0, ask(write(orders, TestBatches.plain("a"))).baseOffset());
        ask(setting(orders, "retention.ms", "3d"));
        assertLimited("for 4d", setting(orders, "retention.ms", "4d"));
        assertEquals(2, described().violations().size());
    }

    @Test
    void theReplicationFactorCannotBeLowered() {
        limit(prefix, MIN_REPLICATION_FACTOR, 2);
        List<BrokerId> alone = List.of(kernel.self());

        assertLimited("factor 1", topic(orders, 1));
        assertLimited("factor 1", new CreateTopic(orders, 0, 0, Map.of(), false, List.of(alone)));
        ask(new CreateTopic(orders, 1, 0, Map.of(), false));
        assertLimited("factor 1", new AlterReplicationFactor(orders, 1, false));
        assertLimited("factor 1", new ReassignPartition(orders, 0, Optional.of(alone)));
    }

    @Test
    void aFullPrefixAcknowledgesARetryAndOpensAfterADeletion() {
        limit(prefix, MAX_BYTES, 5_000);
        ask(topic(orders, 1));
        long producer = ask(new InitProducer()).producerId();
        String large = "x".repeat(6_000);
        ask(write(orders, TestBatches.by(producer, 0, large)));
        Await.until("the prefix is full", () -> described().isFull());

        assertLimited("the prefix holds 6,", write(orders, TestBatches.by(producer, 1, "b")));
        assertEquals(0, ask(write(orders, TestBatches.by(producer, 0, large))).baseOffset());
        assertTrue(broker.context()
                .warnings()
                .get()
                .toString()
                .contains("'" + prefix + "*' is not accepting new records"));

        ask(new DeleteRecords(orders, 0, 1, TIMEOUT));
        Await.until("the prefix has room", () -> !described().isFull());
        // No client repeats the refused batch, so the batch behind it must not be told to wait.
        assertRefused(
                ErrorCode.OUT_OF_ORDER_SEQUENCE,
                "instead of the expected 1",
                () -> ask(write(orders, TestBatches.by(producer, 2, "c"))));
        assertEquals(1, ask(write(orders, TestBatches.by(producer, 1, "b"))).baseOffset());
    }

    @Test
    void compactionOpensAFullPrefixWithoutNewRecords() {
        ask(new CreateTopic(orders, 1, 1, Map.of("cleanup.policy", "compact"), false));
        for (int i = 0; i < 3; i++) {
            ask(write(orders, RecordBatchBuilder.single(0, new byte[] {'k'}, new byte[3_000], List.of())));
        }
        limit(prefix, MAX_BYTES, 5_000);
        Await.until("the prefix is full", () -> described().isFull());

        Await.until("the prefix has room", () -> {
            partition(orders).maintain();
            var _ = partition(orders).compact(1 << 20, CompactionRate.of(Long.MAX_VALUE), () -> false);
            return !described().isFull();
        });
    }

    @Test
    void aCheckCountsItsTopicsTogetherUnderTheChangedLimits() {
        limit(prefix, MAX_PARTITIONS, 3);
        List<CheckPrefixLimits.Topic> both = Stream.of("a", "b")
                .map(name -> new CheckPrefixLimits.Topic(prefix + name, 2, 0, Map.of(), false))
                .toList();

        assertEquals(
                prefix + "b",
                ask(new CheckPrefixLimits(List.of(), both))
                        .violation()
                        .orElseThrow()
                        .topic());
        assertEquals(
                Optional.empty(),
                ask(new CheckPrefixLimits(List.of(change(prefix, MAX_PARTITIONS, 4)), both))
                        .violation());
        assertEquals(OptionalLong.of(3), described().limit(MAX_PARTITIONS));
    }

    @Test
    void aTeamSeesItsOwnLimitsAndCannotChangeThem() {
        limit(prefix, MAX_PARTITIONS, 3);
        limit("other", MAX_PARTITIONS, 3);
        ask(new AlterAcls(
                Stream.of(prefix + "*", "other")
                        .map(name -> Acl.allow("ann", Operation.ALL, ResourceType.TOPIC, name))
                        .toList(),
                List.of()));

        assertEquals(
                List.of(prefix),
                broker.callAs("ann", new DescribePrefixLimits()).prefixes().stream()
                        .map(DescribePrefixLimits.Prefix::prefix)
                        .toList());
        assertRefused(ErrorCode.CLUSTER_DENIED, "alter", () -> broker.callAs("ann", change(prefix, MAX_PARTITIONS, 9)));
    }

    @Test
    void wrongLimitsAreRefused() {
        assertRefused(ErrorCode.INVALID_REQUEST, "invalid topic prefix", () -> limit("a*b", MAX_BYTES, 1));
        assertRefused(ErrorCode.INVALID_REQUEST, "at least 0", () -> limit(prefix, MAX_BYTES, -1));
        assertRefused(ErrorCode.INVALID_REQUEST, "at least 1", () -> limit(prefix, MAX_RETENTION, 0));
        assertEquals(List.of(), ask(new DescribePrefixLimits()).prefixes());
    }

    private DescribePrefixLimits.Prefix described() {
        return ask(new DescribePrefixLimits()).prefixes().stream()
                .filter(each -> each.prefix().equals(prefix))
                .findFirst()
                .orElseThrow();
    }

    private void limit(String name, PrefixLimit kind, long value) {
        ask(change(name, kind, value));
    }

    private static AlterPrefixLimits change(String name, PrefixLimit kind, long value) {
        return new AlterPrefixLimits(name, Map.of(kind, value), List.of(), false);
    }

    private static CreateTopic topic(String name, int partitions) {
        return new CreateTopic(name, partitions, 1, Map.of(), false);
    }

    private static Produce write(String topic, RecordBatch batch) {
        return new Produce(topic, 0, Acks.ALL, batch, TIMEOUT);
    }

    private void assertLimited(String cause, Request<?> request) {
        assertRefused(ErrorCode.STATE_LIMIT_REACHED, cause, () -> ask(request));
    }

    private <R extends Response> R ask(Request<R> request) {
        return broker.call(request);
    }

    private static AlterTopicConfig setting(String topic, String name, String value) {
        return new AlterTopicConfig(
                topic,
                List.of(new AlterTopicConfig.Change(name, AlterTopicConfig.Operation.SET, Optional.of(value))),
                false,
                false);
    }

    private Partition partition(String topic) {
        return (Partition) kernel.hosted().find(topic, 0).orElseThrow();
    }
}
