package io.gokafka.broker.feature.links.metadata;

import io.gokafka.api.HostPort;
import java.util.List;
import java.util.Map;

/**
 * The cluster that a link reads from.
 *
 * @param provider the name of the source plugin
 * @param addresses the source's bootstrap addresses
 * @param settings whatever else the plugin needs to connect; never a secret
 * @param clusterId the source's ID when the link was created
 */
public record LinkSource(String provider, List<HostPort> addresses, Map<String, String> settings, String clusterId) {
    public LinkSource {
        addresses = List.copyOf(addresses);
        settings = Map.copyOf(settings);
    }
}
