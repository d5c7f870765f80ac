package io.gokafka.broker.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageException;
import io.gokafka.broker.config.BrokerConfig.TopicDefaults;
import io.gokafka.broker.config.ConsumerTimes;
import io.gokafka.broker.disk.DiskSpace;
import io.gokafka.broker.fake.FakeConsensus;
import io.gokafka.broker.fake.MemoryDisk;
import io.gokafka.broker.hosting.Repairs;
import io.gokafka.broker.metadata.control.ClusterMetadata;
import io.gokafka.broker.partition.replica.FreeSpace;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** How the metadata is opened when its log is missing, damaged or stopped. */
final class MetadataRepairTest {
    private static final BrokerId SELF = new BrokerId("self");
    private static final List<BrokerId> VOTERS = List.of(SELF, new BrokerId("second"), new BrokerId("third"));

    /** The founder could begin it anew alone, beside the real one. */
    @Test
    void aMemberThatHasLostItsLogDoesNotTakeItsClusterForNew() {
        assertFalse(mayClusterBeNew(true));
        assertTrue(mayClusterBeNew(false), "at the founder's first start");
    }

    private static boolean mayClusterBeNew(boolean begun) {
        FakeConsensus consensus = new FakeConsensus(SELF, false);
        try (Storage empty = new MemoryDisk().open();
                ClusterMetadata metadata = create(empty, consensus);
                MetadataRepair _ = new MetadataRepair(
                        SELF,
                        metadata,
                        () -> List.of(SELF),
                        begun,
                        new Repairs(empty, InstantSource.system()),
                        _ -> true,
                        FreeSpace.ALWAYS,
                        fault -> {})) {
            return consensus.group(LogId.CLUSTER).mayBeNew();
        }
    }

    private static ClusterMetadata create(Storage storage, FakeConsensus consensus) {
        return ClusterMetadata.create(
                storage,
                consensus,
                new TopicDefaults(true, 1, 1, 2, 2, ConsumerTimes.defaults()),
                TopicConfig.Retention.DEFAULT,
                InstantSource.system());
    }

    /** This storage deletes what is set aside. */
    @Test
    void aStartKeepsADamagedLogWhileNoOtherBrokerLeads() {
        try (Storage storage = new MemoryDisk().open()) {
            storage.open(LogId.CLUSTER, LogConfig.DEFAULT).close();
            OtherCopy none = _ -> {
                Thread.currentThread().interrupt();
                return false;
            };
            assertThrows(
                    ConfigException.class,
                    () -> MetadataRepair.create(
                            SELF, VOTERS, new Repairs(storage, InstantSource.system()), none, () -> {
                                throw new CorruptLogException("a file is missing");
                            }));
            assertTrue(Thread.interrupted());
            assertEquals(Set.of(LogId.CLUSTER), storage.list());
        }
    }

    @Test
    void aRunningBrokerKeepsADamagedLogUntilAnotherBrokerLeads() {
        AtomicInteger questions = new AtomicInteger();
        awaitReopening(
                new CorruptLogException("entry 2 is damaged"), _ -> questions.incrementAndGet() > 1, FreeSpace.ALWAYS);
        assertEquals(2, questions.get());
    }

    /** Else no topic could be deleted to free the disk. */
    @Test
    void aLogThatAFullDiskStoppedGoesOnWithinTheReserve() {
        DiskSpace space = new DiskSpace(
                "disk",
                new DiskSpace.Probe() {
                    @Override
                    public long usable() {
                        return 1 << 20;
                    }

                    @Override
                    public long total() {
                        return 1 << 30;
                    }
                },
                32 << 20);
        assertFalse(space.hasFreeSpace());
        awaitReopening(
                new StorageException("log has failed", new IOException("No space left on device")), _ -> false, space);
    }

    private static void awaitReopening(StorageException fault, OtherCopy otherCopy, FreeSpace space) {
        try (Storage storage = new MemoryDisk().open();
                ClusterMetadata metadata = create(storage, new FakeConsensus(SELF, false));
                MetadataRepair _ = new MetadataRepair(
                        SELF,
                        metadata,
                        () -> VOTERS,
                        true,
                        new Repairs(storage, InstantSource.system()),
                        otherCopy,
                        space,
                        _ -> {})) {
            metadata.replica().fail(fault);
            Await.until(
                    "the metadata is open again",
                    () -> metadata.replica().fault().isEmpty());
        }
    }
}
