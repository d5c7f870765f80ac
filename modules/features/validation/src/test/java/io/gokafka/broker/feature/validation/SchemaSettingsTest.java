package io.gokafka.broker.feature.validation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.record.DeadLetter;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.dynamic.DynamicSettings;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.control.MetadataInMemory;
import io.gokafka.broker.state.FeatureLevel;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The topic settings, as the kernel finds them. */
final class SchemaSettingsTest {
    private static final BrokerId BROKER = new BrokerId("a");

    @Test
    void schemaIdsAreDemandedByConfluentsOrRedpandasNames() {
        Map<String, String> set = Map.of(
                "confluent.key.schema.validation",
                "true",
                "confluent.key.subject.name.strategy",
                "io.confluent.kafka.serializers.subject.RecordNameStrategy",
                "redpanda.key.schema.id.validation",
                "TRUE",
                "redpanda.value.subject.name.strategy",
                "TopicRecordNameStrategy");
        create(set);
        assertEquals(
                new SchemaRequirements(
                        new SchemaRequirements.Requirement(true, SchemaRequirements.Strategy.RECORD_NAME),
                        new SchemaRequirements.Requirement(false, SchemaRequirements.Strategy.TOPIC_RECORD_NAME)),
                SchemaSettings.requirements(DynamicSettings.USUAL_TOPIC.with(set)));
    }

    @Test
    void settingsThatCannotHoldAreRefused() {
        assertRefused(
                "unknown subject name strategy", Map.of("confluent.value.subject.name.strategy", "com.example.Mine"));
        assertRefused(
                "aliases for the same topic setting",
                Map.of("confluent.key.schema.validation", "false", "redpanda.key.schema.id.validation", "true"));
        assertRefused(
                "cannot accept dead letters",
                Map.of(
                        "confluent.key.schema.validation",
                        "true",
                        "cleanup.policy",
                        "compact",
                        DeadLetter.TOPIC_SWITCH,
                        "true"));
    }

    private static void assertRefused(String why, Map<String, String> configs) {
        String message = String.valueOf(
                assertThrows(RequestException.class, () -> create(configs)).getMessage());
        assertTrue(message.contains(why), message);
    }

    private static void create(Map<String, String> configs) {
        MetadataInMemory metadata = new MetadataInMemory();
        metadata.join(BROKER, FeatureLevel.NEWEST);
        metadata.append(List.of(new ClusterRecord.LevelRaised(FeatureLevel.NEWEST)));
        metadata.create(new CreateTopic("t", 1, 1, configs, false), Set.of(BROKER));
    }
}
