package io.gokafka.broker.lifecycle;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.storage.Storage;
import io.gokafka.broker.config.BrokerConfig.TopicDefaults;
import io.gokafka.broker.fake.FakeConsensus;
import io.gokafka.broker.fake.MemoryDisk;
import io.gokafka.broker.hosting.Repairs;
import io.gokafka.broker.metadata.ClusterMetadata;
import io.gokafka.broker.partition.FreeSpace;
import io.gokafka.broker.topic.TopicConfig;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How a start opens the metadata when there is no log of it. */
final class MetadataRepairTest {
    private static final BrokerId SELF = new BrokerId("self");

    /** The founder could begin it anew alone, beside the real one. */
    @Test
    void aMemberThatHasLostItsLogDoesNotTakeItsClusterForNew() {
        assertFalse(mayClusterBeNew(true));
        assertTrue(mayClusterBeNew(false), "at the founder's first start");
    }

    private static boolean mayClusterBeNew(boolean begun) {
        FakeConsensus consensus = new FakeConsensus(SELF, false);
        try (Storage empty = new MemoryDisk().open();
                ClusterMetadata metadata = ClusterMetadata.create(
                        empty,
                        consensus,
                        new TopicDefaults(true, 1, 1, 2),
                        TopicConfig.Retention.DEFAULT,
                        InstantSource.system());
                MetadataRepair _ = new MetadataRepair(
                        SELF,
                        metadata,
                        () -> List.of(SELF),
                        begun,
                        new Repairs(empty, InstantSource.system()),
                        FreeSpace.ALWAYS,
                        fault -> {})) {
            return consensus.group(LogId.CLUSTER).mayBeNew();
        }
    }
}
