package io.gokafka.broker.feature.rest;

import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.common.file.FileDescriptors;
import java.util.List;
import java.util.Optional;

/** The settings of the REST API. */
public final class RestKeys {
    /** The listen address; empty if the API is disabled. */
    static final ConfigKey<Optional<HostPort>> ADDRESS = new ConfigKey<>(
            "rest-addr",
            "",
            "host:port",
            "Listen address of the REST API, through which applications produce records and work on jobs, such as 127.0.0.1:8082. If unset, no port is opened.",
            text -> text.isEmpty() ? Optional.empty() : Optional.of(HostPort.parse(text)));

    private static final ConfigKey<Integer> MAX_CONNECTIONS = ConfigKey.integer(
                    "rest-max-connections",
                    2048,
                    1,
                    1_000_000,
                    "Maximum number of user connections to the REST API; further requests get status 429. Each waiting worker needs one. A low ulimit -n reduces this value to leave file descriptors for the logs.")
            .followingHeap();

    /** All keys, in the order of the reference. */
    public static final List<ConfigKey<?>> ALL = List.of(ADDRESS, MAX_CONNECTIONS);

    private RestKeys() {}

    static int maxConnections(Settings settings) {
        return FileDescriptors.connections(MAX_CONNECTIONS.name(), settings.get(MAX_CONNECTIONS), 1);
    }
}
