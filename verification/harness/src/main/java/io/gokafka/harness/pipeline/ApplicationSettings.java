package io.gokafka.harness.pipeline;

import io.gokafka.harness.workload.WorkloadSettings;
import io.gokafka.pipeline.Text;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What differs from the defaults of Connect and Streams: exactly once, and shorter times, as the next fault comes soon. */
final class ApplicationSettings {
    private static final String STRINGS = "org.apache.kafka.connect.storage.StringConverter";

    private ApplicationSettings() {}

    static Map<String, String> streams(String bootstrap) {
        Map<String, String> settings = clients(bootstrap);
        settings.put("application.id", "streams");
        settings.put("state.dir", Application.STATE);
        addTopicSettings(settings, "topic.");
        return settings;
    }

    static Map<String, String> worker(String bootstrap, URI rest) {
        Map<String, String> settings = clients(bootstrap);
        settings.put("group.id", "connect");
        settings.put("listeners", rest.toString());
        settings.put("exactly.once.source.support", "enabled");
        settings.put("key.converter", STRINGS);
        settings.put("value.converter", STRINGS);
        settings.put("plugin.discovery", "service_load");
        settings.put("scheduled.rebalance.max.delay.ms", "0");
        settings.put("producer.request.timeout.ms", "5000");
        settings.put("offset.storage.partitions", "2");
        settings.put("status.storage.partitions", "1");
        for (String store : List.of("config", "offset", "status")) {
            settings.put(store + ".storage.topic", "connect-" + store);
            settings.put(store + ".storage.replication.factor", "-1");
            addTopicSettings(settings, store + ".storage.");
        }
        return settings;
    }

    static Map<String, String> connector(Text text) {
        Map<String, String> settings = new HashMap<>(text.settings());
        settings.put("connector.class", "io.gokafka.pipeline.TextConnector");
        settings.put("tasks.max", Integer.toString(Text.PARTITIONS));
        settings.put("exactly.once.support", "required");
        return settings;
    }

    private static Map<String, String> clients(String bootstrap) {
        return new HashMap<>(Map.of(
                "bootstrap.servers", bootstrap,
                "request.timeout.ms", "5000",
                "session.timeout.ms", "10000"));
    }

    /** Small segments and short-lived markers, so that compaction has work within a run. */
    private static void addTopicSettings(Map<String, String> settings, String prefix) {
        WorkloadSettings.TOPIC_CONFIG.forEach((key, value) -> settings.put(prefix + key, value));
        settings.put(prefix + "segment.bytes", "1048576");
        settings.put(prefix + "delete.retention.ms", "300000");
    }
}
