package io.gokafka.api.request;

import java.util.List;
import java.util.Map;

/**
 * Returns the settings that a topic would have, for a dry run of {@link CreateTopic}. Fails with {@code INVALID_CONFIG} for an invalid
 * value.
 *
 * @param topic the name to check ACLs against
 * @param configs the topic's own settings
 */
public record DescribeNewTopicConfig(String topic, Map<String, String> configs)
        implements Request<DescribeNewTopicConfig.Result> {
    public DescribeNewTopicConfig {
        configs = Copies.of(configs);
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The settings, sorted by name. */
    public record Result(List<DescribeConfig.Entry> entries) implements Response {
        public Result {
            entries = List.copyOf(entries);
        }
    }
}
