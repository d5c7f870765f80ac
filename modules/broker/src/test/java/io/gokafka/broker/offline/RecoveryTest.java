package io.gokafka.broker.offline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.consensus.ReplicaGroup;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.VotersEntry;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.api.storage.SnapshotStore;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.api.storage.Vote;
import io.gokafka.api.storage.VoteStore;
import io.gokafka.broker.datadir.ClusterGeneration;
import io.gokafka.broker.datadir.DataDirectory;
import io.gokafka.broker.datadir.Identity;
import io.gokafka.broker.datadir.RecoveryFile;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord.BrokerRegistered;
import io.gokafka.broker.metadata.ClusterState;
import io.gokafka.broker.metadata.LostCluster;
import io.gokafka.broker.metadata.decision.RecoveredMetadata;
import io.gokafka.broker.offline.RecoveryOutlook.Risk;
import io.gokafka.broker.offline.RecoveryOutlook.Stage;
import io.gokafka.broker.offline.World.Content;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The recovery of real data directories; {@link LostCluster} describes their cluster. The simulation runs the recovered brokers. */
@Tag("slow")
final class RecoveryTest {
    private static final BrokerId A = new BrokerId("a");
    private static final BrokerId B = new BrokerId("b");
    private static final Instant WRITTEN = Instant.ofEpochMilli(TestBatches.TIME);
    private static final long TERM = LostCluster.TERM;

    @TempDir
    private Path root;

    @ParameterizedTest
    @ValueSource(strings = {"file", "rocksdb"})
    void theSurvivorBecomesTheOnlyVoterOfAllLogsAndKeepsItsRecords(String storage) {
        Path a = survivorA("a", storage);
        Map<LogId, Content> before = World.contents(a);

        RecoveryOutlook outlook = outlook(a, Map.of());
        assertEquals(before, World.contents(a));
        assertEquals(List.of(Risk.LEADER, Risk.FOLLOWER, Risk.NO_REPLICA, Risk.BEHIND, Risk.FOLLOWER), risks(outlook));
        assertEquals(Optional.of(WRITTEN), outlook.metadataTime());
        assertEquals(LostCluster.BROKERS.subList(1, 5), outlook.lost());

        recover(a, Map.of(), UnaryOperator.identity());

        assertRecoveredAlone(a);
        assertEquals(
                content(before, log(0)).entries(), content(a, log(0)).entries().subList(0, 3));
        assertEquals(Stage.NOT_NEEDED, outlook(a, Map.of()).stage());
    }

    @Test
    void numbersThatTheLostMajorityMayHaveUsedAreNotUsedAgain() {
        Path a = survivorA("a", "file");

        recover(a, Map.of(), UnaryOperator.identity());

        ClusterImage image = image(a);
        assertTrue(RecoveredMetadata.isFromBeforeRecovery(LostCluster.NEXT_PRODUCER_ID + 1_000_000_000, image));
        assertFalse(RecoveredMetadata.isFromBeforeRecovery(image.nextProducerId(), image));
        assertNotEquals(LostCluster.image().secret(), image.secret());
        assertEquals(LostCluster.image().level(), image.level());
        assertEquals(105, ByteBuffer.wrap(snapshot(a).state()).getInt(), "the last broker number");
    }

    @Test
    void aRecoveryThatIsCutShortAtAnyStepIsCompletedByTheNextRun() throws IOException {
        Path original = survivorA("a", "file");
        for (int steps = 0; ; steps++) {
            Path a = root.resolve("after-" + steps);
            World.copy(original, a);
            AtomicInteger left = new AtomicInteger(steps);
            try {
                recover(a, Map.of(), storage -> cutShort(Storage.class, storage, left));
                assertTrue(steps > 10, "steps: " + steps);
                return;
            } catch (CutShort _) {
                assertEquals(Stage.INTERRUPTED, outlook(a, Map.of()).stage());
                String clusterId = identity(a).clusterId();
                recover(a, Map.of(), UnaryOperator.identity());
                assertRecoveredAlone(a);
                assertEquals(clusterId, identity(a).clusterId());
            }
        }
    }

    @Test
    void twoSurvivorsKeepTheBestReplicaOfEachPartition() {
        Path a = survivorA("a", "file");
        Path b = survivor("b", B, "file", Map.of(2, 1, 4, 5));
        Map<Path, String> exports = Map.of(a, export(a), b, export(b));
        assertEquals(
                List.of(Risk.LEADER, Risk.FOLLOWER, Risk.BEHIND, Risk.BEHIND, Risk.NONE), risks(outlook(a, exports)));

        recover(b, exports, UnaryOperator.identity());
        recover(a, exports, UnaryOperator.identity());

        assertEquals(identity(a).clusterId(), identity(b).clusterId());
        assertEquals(
                List.of(List.of(A), List.of(A), List.of(B), List.of(A), List.of(B, A)),
                image(a).topic("t").orElseThrow().replicas());
        assertLeads(content(b, log(4)), B, 5);
        assertEquals(TERM, content(a, log(4)).bounds().lastTerm());
        assertEquals(content(b, log(4)).vote(), content(a, log(4)).vote());
        assertEquals(Stage.NOT_NEEDED, outlook(b, exports).stage());
    }

