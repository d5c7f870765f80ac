package io.gokafka.broker.lifecycle;

import static io.gokafka.broker.datadir.DefaultStorageFile.FALLBACK;

import io.gokafka.broker.config.PluginKeys;
import java.util.List;
import java.util.Optional;

/**
 * The storage engine for a data directory, as far as that can be decided before the cluster is known. Pure.
 *
 * @param storage the plugin's name
 * @param reason why it was chosen, for logging
 * @param followsCluster whether the choice only applies in a cluster that has this engine as its default
 */
record StorageChoice(String storage, String reason, boolean followsCluster) {
    /** The storage engine of a new cluster, unless its founders ask for another. */
    static final String OF_NEW_CLUSTERS = PluginKeys.STORAGE.defaultText();

    static StorageChoice fixed(String storage, String reason) {
        return new StorageChoice(storage, reason, false);
    }

    /** The final choice, given the cluster's default storage engine. */
    StorageChoice in(String clusterDefault) {
        return !followsCluster || storage.equals(clusterDefault)
                ? this
                : fixed(
                        FALLBACK,
                        "the cluster was created by an earlier version or without " + storage + " as its default");
    }

    /** The default storage engine that this broker proposes when it bootstraps a cluster. */
    String proposal() {
        return storage.equals(OF_NEW_CLUSTERS) ? storage : FALLBACK;
    }

    /**
     * Derives a new cluster's default storage engine from all founders' proposals.
     */
    static String agreed(List<Optional<String>> proposals) {
        return proposals.stream().distinct().count() == 1 ? proposals.getFirst().orElse(FALLBACK) : FALLBACK;
    }
}
