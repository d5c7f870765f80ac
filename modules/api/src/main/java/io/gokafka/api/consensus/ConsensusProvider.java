package io.gokafka.api.consensus;

import io.gokafka.api.HostPort;
import io.gokafka.api.access.Security;
import io.gokafka.api.config.ConfigKey;
import java.time.Duration;
import java.util.List;

/**
 * The entry point of a consensus plugin, discovered by {@link java.util.ServiceLoader} and selected by name ({@code consensus=...}).
 *
 * <p><b>Lifecycle.</b> Has a public no-argument constructor that does nothing. <b>Threading.</b> Called by a single thread.
 */
public interface ConsensusProvider {
    /** The name used in the configuration: lowercase, and unique among consensus plugins. */
    String name();

    /**
     * The plugin's settings. Their names begin with {@code consensus.} and {@link #name()}, except for settings that several plugins share,
     * such as {@code consensus.failure-timeout}.
     */
    List<ConfigKey<?>> settings();

    /**
     * Binds the broker's replication address and starts looking for its peers; returns without waiting for them.
     *
     * @throws ConsensusException if the address cannot be bound; the message tells the operator why
     */
    Consensus start(ConsensusContext context);

    /**
     * Listens on the replication address of a broker that has no cluster yet, and returns whether a broker of any cluster connects. Blocks
     * until one does, until {@code atMost} has elapsed, or until the thread is interrupted. A peer that connects in time may be given
     * longer to authenticate. The address is free again afterward. Called before {@link #start}, possibly by another thread.
     *
     * @return whether a broker connected; also false if the address cannot be bound, and by default
     */
    default boolean awaitPeer(HostPort bindAddress, Security security, Duration atMost) {
        return false;
    }

    /** Whether the plugin honors {@link ConsensusContext#security}. A broker with {@code security=required} rejects one that does not. */
    default boolean supportsSecurity() {
        return false;
    }

    /**
     * Whether a group can continue after permanently losing a majority of its voters. A plugin that returns false fails
     * {@link ReplicaGroup#leadAlone} with {@link ConsensusException.Refused} and changes nothing. The broker then rejects {@code topics
     * recover}, unclean elections and {@code storage recover}. True by default.
     */
    default boolean supportsLeadAlone() {
        return true;
    }
}
