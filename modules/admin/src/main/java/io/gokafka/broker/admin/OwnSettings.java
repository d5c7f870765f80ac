package io.gokafka.broker.admin;

import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Distinguishes a topic's own settings from inherited ones. */
public final class OwnSettings {
    /** Clients need the effective values of these settings, so a topic's metadata may show the cluster's default or limit instead. */
    public static final List<String> AMBIGUOUS = List.of("cleanup.policy", "max.message.bytes");

    private OwnSettings() {}

    /**
     * A topic's own settings, with values as brokers describe them. Makes one blocking request if the metadata has an {@linkplain
     * #AMBIGUOUS ambiguous} setting.
     *
     * @param onDenied runs if the user may not send that request, in which case the metadata's values are returned
     */
    public static Map<String, String> of(ClusterAccess cluster, Metadata.Topic topic, Runnable onDenied) {
        if (AMBIGUOUS.stream().anyMatch(topic.configs()::containsKey)) {
            try {
                return among(
                        cluster.ask(new DescribeConfig(new DescribeConfig.Resource.Topic(topic.name())))
                                .entries(),
                        DescribeConfig.Source.TOPIC);
            } catch (RequestException e) {
                if (e.code() == ErrorCode.TOPIC_DENIED) {
                    onDenied.run();
                } else {
                    throw e;
                }
            }
        }
        Map<String, String> settings = new TreeMap<>(topic.configs());
        settings.replaceAll(SettingValues::ofTopic);
        return settings;
    }

    /** The values from one source, sorted by name, with booleans in lowercase. The map is mutable. Pure. */
    public static Map<String, String> among(List<DescribeConfig.Entry> entries, DescribeConfig.Source source) {
        Map<String, String> values = new TreeMap<>();
        for (DescribeConfig.Entry each : entries) {
            if (each.source() == source) {
                String value = each.value().orElse("").strip();
                values.put(
                        each.name(),
                        each.type() == DescribeConfig.Type.BOOLEAN ? value.toLowerCase(Locale.ROOT) : value);
            }
        }
        return values;
    }
}
