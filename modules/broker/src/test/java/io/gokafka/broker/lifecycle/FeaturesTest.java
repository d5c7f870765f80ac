package io.gokafka.broker.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerInfo;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.CreateBackup;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DescribeBalance;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.DescribeLinks;
import io.gokafka.api.request.DescribePrefixLimits;
import io.gokafka.api.request.DescribeQueues;
import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.DescribeStatus;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ExportState;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.FindTransactionCoordinator;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.JoinTransaction;
import io.gokafka.api.request.ListGroups;
import io.gokafka.api.request.ListSchedules;
import io.gokafka.api.request.ListTransactions;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.Response;
import io.gokafka.broker.config.SecurityKeys;
import io.gokafka.broker.coordinator.CoordinatorErrors;
import io.gokafka.broker.extension.BrokerFeature;
import io.gokafka.broker.extension.ProbeFeature;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.broker.feature.BuiltInFeatures;
import io.gokafka.broker.feature.backups.BackupsFeature;
import io.gokafka.broker.feature.balance.BalanceFeature;
import io.gokafka.broker.feature.group.GroupFeature;
import io.gokafka.broker.feature.links.LinksFeature;
import io.gokafka.broker.feature.management.ManagementFeature;
import io.gokafka.broker.feature.prefix.PrefixFeature;
import io.gokafka.broker.feature.schedule.ScheduleFeature;
import io.gokafka.broker.feature.schema.SchemaFeature;
import io.gokafka.broker.feature.share.ShareFeature;
import io.gokafka.broker.feature.transaction.TransactionFeature;
import io.gokafka.broker.hosting.MissingFeature;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.MetadataAccess;
import io.gokafka.broker.plugin.Plugins;
import io.gokafka.common.request.RequestTypes;
import io.gokafka.tck.consensus.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whole brokers in this process, with all features or without some. */
@Tag("slow")
final class FeaturesTest {
    private static final String TOPIC = "orders";
    private static final String GROUP = "readers";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
    private static final InitProducer TRANSACTIONAL = new InitProducer(
            Optional.of(new InitProducer.Transactional("writer", Duration.ofMinutes(1), Optional.empty())));
    private static final DescribeConfig OF_GROUP = new DescribeConfig(new DescribeConfig.Resource.Group(GROUP));

    @AutoClose
    private final WholeBrokers brokers;

    FeaturesTest(@TempDir Path folder) {
        brokers = new WholeBrokers(folder, Plugins.discover(List.of()));
    }

    @Test
    void everyRequestHasAHandler() {
        Set<Class<?>> unhandled = new HashSet<>(RequestTypes.ALL);
        List<BrokerFeature> features = new ArrayList<>(BuiltInFeatures.all());
        features.add(new ProbeFeature(
                context -> unhandled.removeAll(context.requests().kinds())));
        start(features);
        assertEquals(Set.of(), unhandled, "add a handler in RequestHandlers or in a feature");
    }

    @Test
    void eachFeatureHasTheStateThatItDeclares() {
        start(BuiltInFeatures.all());
        List<String> declared = BuiltInFeatures.all().stream()
                .flatMap(feature -> feature.state().portable().stream())
                .toList();
        List<String> all = new ArrayList<>(List.of("acls", "quotas"));
        all.addAll(declared);

        String refusal = brokers.refusal(new ExportState("unknown", "")).message();
        assertTrue(refusal.contains("expected one of " + all), refusal);
        all.forEach(kind -> assertTrue(brokers.ask(new ExportState(kind, "")).data().length > 0, kind));
        assertEquals(List.of(), brokers.metadata().topics(), "an export creates nothing");
    }

    /** With an audit log, each request passes the rule that its feature has brought. */
    @Test
    void aBrokerWithoutTransactionsServesRecordsAndGroups() {
        start(without(TransactionFeature.class), Map.of(SecurityKeys.AUDIT_LOG.name(), "audit.log"));
        assertServesRecords();
        commitOffset(1);
        assertEquals(1, committedOffset());
        assertEquals(200, http("/metrics").status());
        assertMissing(new FindTransactionCoordinator("writer"));
        assertMissing(TRANSACTIONAL);
    }

