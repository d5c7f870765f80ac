package io.gokafka.broker.metadata;

import static io.gokafka.broker.metadata.Records.broker;
import static io.gokafka.broker.metadata.Records.id;
import static io.gokafka.broker.metadata.Records.ids;
import static io.gokafka.broker.metadata.Records.topic;
import static io.gokafka.broker.metadata.Records.uuid;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.HostPort;
import io.gokafka.broker.metadata.ClusterRecord.BrokerRegistered;
import io.gokafka.broker.metadata.ClusterRecord.BrokerRemoved;
import io.gokafka.broker.metadata.ClusterRecord.LeaderChanged;
import io.gokafka.broker.metadata.ClusterRecord.LevelRaised;
import io.gokafka.broker.metadata.ClusterRecord.PartitionsAdded;
import io.gokafka.broker.metadata.ClusterRecord.ProducerIdsTaken;
import io.gokafka.broker.metadata.ClusterRecord.ReplicasAssigned;
import io.gokafka.broker.metadata.ClusterRecord.ReplicasMoved;
import io.gokafka.broker.metadata.ClusterRecord.TopicConfigured;
import io.gokafka.broker.metadata.ClusterRecord.TopicCreated;
import io.gokafka.broker.metadata.ClusterRecord.TopicDeleted;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.state.StateRecord;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * What a broker reads that knows of no feature levels, as it wrote it itself: until the level is raised, this version writes the same bytes.
 * A cluster that is upgraded broker by broker depends on it.
 */
final class OldVersionsTest {
    /** Each kind of record, and its key and value. */
    private static final Map<ClusterRecord, String> RECORDS = Map.ofEntries(
            Map.entry(
                    new BrokerRegistered(id("a"), 1, uuid(1), Map.of("raft", new HostPort("h", 1)), false),
                    "0101 0001610000000100000000000000010000000000000001000000010004726166740001680000000100"),
            Map.entry(new BrokerRemoved(id("b")), "0201 000162"),
            Map.entry(
                    new TopicCreated("t", uuid(3), 2, Map.of("k", "v"), List.of(ids("a", "b"))),
                    "0301 00017400000000000000010000000000000003000000020000000100016b00017600000001000000020001610001"
                            + "62"),
            Map.entry(new TopicDeleted(uuid(4)), "0401 00000000000000010000000000000004"),
            Map.entry(
                    new ReplicasAssigned(uuid(3), 0, ids("a")),
                    "0501 000000000000000100000000000000030000000000000001000161"),
            Map.entry(
                    new LeaderChanged(uuid(3), 0, id("a"), 5),
                    "0601 00000000000000010000000000000003000000000001610000000000000005"),
            Map.entry(new ProducerIdsTaken(1000), "0701 00000000000003e8"),
            Map.entry(
                    new PartitionsAdded(uuid(3), 1, List.of(ids("a"))),
                    "0801 00000000000000010000000000000003000000010000000100000001000161"),
            Map.entry(
                    new TopicConfigured(uuid(3), Map.of("k", "w")),
                    "0901 000000000000000100000000000000030000000100016b000177"),
            Map.entry(
                    new ReplicasMoved(uuid(3), 1, ids("a"), 1, ids("b")),
                    "0a01 0000000000000001000000000000000300000001000000010001610000000100000001000162"));

    private static final String SNAPSHOT =
            "00000002000000060000000201010000002900016100000001000000000000000100000000000000010000000100047261667400016800"
                    + "000001000000000203010000003600017400000000000000010000000000000003000000020000000100016b0001770000"
                    + "00020000000200016100016200000001000161000000020a01000000230000000000000001000000000000000300000000"
                    + "000000010001610000000200000000000000020a0100000026000000000000000100000000000000030000000100000001"
                    + "00016100000001000000010001620000000206010000001f00000000000000010000000000000003000000000001610000"
                    + "0000000000050000000207010000000800000000000003e8";

    private static String text(StateRecord record) {
        HexFormat hex = HexFormat.of();
        return hex.formatHex(record.key()) + " " + hex.formatHex(Objects.requireNonNull(record.value()));
    }

    @Test
    void recordsOfTheFirstLevelAreWrittenAsTheyAlwaysWere() {
        RECORDS.forEach((record, bytes) -> {
            StateRecord written = ClusterRecordCodec.encode(record);
            assertEquals(bytes, text(written));
            assertEquals(FeatureLevel.NONE, written.needs());
        });
    }

    /** A kind that is new, or of a new version, needs a level of its own. */
    @Test
    void noOtherKindIsWrittenBeforeTheLevelIsRaised() {
        List<String> known = RECORDS.values().stream()
                .map(bytes -> bytes.substring(0, 4))
                .sorted()
                .toList();
        List<String> written = Arrays.stream(RecordKind.values())
                .filter(kind -> kind.needs().equals(FeatureLevel.NONE) && kind != RecordKind.LEVEL_RAISED)
                .map(kind -> HexFormat.of().formatHex(kind.key()))
                .sorted()
                .toList();
        assertEquals(known, written);
    }

    @Test
    void aSnapshotOfAnOldVersionIsReadAndWrittenAgainAsItWas() {
        byte[] old = HexFormat.of().parseHex(SNAPSHOT);
        ClusterState state = new ClusterState();
        state.restore(old);
        assertEquals(FeatureLevel.NONE, state.level());
        assertEquals(ids("a"), state.view().topic("t").orElseThrow().replicas(0));
        assertEquals(1000, state.view().nextProducerId());
        assertArrayEquals(old, state.image());
    }

    @Test
    void aSnapshotHasTheLevelOnceItWasRaised() {
        ClusterState state =
                Records.state(broker("a", 1), topic("t", 1, 1, ids("a")), new LevelRaised(FeatureLevel.NEWEST));
        ClusterState restored = new ClusterState();
        restored.restore(state.image());
        assertEquals(FeatureLevel.NEWEST, restored.level());
        assertEquals(FeatureLevel.NEWEST, restored.view().level());
    }
}
