package io.gokafka.broker.feature.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.Settings;
import io.gokafka.broker.config.ConsumerTimes;
import io.gokafka.broker.coordinator.CoordinatorPartitioner;
import io.gokafka.broker.feature.contract.ShareSettings;
import io.gokafka.broker.feature.group.classic.ClassicSettings;
import io.gokafka.broker.feature.group.config.GroupSettings;
import io.gokafka.broker.feature.group.migration.MigrationPolicy;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What an operator can set, and where groups live. */
final class GroupSettingsTest {
    @Test
    void theDefaultsFitTogether() {
        assertEquals(
                new GroupSettings(
                        Duration.ofSeconds(45),
                        Duration.ofSeconds(5),
                        10_000,
                        Duration.ofDays(7),
                        ClassicSettings.defaults()),
                GroupSettings.defaults());
    }

    @Test
    void allKeysAreRead() {
        GroupSettings settings = GroupSettings.from(new Settings(Map.of(
                "group-session-timeout", "20s",
                "group-heartbeat-interval", "500ms",
                "group-max-members", "7",
                "offsets-retention", "30d",
                "group-max-offsets", "11",
                "group-max-groups", "12",
                "group-migration", "upgrade")));
        assertEquals(
                new GroupSettings(
                        Duration.ofSeconds(20),
                        Duration.ofMillis(500),
                        7,
                        Duration.ofDays(30),
                        ClassicSettings.defaults(),
                        new GroupSettings.Bounds(11, 12),
                        MigrationPolicy.UPGRADE,
                        ShareSettings.defaults()),
                settings);
        assertEquals(5 + ConsumerTimes.KEYS.size() + ClassicSettings.KEYS.size(), GroupSettings.KEYS.size());
    }

    @Test
    void heartbeatsThatAreTooRareForASessionAreRefused() {
        Settings settings = new Settings(Map.of("group-session-timeout", "3s", "group-heartbeat-interval", "2s"));
        String problem = assertThrows(ConfigException.class, () -> GroupSettings.from(settings))
                .toString();
        assertTrue(problem.contains("group-heartbeat-interval") && problem.contains("2s"), problem);
    }

    /** Such a file was right with the earlier default of 2 s. */
    @Test
    void aShortSessionAloneBringsHeartbeatsThatFitIt() {
        assertEquals(
                Duration.ofMillis(1_200),
                GroupSettings.from(new Settings(Map.of("group-session-timeout", "6s")))
                        .heartbeatInterval());
    }

    @Test
    void aGroupLivesWhereKafkaWouldPutIt() {
        // Kafka: Utils.abs("my-group".hashCode()) % 50, and the hash whose absolute value does not exist.
        assertEquals((int) Math.abs((long) "my-group".hashCode() & 0x7fffffff) % 50, partition("my-group", 50));
        assertEquals(Integer.MIN_VALUE, "polygenelubricants".hashCode());
        assertEquals(0, partition("polygenelubricants", 50));
        assertEquals(0, partition("any", 1));
    }

    private static int partition(String group, int partitions) {
        return CoordinatorPartitioner.partitionFor(group, partitions);
    }
}