    @Test
    void aBrokerWithoutGroupsServesRecordsAndTransactions() {
        start(without(GroupFeature.class));
        assertServesRecords();
        Await.until(
                "the cluster has transactions",
                () -> tryAsk(new FindTransactionCoordinator("writer")).isPresent());
        InitProducer.Result id = brokers.retry(TRANSACTIONAL);
        ProducerIdentity producer = new ProducerIdentity(id.producerId(), id.producerEpoch());
        assertEquals(0, brokers.ask(new DescribeStatus()).counts().groups());
        assertEquals(200, http("/metrics").status());
        assertMissing(new FindCoordinator(GROUP));
        assertMissing(OF_GROUP);
        assertMissing(new JoinTransaction("writer", producer, List.of(), Optional.of(GROUP), false));
        assertEquals(
                Map.of(),
                brokers.ask(new JoinTransaction("writer", producer, List.of(PARTITION), Optional.empty(), false))
                        .failures());
    }

    @Test
    void aBrokerWithoutManagementServesRecordsAndHealthProbes() {
        start(without(ManagementFeature.class));
        assertServesRecords();
        assertMissing(new DescribeStatus());
        assertEquals(200, http("/health/ready").status());
        assertEquals(200, http("/cluster").status());
        assertEquals(404, http("/metrics").status());
        assertEquals(404, http("/api/topics").status());
    }

    @Test
    void aBrokerWithoutBalanceServesRecordsAndItsStatus() {
        start(without(BalanceFeature.class));

        assertServesRecords();
        assertEquals(Optional.empty(), brokers.ask(new DescribeStatus()).balance());
        assertMissing(new DescribeBalance(false));
    }

    @Test
    void aBrokerWithoutSharesServesRecordsAndGroups() {
        start(without(ShareFeature.class));

        assertServesRecords();
        commitOffset(1);
        assertEquals(200, http("/metrics").status());
        assertMissing(new DescribeQueues(0));
    }

    @Test
    void aBrokerWithoutSchedulesServesRecordsAndTakesNoSchedule() {
        start(without(ScheduleFeature.class));
        assertServesRecords();
        Await.until(
                "the cluster has schedule topics",
                () -> tryAsk(new CreateTopic(
                                "later", 1, 1, Map.of("cleanup.policy", "compact", "schedule.target", TOPIC), false))
                        .isPresent());

        assertMissing(new ListSchedules("later", 0, 0, 0, 1, Optional.empty()));
        Produce cancellation = new Produce(
                "later",
                0,
                Acks.ALL,
                RecordBatchBuilder.single(0, new byte[1], null, List.of()),
                Duration.ofSeconds(20));
        assertTrue(CoordinatorErrors.hasCode(Await.failure(submit(cancellation)), ErrorCode.UNSUPPORTED));

        start(BuiltInFeatures.all(), Map.of("schedule-delivery", "false"));
        assertTrue(brokers.retry(new ListSchedules("later", 0, 0, 0, 1, Optional.empty()))
                .problem()
                .contains("schedule-delivery=false"));
    }

    @Test
    void aBrokerWithoutPrefixLimitsServesRecords() {
        start(without(PrefixFeature.class));

        assertServesRecords();
        assertMissing(new DescribePrefixLimits());
    }

    @Test
    void aBrokerWithoutBackupsServesItsStatus() {
        start(without(BackupsFeature.class));

        assertEquals(Optional.empty(), brokers.ask(new DescribeStatus()).backups());
        assertMissing(new CreateBackup(false));
    }

    @Test
    void aBrokerWithoutLinksServesRecordsAndItsStatus() {
        start(without(LinksFeature.class));

        assertServesRecords();
        assertEquals(List.of(), brokers.ask(new DescribeStatus()).links());
        assertMissing(new DescribeLinks(Optional.empty()));
    }

    @Test
    void aBrokerWithoutTheSchemaRegistryServesRecordsAndMetrics() {
        start(without(SchemaFeature.class));

        assertServesRecords();
        assertEquals(200, http("/metrics").status());
        assertMissing(new DescribeSchema(1));
    }

    @Test
    void theKernelAloneServesRecords() {
        start(List.of());
        assertServesRecords();
        assertMissing(new ListGroups());
        assertMissing(new ListTransactions());
        assertMissing(new DescribeStatus());
    }

    @Test
    void theSettingsOfAMissingFeatureAreRefused() {
        ConfigException refusal = assertThrows(
                ConfigException.class,
                () -> start(without(TransactionFeature.class), Map.of("transaction-max-ids", "5")));
        assertTrue(String.valueOf(refusal.getMessage()).contains("transaction-max-ids"), refusal.getMessage());
    }

