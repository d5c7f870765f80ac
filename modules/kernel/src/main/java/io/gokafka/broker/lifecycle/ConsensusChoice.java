package io.gokafka.broker.lifecycle;

import io.gokafka.api.config.ConfigException;
import io.gokafka.broker.config.ConsensusNames;
import io.gokafka.broker.config.PluginKeys;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The consensus of a broker with an empty disk, as far as the broker can tell without its cluster.
 *
 * @param name the plugin that this broker proposes for a new cluster
 * @param followsCluster whether the broker takes the consensus of the cluster that it joins
 * @param check throws {@link ConfigException} for the name of a plugin that this broker cannot run
 */
record ConsensusChoice(String name, boolean followsCluster, Consumer<String> check) {
    /**
     * The broker's consensus in a cluster.
     *
     * @param ofCluster empty when the cluster does not name its consensus
     * @throws ConfigException when the broker cannot run the cluster's consensus
     */
    String in(Optional<String> ofCluster) {
        String chosen = followsCluster ? ofCluster.orElse(ConsensusNames.BUILTIN) : name;
        check.accept(chosen);
        return chosen;
    }

    /** The consensus of a cluster that this broker founds alone. That cluster begins at the newest feature level in any case. */
    String alone() {
        return followsCluster ? PluginKeys.DEFAULT_CONSENSUS : name;
    }

    /** Whether the broker has no reason for its proposal but that it is the default. */
    boolean acceptsAny() {
        return followsCluster && name.equals(PluginKeys.DEFAULT_CONSENSUS);
    }

    /**
     * What this broker proposes once it has heard the other founders. Without a setting, it gives up the default for any other proposal:
     * that founder may be configured, hold the feature level, or run an earlier version, which waits until all others have its consensus.
     *
     * @param proposals empty for a founder that names no consensus
     */
    String among(List<Optional<String>> proposals) {
        if (!acceptsAny()) {
            return name;
        }
        return proposals.stream()
                .filter(proposal -> !proposal.equals(Optional.of(name)))
                .findFirst()
                .map(this::in)
                .orElse(name);
    }
}
