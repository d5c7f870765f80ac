package io.gokafka.api.consensus;

import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.security.Security;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The entry point of a consensus plugin, found by {@link java.util.ServiceLoader} and chosen by name
 * ({@code consensus=...}).
 *
 * <p><b>Lifecycle.</b> Has a public constructor without parameters that does nothing. <b>Threading.</b> Called by one
 * thread.
 */
public interface ConsensusProvider {
    /** The name that the configuration uses: lower case, unique among the consensus plugins. */
    String name();

    /**
     * The plugin's settings. Their names begin with {@code consensus.} and {@link #name()}, except for settings that several plugins share,
     * such as {@code consensus.failure-timeout}.
     */
    List<ConfigKey<?>> settings();

    /**
     * Other names of the plugin's settings, as for {@link Settings#withAliases}. The plugin applies them itself in {@link #start}; the broker
     * uses them to describe the settings in effect. None by default.
     */
    default Map<String, List<String>> settingAliases() {
        return Map.of();
    }

    /**
     * The feature level from which every broker with this plugin can take part in restores, links, throttled moves and unclean elections.
     * Below it, the cluster refuses these. 0 by default.
     */
    default int featureLevel() {
        return 0;
    }

    /**
     * Binds the broker's replication address and begins to look for its peers; returns without waiting for them.
     *
     * @throws ConsensusException when the address cannot be bound; the message tells the operator why
     */
    Consensus start(ConsensusContext context);

    /**
     * Listens at the replication address of a broker that has no cluster yet, and tells whether a broker of any cluster connects. Blocks
     * until then, for {@code atMost}, or until the thread is interrupted. A caller that has connected in time may get longer to
     * authenticate. The address is free again afterwards. Called before {@link #start}, perhaps by another thread.
     *
     * @return false also when the address cannot be bound, and by default
     */
    default boolean awaitPeer(HostPort bindAddress, Security security, Duration atMost) {
        return false;
    }

    /** Whether the plugin follows {@link ConsensusContext#security}. A broker with {@code security=required} refuses one that does not. */
    default boolean supportsSecurity() {
        return false;
    }

    /**
     * Whether a group can go on after it has lost a majority of its voters for good. A plugin that says no fails
     * {@link ReplicaGroup#leadAlone} with {@link ConsensusException.Refused} and changes nothing. The broker then refuses
     * {@code topics recover}, unclean elections and {@code storage recover}. True by default.
     */
    default boolean supportsLeadAlone() {
        return true;
    }
}
