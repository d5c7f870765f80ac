package io.gokafka.broker.feature.rest;

import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigKey;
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

    /** All keys, in the order of the reference. */
    public static final List<ConfigKey<?>> ALL = List.of(ADDRESS);

    private RestKeys() {}
}
