package io.gokafka.broker.metadata.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicNames;
import io.gokafka.api.request.AlterReplicationFactor;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.config.BrokerConfig.TopicDefaults;
import io.gokafka.broker.config.ConsumerTimes;
import io.gokafka.broker.fake.FakeConsensus;
import io.gokafka.broker.fake.MemoryDisk;
import io.gokafka.broker.fake.TwoTeams;
import io.gokafka.broker.metadata.Records;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.common.request.JoinCluster;
import io.gokafka.tck.consensus.Await;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Two brokers that may have 160 partitions each. */
final class PartitionLimitTest {
    private static final BrokerId SELF = new BrokerId("self");
    private static final BrokerId OTHER = new BrokerId("other");

    private final FakeConsensus consensus = new FakeConsensus(SELF, true);
    private final ClusterMetadata metadata = ClusterMetadata.create(
            new MemoryDisk().open(),
            consensus,
            new TopicDefaults(true, 1, 1, 2, 2, ConsumerTimes.defaults()),
            TopicConfig.Retention.DEFAULT,
            InstantSource.system());

    PartitionLimitTest() {
        metadata.open(List.of(SELF), true);
        Await.until("the metadata has a leader", metadata::isLeader);
        consensus.setReachable(Set.of(SELF, OTHER));
        Await.result(metadata.join(new JoinCluster(
                SELF,
                Records.uuid(1),
                Records.endpoints(1),
                Optional.empty(),
                FeatureLevel.NEWEST.number(),
                Optional.empty(),
                Optional.empty())));
        Await.result(metadata.join(new JoinCluster(
                OTHER,
                Records.uuid(2),
                Records.endpoints(2),
                Optional.empty(),
                FeatureLevel.NEWEST.number(),
                Optional.empty(),
                Optional.empty())));
        metadata.limitPartitions(new PartitionLimit(160, TwoTeams.share(), SELF, metadata::image));
    }

    @AfterEach
    void close() {
        metadata.close();
    }

    private CompletableFuture<?> create(String topic, int partitions, int factor) {
        return metadata.createTopic(new CreateTopic(topic, partitions, factor, Map.of(), false));
    }

    private static String refusal(CompletableFuture<?> change) {
        RequestException refused = assertInstanceOf(
                RequestException.class,
                assertThrows(CompletionException.class, change::join).getCause());
        assertEquals(ErrorCode.STATE_LIMIT_REACHED, refused.code());
        return refused.failure().message();
    }

    @Test
    void aTeamAtItsShareIsRefusedAndAnotherTeamIsNot() {
        Await.result(create("shop.a", 150, 2));
        String refusal = refusal(create("shop.b", 1, 1));
        assertTrue(refusal.contains("150 of 160 partitions (max-partitions-per-broker)"), refusal);
        assertTrue(refusal.contains("To raise the limit"), refusal);
        Await.result(create("bank.a", 8, 2));
        assertEquals(Set.of("shop.a", "bank.a"), metadata.image().topics().keySet());
    }

    @Test
    void growthAndDryRunsAreRefusedToo() {
        Await.result(create("shop.a", 200, 1));
        for (boolean isDryRun : List.of(true, false)) {
            refusal(metadata.createTopic(new CreateTopic("shop.b", 200, 1, Map.of(), isDryRun)));
            refusal(metadata.addPartitions(new CreatePartitions("shop.a", 400, List.of(), isDryRun)));
            refusal(metadata.alterReplicationFactor(new AlterReplicationFactor("shop.a", 2, isDryRun)));
        }
        refusal(metadata.addPartitions(
                new CreatePartitions("shop.a", 260, Collections.nCopies(60, List.of(OTHER)), false)));
        Await.result(metadata.addPartitions(new CreatePartitions("shop.a", 260, List.of(), false)));
    }

    @Test
    void aRestoreMayUseTheWholeLimit() {
        Await.result(create("shop.a", 100, 2));
        metadata.checkRoomForReplicas(120);
        assertThrows(RequestException.class, () -> metadata.checkRoomForReplicas(121));
    }

    @Test
    void aClusterAboveTheLimitGetsInternalTopicsAndCanShrink() {
        Await.result(create("shop.a", 100, 2));
        assertEquals(10.0, PartitionLimit.install(metadata, SELF, 10).usedRatio());
        refusal(create("shop.b", 1, 1));
        Await.result(metadata.createInternalTopic(TopicNames.CONSUMER_OFFSETS, 8, FeatureLevel.BASE, "groups"));
        Await.result(metadata.alterReplicationFactor(new AlterReplicationFactor("shop.a", 1, false)));
        Await.result(metadata.deleteTopic(new DeleteTopic("shop.a"), List.of()));
        Await.result(create("shop.b", 10, 2));
    }
}
