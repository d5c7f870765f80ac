package io.gokafka.broker.lifecycle;

import io.gokafka.api.config.ConfigException;
import io.gokafka.broker.config.ConsensusNames;
import io.gokafka.broker.config.PluginKeys;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The consensus plugin for a broker with an empty disk, as far as that can be decided before the cluster is known.
 *
 * @param name the plugin that this broker proposes for a new cluster
 * @param followsCluster whether the broker adopts the plugin of the cluster that it joins
 * @param check throws {@link ConfigException} if this broker cannot run the named plugin
 */
record ConsensusChoice(String name, boolean followsCluster, Consumer<String> check) {
    /**
     * The plugin that the broker uses in a given cluster.
     *
     * @param ofCluster empty if the cluster does not report its plugin
     * @throws ConfigException if the broker cannot run the cluster's plugin
     */
    String in(Optional<String> ofCluster) {
        String chosen = followsCluster ? ofCluster.orElse(ConsensusNames.BUILTIN) : name;
        check.accept(chosen);
        return chosen;
    }

    /** Whether the broker proposes its plugin only because it is the default. */
    boolean acceptsAny() {
        return followsCluster && name.equals(PluginKeys.DEFAULT_CONSENSUS);
    }

    /**
     * What this broker proposes after hearing from the other founders. Unless configured, it gives up the default for any other proposal,
     * because that founder may be configured, or run the previous release and hold the feature level.
     *
     * @param proposals an element is empty for a founder that reports no plugin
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
