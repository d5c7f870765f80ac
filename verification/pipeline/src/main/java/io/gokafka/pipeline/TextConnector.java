package io.gokafka.pipeline;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.source.ExactlyOnceSupport;
import org.apache.kafka.connect.source.SourceConnector;

/** An exactly-once source of a {@link Text}, with one task for each partition. */
public final class TextConnector extends SourceConnector {
    static final String VERSION = "1";

    private Map<String, String> settings = Map.of();

    @Override
    public String version() {
        return VERSION;
    }

    @Override
    public ConfigDef config() {
        return new ConfigDef();
    }

    @Override
    public ExactlyOnceSupport exactlyOnceSupport(Map<String, String> given) {
        return ExactlyOnceSupport.SUPPORTED;
    }

    @Override
    public void start(Map<String, String> given) {
        settings = Map.copyOf(given);
    }

    @Override
    public Class<? extends Task> taskClass() {
        return TextTask.class;
    }

    @Override
    public List<Map<String, String>> taskConfigs(int maxTasks) {
        return IntStream.range(0, Text.PARTITIONS).mapToObj(this::taskConfig).toList();
    }

    private Map<String, String> taskConfig(int partition) {
        Map<String, String> config = new HashMap<>(settings);
        config.put(TextTask.PARTITION, Integer.toString(partition));
        return config;
    }

    @Override
    public void stop() {
        // The connector holds nothing.
    }
}
