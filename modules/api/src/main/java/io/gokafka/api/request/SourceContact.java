package io.gokafka.api.request;

import io.gokafka.api.HostPort;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * How brokers connect to a link's source. The settings contain secrets, so no response includes them, and {@link #toString()} shows only
 * their names.
 *
 * @param addresses the Kafka addresses of 1 to 100 source brokers
 * @param settings Kafka client settings for TLS and SASL, with certificates and keys as PEM text; empty if neither is used. Names that
 *     start with {@code schema.registry.} describe the source's separate schema registry; see {@link #REGISTRY_URL}
 */
public record SourceContact(List<HostPort> addresses, Map<String, String> settings) {
    /** The prefix of the settings for the source's schema registry. */
    public static final String REGISTRY_PREFIX = "schema.registry.";

    /**
     * The setting for the URL of the registry's REST API; an empty value means no registry. With this setting, {@link AlterLink} needs no
     * addresses.
     */
    public static final String REGISTRY_URL = REGISTRY_PREFIX + "url";

    public SourceContact {
        addresses = List.copyOf(addresses);
        settings = Map.copyOf(settings);
    }

    @Override
    public String toString() {
        return addresses + (settings.isEmpty() ? "" : " with settings " + new TreeSet<>(settings.keySet()));
    }
}
