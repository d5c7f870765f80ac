package io.gokafka.broker.metadata;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.DescribeBackups;
import io.gokafka.api.request.LinkScope;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.RestoreBackup;
import io.gokafka.broker.feature.backups.metadata.BackupRecord;
import io.gokafka.broker.feature.balance.metadata.BalanceRecord;
import io.gokafka.broker.feature.links.metadata.LinkRecord;
import io.gokafka.broker.feature.links.metadata.LinkSource;
import io.gokafka.broker.feature.links.metadata.LinksPart;
import io.gokafka.broker.metadata.decision.ClusterDecisions;
import io.gokafka.broker.metadata.decision.TopicDecisions;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.state.StateRecord;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The features' parts of the metadata, on brokers with and without those features. */
final class MetadataPartsTest {
    private static final BrokerId A = new BrokerId("a");
    private static final UUID LINK = id(2);
    private static final UUID RESTORE = id(3);
    private static final List<ClusterRecord> RECORDS = List.of(
            new ClusterRecord.LevelRaised(new FeatureLevel(15)),
            new ClusterRecord.BrokerRegistered(A, 1, id(1), Map.of(), false),
            new LinkRecord.LinkSet(
                    LINK,
                    "old",
                    new LinkSource("kafka", List.of(new HostPort("h", 1)), Map.of(), "c"),
                    new LinkScope(List.of("*"), List.of(), List.of(), true, false, 3, false, false),
                    false,
                    9),
            new LinkRecord.MarksChanged(LINK, "acls", List.of("m"), List.of()),
            new BackupRecord.BackupsSet(2, 1, 2, 2, "file:///b", Optional.empty(), "", 0),
            new BackupRecord.RestoreSet(
                    new RestoreBackup(RESTORE, "b", "", List.of(), "", 0, false, false),
                    DescribeBackups.Stage.RUNNING,
                    List.of()),
            new ClusterRecord.CopySet(id(4), "restored", RESTORE, Optional.empty()),
            new ClusterRecord.TopicCreated("restored", id(4), 1, Map.of(), List.of(List.of(A))),
            new ClusterRecord.TopicCreated("paused", id(5), 1, Map.of(), List.of(List.of(A))),
            new ClusterRecord.RetentionPaused(List.of(id(5)), true),
            new BalanceRecord.PinsSet(id(5), List.of(0), true),
            new ClusterRecord.DrainSet(A, true),
            new ClusterRecord.LossSet(A, true),
            new ClusterRecord.RackSet(A, Optional.of("r")));

    /** What version 980629bd writes after {@link #RECORDS}. */
    private static final byte[] RELEASED = Base64.getMimeDecoder().decode("""
            AAAAAQAAABAAAAACAQEAAAAcAAFhAAAAAQAAAAAAAAABAAAAAAAAAAEAAAAAAAAAAAIDAQAAACsABnBhdXNlZAAAAAAAAAABAAAA
            AAAAAAUAAAABAAAAAAAAAAEAAAABAAFhAAAAAgMBAAAALQAIcmVzdG9yZWQAAAAAAAAAAQAAAAAAAAAEAAAAAQAAAAAAAAABAAAA
            AQABYQAAAAIHAQAAAAgAAAAAAAAAAAAAAAILAQAAAAQAAAAPAAAAAhQBAAAAAQAAAAACFQEAAAAZAAAAAAAAAAEAAAAAAAAABQAA
            AAEAAAAAAQAAAAIWAQAAAAQAAWEBAAAAAhcBAAAABAABYQEAAAACIAEAAABMAAAAAAAAAAEAAAAAAAAAAgADb2xkAAVrYWZrYQAA
            AAEAAWgAAAABAAAAAAABYwAAAAEAASoAAAAAAAAAAAEAAAAAAwAAAAAAAAAACQAAAAIiAQAAAD4AAAAAAAAAAQAAAAAAAAAEAAhy
            ZXN0b3JlZAAAAAAAAAABAAAAAAAAAAMAAAdDT1BZSU5HAAAAAAAAAAAAAAAAAAIlAQAAACEAAAAAAAAAAQAAAAAAAAACAARhY2xz
            AAAAAQABbQAAAAAAAAACJgEAAAA2AAAAAAAAAAIAAAAAAAAAAQAAAAAAAAACAAAAAAAAAAIACWZpbGU6Ly8vYgAAAAAAAAAAAAAA
            AAAAAicBAAAALgAAAAAAAAABAAAAAAAAAAMAAWIAAAAAAAAAAAAAAAAAAAAHUlVOTklORwAAAAAAAAACKAEAAAAVAAAAAQAAAAAA
            AAABAAAAAAAAAAUBAAAAAhEBAAAABgABYQABcg==
            """);

    private final ClusterState with = new ClusterState();
    private final ClusterState without = new ClusterState(List.of());

    @Test
    void snapshotsHaveTheReleasedBytes() {
        append(with, RECORDS);
        assertArrayEquals(RELEASED, with.image());
        with.restore(RELEASED);
        assertArrayEquals(RELEASED, with.image());
    }

    @Test
    void aBrokerWithoutTheFeaturesPassesTheirStateOn() {
        List<ClusterRecord> later = List.of(
                new BalanceRecord.BalanceSet(true),
                new ClusterRecord.OwnerDeleted(LINK),
                new ClusterRecord.TopicDeleted(id(5)));
        for (ClusterState state : List.of(with, without)) {
            state.restore(RELEASED);
            append(state, later);
        }
        byte[] expected = with.image();
        byte[] passedOn = without.image();
        without.restore(passedOn);
        assertArrayEquals(passedOn, without.image(), "a restart adds nothing");
        with.restore(passedOn);
        assertArrayEquals(expected, with.image());
    }

    @Test
    void aTopicIsGuardedWithAndWithoutItsFeature() {
        for (ClusterState state : List.of(with, without)) {
            state.restore(RELEASED);
            ClusterImage image = state.view();
            ClusterImage.Topic restored = image.topic("restored").orElseThrow();
            ClusterImage.Topic paused = image.topic("paused").orElseThrow();
            assertThrows(RequestException.class, () -> image.refuseIfNotServed(restored));
            assertThrows(
                    RequestException.class, () -> TopicDecisions.delete(state, new DeleteTopic("restored"), List.of()));
            assertEquals("-1", image.configsOf(restored, A).get("retention.ms"));
            assertEquals("-1", image.configsOf(paused, A).get("retention.ms"));
            image.refuseIfNotServed(paused);
        }
    }

    @Test
    void aRestoreThatReplacesTopicsStopsABrokerWithoutBackups() {
        RestoreBackup replacing =
                new RestoreBackup(RESTORE, "b", "", List.of("t"), "", 0, false, false, List.of(), false, true);
        List<ClusterRecord> begin =
                List.of(new BackupRecord.RestoreSet(replacing, DescribeBackups.Stage.RUNNING, List.of()));
        append(with, begin);
        assertThrows(ConfigException.class, () -> append(without, begin));
    }

    @Test
    void unreadRecordsAreBounded() {
        List<StateRecord> large = List.of(new StateRecord(new byte[] {64, 1}, new byte[9 << 20]));
        Records.replay(with, large);
        assertThrows(ConfigException.class, () -> Records.replay(with, large));
    }

    @Test
    void twoPartsCannotShareAType() {
        assertThrows(IllegalStateException.class, () -> new ClusterState(List.of(new LinksPart(), new LinksPart())));
    }

    private static void append(ClusterState state, List<ClusterRecord> records) {
        Records.replay(state, ClusterDecisions.decision(records, true));
    }

    private static UUID id(int number) {
        return new UUID(1, number);
    }
}