    @Test
    void exportsThatDoNotFitAreRefused() {
        Path a = survivorA("a", "file");
        Path b = survivor("b", B, "file", Map.of(4, 5));
        String ofA = export(a);
        String ofB = export(b);

        assertRefused("no --survivor file describes", () -> outlook(a, Map.of(b, ofB)));
        assertRefused("listed twice", () -> outlook(a, Map.of(a, ofA, b, export(a))));
        assertRefused("is incomplete", () -> outlook(a, Map.of(a, ofA, b, ofB.substring(0, ofB.length() - 4))));
        assertRefused("was modified", () -> outlook(a, Map.of(a, ofA, b, ofB.replace("voter c", "voter x"))));
        World.change(a, logs -> {
            try (ReplicaStore store = logs.open(log(4), World.CONFIG)) {
                append(store.log(), TestBatches.plain("later"), TERM + 1);
            }
        });
        assertRefused("t-4 on broker 'a' has changed", () -> outlook(a, Map.of(a, ofA, b, ofB)));
    }

    @Test
    void survivorsWithAMajorityNeedNoRecovery() {
        Path a = survivorA("a", "file");
        Path b = survivor("b", B, "file", Map.of());
        Path c = survivor("c", new BrokerId("c"), "file", Map.of());

        assertEquals(
                Stage.NOT_NEEDED,
                outlook(a, Map.of(a, export(a), b, export(b), c, export(c))).stage());
    }

    @Test
    void survivorsInDoubtAreNoMajority() {
        Path a = survivorA("a", "file");
        Path b = survivor("b", B, "file", Map.of());
        Path c = survivor("c", new BrokerId("c"), "file", Map.of());
        World.change(a, logs -> {
            try (ReplicaStore store = logs.open(LogId.CLUSTER, LogConfig.DEFAULT)) {
                store.votes().store(store.votes().load().inDoubt());
            }
        });

        assertEquals(
                Stage.NEEDED,
                outlook(a, Map.of(a, export(a), b, export(b), c, export(c))).stage());
    }

    @Test
    void aSurvivorThatWasNoVoterOfTheMetadataBecomesTheOnlyOne() {
        Path a = survivorA("a", "file");
        World.change(a, logs -> {
            try (ReplicaStore store = logs.open(LogId.CLUSTER, LogConfig.DEFAULT)) {
                append(store.log(), VotersEntry.toBatch(List.of(B), true, TestBatches.TIME), TERM + 1);
            }
        });
        assertEquals(List.of(B), outlook(a, Map.of()).metadataVoters());

        recover(a, Map.of(), UnaryOperator.identity());

        assertRecoveredAlone(a);
    }

    /** Otherwise the replica's state machine would skip new entries up to the snapshot's index. */
    @Test
    void aReplicaThatWasBeingFilledContinuesAfterItsSnapshot() {
        Path a = survivorA("a", "file");
        World.change(a, logs -> {
            try (ReplicaStore store = logs.open(log(0), World.CONFIG)) {
                store.snapshots().store(new Snapshot(50, TERM, 70, List.of(A), new byte[0]));
            }
        });

        recover(a, Map.of(), UnaryOperator.identity());

        World.change(a, logs -> {
            try (ReplicaStore store = logs.open(log(0), World.CONFIG)) {
                assertEquals(51, store.log().bounds().lastIndex());
                assertEquals(70, store.log().bounds().endOffset());
                assertEquals(0, store.log().bounds().startOffset());
            }
        });
    }

    private void assertRecoveredAlone(Path a) {
        ClusterImage image = image(a);
        assertEquals(
                List.of(A), image.brokers().stream().map(BrokerRegistered::id).toList());
        assertFalse(image.brokers().getFirst().draining());
        assertEquals(List.of(A), snapshot(a).voters());
        assertEquals(
                new ClusterGeneration("cluster", 1),
                ClusterGeneration.of(identity(a).clusterId()));
        assertEquals(Optional.empty(), RecoveryFile.UNFINISHED.read(a));
        Map<LogId, Content> logs = World.contents(a);
        assertEquals(snapshot(a).index(), content(logs, LogId.CLUSTER).bounds().lastIndex());
        for (int p = 0; p < 5; p++) {
            assertEquals(
                    new ClusterImage.Placement(List.of(A), 3, List.of()),
                    image.topic("t").orElseThrow().placements().get(p));
            assertLeads(content(logs, log(p)), A, p == 2 ? 0 : 2);
        }
    }

    private static void assertLeads(Content log, BrokerId leader, long endOffset) {
        assertEquals(
                Optional.of(List.of(leader)),
                VotersEntry.of(RecordBatch.at(log.entries().getLast())));
        assertTrue(ReplicaGroup.wasLedAloneBetween(TERM, log.bounds().lastTerm()));
        assertEquals(new Vote(log.bounds().lastTerm(), Optional.of(leader)), log.vote());
        assertEquals(endOffset, log.bounds().endOffset());
    }

