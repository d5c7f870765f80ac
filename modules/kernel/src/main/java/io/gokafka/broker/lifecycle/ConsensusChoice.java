package io.gokafka.broker.lifecycle;

import io.gokafka.api.config.ConfigException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The consensus of a broker with an empty disk, as far as the broker can tell without its cluster.
 *
 * @param name the plugin's name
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
        String chosen = followsCluster ? ofCluster.orElse(name) : name;
        check.accept(chosen);
        return chosen;
    }
}
