package io.gokafka.broker.config;

import io.gokafka.api.config.ConfigKey;
import java.util.List;
import java.util.stream.Stream;

/** The keys that every broker understands regardless of its plugins, which are those in this package's {@code *Keys} classes. */
public final class BrokerKeys {
    private BrokerKeys() {}

    /** All keys, in the order of the reference. */
    public static List<ConfigKey<?>> all() {
        return Stream.of(
                        IdentityKeys.all(),
                        PluginKeys.all(),
                        LogKeys.all(),
                        TopicKeys.all(),
                        RetentionKeys.all(),
                        LimitKeys.all(),
                        IntegrityKeys.all(),
                        SecurityKeys.all(),
                        MonitoringKeys.all())
                .<ConfigKey<?>>flatMap(List::stream)
                .toList();
    }
}
