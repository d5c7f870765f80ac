package io.gokafka.api.consensus;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.access.Security;
import io.gokafka.api.config.Settings;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * What the broker provides to a consensus plugin.
 *
 * @param clusterId the cluster; members of another cluster that happen to be reachable are rejected
 * @param self this broker
 * @param bindAddress where to listen for the other brokers
 * @param peers the addresses of the currently known brokers, including this broker's own advertised address; more may follow through
 *     {@link Consensus#updatePeers}
 * @param durability what an acknowledgment means
 * @param settings the configuration, to be read through the plugin's own keys
 * @param security whether and how connections between brokers are encrypted
 * @param directory identifies this broker's data directory, for {@link Consensus#fence}; empty if the broker cannot be fenced
 */
public record ConsensusContext(
        String clusterId,
        BrokerId self,
        HostPort bindAddress,
        Map<BrokerId, HostPort> peers,
        Durability durability,
        Settings settings,
        Security security,
        Optional<UUID> directory) {
    public ConsensusContext {
        peers = Map.copyOf(peers);
    }
}