    /** Opened as an ordinary topic, the internal topic would lose the offsets to retention. */
    @Test
    void theInternalTopicOfAMissingFeatureStaysClosedAndWhole() {
        start(BuiltInFeatures.all());
        assertServesRecords();
        commitOffset(1);

        start(List.of());
        Await.until(
                "the broker says why the topic is not opened",
                () -> http("/health/ready").body().contains("missing the feature that owns topic"));
        assertEquals(1, brokers.retry(produce(TestBatches.plain("second"))).baseOffset());

        start(BuiltInFeatures.all());
        assertEquals(1, committedOffset());
    }

    @Test
    void aFeatureThatComesAfterItsUserStopsTheStart() {
        IllegalStateException refusal = assertThrows(
                IllegalStateException.class, () -> start(BuiltInFeatures.all().reversed()));
        assertTrue(String.valueOf(refusal.getMessage()).contains("first in the list"), refusal.getMessage());
    }

    @Test
    void theTopicSettingOfAMissingFeatureIsShownAndStopsProducers() {
        List<MetadataAccess> found = new ArrayList<>();
        start(List.of(new ProbeFeature(context -> found.add(context.kernel().metadata()))));
        assertServesRecords();
        MetadataAccess metadata = found.getFirst();
        assertEquals(List.of(), MissingFeature.warnings(metadata.image()));
        Await.result(metadata.change(image -> List.of(new ClusterRecord.TopicConfigured(
                image.topic(TOPIC).orElseThrow().id(), Map.of("of.feature", "1")))));

        Await.until(
                "the topic takes no records",
                () -> tryAsk(produce(TestBatches.plain("a"))).isEmpty());
        assertEquals(1, MissingFeature.warnings(metadata.image()).size());
        assertEquals(
                "of.feature",
                brokers.ask(new DescribeConfig(new DescribeConfig.Resource.Topic(TOPIC)))
                        .entries()
                        .getLast()
                        .name());
    }

    private static List<BrokerFeature> without(Class<? extends BrokerFeature> missing) {
        return BuiltInFeatures.all().stream()
                .filter(feature -> !missing.isInstance(feature))
                .toList();
    }

    private void start(List<BrokerFeature> features) {
        start(features, Map.of());
    }

    /** Stops the broker that runs, and starts one on the same data. */
    private void start(List<BrokerFeature> features, Map<String, String> more) {
        brokers.running().forEach(RunningBroker::close);
        brokers.withFeatures(features).ready("node1", more);
    }

    private void assertServesRecords() {
        assertEquals(0, brokers.ask(new InitProducer()).producerEpoch());
        brokers.ask(new CreateTopic(TOPIC, 1, 1, Map.of(), false));
        RecordBatch batch = TestBatches.plain("first");
        assertEquals(0, brokers.retry(produce(batch)).baseOffset());
        Fetch fetch = new Fetch(
                List.of(new Fetch.Partition(TOPIC, 0, 0, 1 << 20)), 1, 1 << 20, Duration.ofSeconds(20), false);
        try (Fetch.Result fetched = brokers.ask(fetch)) {
            assertEquals(
                    batch.sizeInBytes(),
                    fetched.partitions().getFirst().records().size());
        }
    }

    private static Produce produce(RecordBatch batch) {
        return new Produce(TOPIC, 0, Acks.ALL, batch, Duration.ofSeconds(20));
    }

    private void commitOffset(long offset) {
        brokers.retry(new FindCoordinator(GROUP));
        CommitOffsets commit = new CommitOffsets(
                GROUP, Optional.empty(), Map.of(PARTITION, CommittedOffset.of(offset)), Optional.empty());
        assertEquals(Map.of(), brokers.retry(commit).failures());
    }

    private long committedOffset() {
        FetchOffsets.Result found = brokers.retry(new FetchOffsets(GROUP, Optional.empty(), Optional.empty(), false));
        return Objects.requireNonNull(found.offsets().get(PARTITION)).offset();
    }

    private void assertMissing(Request<?> request) {
        Throwable refusal = Await.failure(submit(request));
        assertTrue(CoordinatorErrors.hasCode(refusal, ErrorCode.UNSUPPORTED), refusal.toString());
        String message = String.valueOf(refusal.getMessage());
        assertTrue(
                message.contains("the required feature is not installed")
                        || message.contains("is missing the feature that owns topic"),
                message);
    }

    private <R extends Response> Optional<R> tryAsk(Request<R> request) {
        return Await.result(submit(request).handle((answer, _) -> Optional.ofNullable(answer)));
    }

    private <R extends Response> CompletableFuture<R> submit(Request<R> request) {
        return brokers.submit(brokers.running().getLast(), request);
    }

    private HttpReply http(String path) {
        return HttpReply.of(brokers.address(BrokerInfo.HTTP), "GET " + path, "", "Host: localhost");
    }
}
