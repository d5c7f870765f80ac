package io.gokafka.broker.feature.backups.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.Backup;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.RestoreBackup;
import io.gokafka.api.request.TieredObject;
import io.gokafka.broker.feature.backups.store.LogObject;
import io.gokafka.broker.feature.backups.store.Manifest;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class RestorePlanTest {
    private static final int OBJECT_BYTES = 8_000_000;
    private static final long SEGMENT_BYTES = 2_000_000;
    private static final long NOW = 10_000;

    /** Ten tiered objects, one from each of the last ten seconds. */
    private static long diskBytes(Map<String, String> local) {
        PartitionKey partition = new PartitionKey(new UUID(1, 2), 0);
        List<LogObject> objects = LongStream.range(0, 10)
                .mapToObj(
                        i -> new TieredObject(i, i + 1, 1, i, i, OBJECT_BYTES, 0, OBJECT_BYTES, 1000 * i, 1000 * i, 0))
                .map(object -> LogObject.of(partition, object))
                .toList();
        Map<String, String> configs = new HashMap<>(local);
        configs.putAll(Map.of("retention.ms", "-1", "segment.bytes", Long.toString(SEGMENT_BYTES)));
        Manifest.Topic topic = new Manifest.Topic(
                "events", partition.topic(), 3, configs, List.of(new Manifest.Log(0, 10, objects, List.of())));
        return RestorePlan.diskBytes(topic, configs, NOW);
    }

    @Test
    void aTopicWhoseRecordsStayOnTheDisksNeedsRoomForAllRecords() {
        assertEquals(10L * OBJECT_BYTES, diskBytes(Map.of("local.retention.bytes", "5")));
        assertEquals(10L * OBJECT_BYTES, diskBytes(Map.of("remote.storage.enable", "true")));
    }

    @Test
    void aTieredTopicNeedsRoomForItsLocalRetentionAndOneSegment() {
        assertEquals(
                5 + SEGMENT_BYTES, diskBytes(Map.of("remote.storage.enable", "true", "local.retention.bytes", "5")));
        assertEquals(
                2L * OBJECT_BYTES + SEGMENT_BYTES,
                diskBytes(Map.of("remote.storage.enable", "true", "local.retention.ms", "2500")));
    }

    @Test
    void aScheduleTopicUnderANewNameIsPaused() {
        Manifest.Topic topic =
                new Manifest.Topic("later", new UUID(1, 2), 1, Map.of("schedule.target", "mails"), List.of());
        Manifest manifest = new Manifest(
                new Backup("8", 0, 1, 0, 0, 0),
                "cluster",
                17,
                List.of(topic),
                Map.of(),
                Map.of(),
                Map.of(),
                List.of(),
                List.of());
        for (String newName : List.of("", "before")) {
            RestoreBackup request = new RestoreBackup(
                    new UUID(3, 4), "8", "", List.of("later"), newName, 0, false, false, List.of(), false, false);
            Map<String, String> configs = RestorePlan.of(request, manifest)
                    .creation(topic, ClusterImage.EMPTY, false)
                    .configs();
            assertEquals(newName.isEmpty() ? null : "true", configs.get("schedule.paused"));
        }
    }

    private static RestorePlan ofPartial(List<String> topics, List<String> excluded, boolean skipsMissing) {
        Manifest manifest = new Manifest(
                new Backup("8", 0, 1, 0, 0, 0),
                "cluster",
                16,
                List.of(new Manifest.Topic("whole", new UUID(1, 2), 1, Map.of(), List.of())),
                Map.of(),
                Map.of(),
                Map.of(),
                List.of(new Manifest.Omission("offline", "topic 'offline' had no leader", "7")),
                List.of());
        RestorePlan plan = RestorePlan.of(
                new RestoreBackup(new UUID(3, 4), "8", "", topics, "", 0, false, false, excluded, skipsMissing, false),
                manifest);
        plan.checkOmissions();
        return plan;
    }

    @Test
    void aPartialBackupIsRefusedOnlyWhenItsLackConcernsTheRequest() {
        for (List<String> topics : List.of(List.<String>of(), List.of("offline"))) {
            String message = assertThrows(RequestException.class, () -> ofPartial(topics, List.of(), false))
                    .failure()
                    .message();
            assertTrue(message.contains("'offline' had no leader (last included in backup 7)"), message);
            assertEquals(1, ofPartial(topics, List.of(), true).omissions().size());
        }
        assertEquals(1, ofPartial(List.of("whole"), List.of(), false).topics().size());
        assertEquals(1, ofPartial(List.of(), List.of("offline"), false).topics().size());
    }
}