    private static void assertRefused(String words, Executable action) {
        String message =
                String.valueOf(assertThrows(ConfigException.class, action).getMessage());
        assertTrue(message.contains(words), message);
    }

    private Path survivorA(String folder, String storage) {
        return survivor(folder, A, storage, Map.of(0, 2, 1, 2, 3, 2, 4, 2));
    }

    /** @param records how many records each partition has here */
    private Path survivor(String folder, BrokerId broker, String storage, Map<Integer, Integer> records) {
        Path directory = root.resolve(folder);
        try (DataDirectory data = DataDirectory.open(directory, broker)) {
            data.store(new Identity(
                    "cluster", broker, LostCluster.directory(broker), storage, LostCluster.BROKERS, Map.of(), true));
            try (Storage logs = World.open(World.provider(storage), data.storageFolder())) {
                write(logs, LogId.CLUSTER, LostCluster.entry(TestBatches.TIME), 1);
                records.forEach((partition, count) -> write(logs, log(partition), TestBatches.plain("v"), count));
            }
        }
        return directory;
    }

    private static void write(Storage logs, LogId id, RecordBatch entry, int times) {
        try (ReplicaStore store = logs.open(id, LogConfig.DEFAULT)) {
            append(store.log(), VotersEntry.toBatch(LostCluster.BROKERS, false, TestBatches.TIME), TERM);
            for (int i = 0; i < times; i++) {
                append(store.log(), entry, TERM);
            }
            store.votes().store(new Vote(TERM, Optional.empty()));
        }
    }

    private static void append(PartitionLog log, RecordBatch batch, long term) {
        batch.assign(0, term);
        log.append(log.bounds().lastIndex() + 1, List.of(batch.buffer()));
    }

    private static LogId log(int partition) {
        return ClusterImage.logId(LostCluster.image().topic("t").orElseThrow(), partition);
    }

    private static List<Risk> risks(RecoveryOutlook outlook) {
        return outlook.partitions().stream()
                .map(RecoveryOutlook.Partition::risk)
                .toList();
    }

    private static Content content(Path directory, LogId log) {
        return content(World.contents(directory), log);
    }

    private static Content content(Map<LogId, Content> logs, LogId log) {
        return Objects.requireNonNull(logs.get(log));
    }

    private static Snapshot snapshot(Path directory) {
        return content(directory, LogId.CLUSTER).snapshot().orElseThrow();
    }

    private static ClusterImage image(Path directory) {
        ClusterState state = new ClusterState();
        state.restore(snapshot(directory).state());
        return state.view();
    }

    private static Identity identity(Path directory) {
        try (StoppedBroker broker = StoppedBroker.toRead(directory)) {
            return broker.identity();
        }
    }

    private static StorageInspection inspect(StoppedBroker broker) {
        return World.provider(broker.storage())
                .inspect(new StorageContext(broker.storageFolder(), World.SETTINGS, Clock.systemUTC()))
                .orElseThrow();
    }

    private static String export(Path directory) {
        try (StoppedBroker broker = StoppedBroker.toRead(directory);
                StorageInspection storage = inspect(broker)) {
            return Recovery.export(broker, storage);
        }
    }

    private static Recovery plan(StoppedBroker broker, Map<Path, String> exports) {
        try (StorageInspection storage = inspect(broker)) {
            return Recovery.plan(broker, storage, exports);
        }
    }

    private static RecoveryOutlook outlook(Path directory, Map<Path, String> exports) {
        try (StoppedBroker broker = StoppedBroker.toRead(directory)) {
            return plan(broker, exports).outlook();
        }
    }

    private static void recover(Path directory, Map<Path, String> exports, UnaryOperator<Storage> wrapper) {
        try (StoppedBroker broker = StoppedBroker.toChange(directory)) {
            plan(broker, exports)
                    .apply(
                            () -> wrapper.apply(World.open(World.provider(broker.storage()), broker.storageFolder())),
                            World.CONFIG,
                            WRITTEN);
        }
    }

    private static final class CutShort extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /** Allows a number of changes to a storage, its logs, votes and snapshots, and fails the next one. */
    private static <T> T cutShort(Class<T> kind, Object real, AtomicInteger left) {
        Set<Class<?>> parts = Set.of(ReplicaStore.class, PartitionLog.class, VoteStore.class, SnapshotStore.class);
        return kind.cast(Proxy.newProxyInstance(kind.getClassLoader(), new Class<?>[] {kind}, (_, method, values) -> {
            if (method.getName().matches("store|append|reset") && left.getAndDecrement() <= 0) {
                throw new CutShort();
            }
            try {
                Object result = method.invoke(real, values);
                return parts.contains(method.getReturnType()) ? cutShort(method.getReturnType(), result, left) : result;
            } catch (InvocationTargetException e) {
                throw Objects.requireNonNull(e.getCause());
            }
        }));
    }
}
