package io.gokafka.broker.lifecycle;

import io.gokafka.broker.config.BrokerConfig;
import io.gokafka.broker.datadir.ConsensusFile;
import io.gokafka.broker.datadir.DataDirectory;

/**
 * The data directory, locked and checked against the configuration. Nothing but its lock file has been written.
 *
 * @param storage provisional for an empty directory, until the broker has a cluster
 * @param createdAt the current time in epoch milliseconds for an empty directory, and 0 for a member's
 */
record LockedDirectory(DataDirectory directory, StorageChoice storage, long createdAt) {
    static LockedDirectory open(BrokerConfig config, LoadedPlugins plugins, Closer parts) {
        DataDirectory directory = parts.add("data directory", DataDirectory.open(config.dataDirectory(), config.id()));
        IdentityGuard.checkStored(directory.path());
        ConsensusFile.check(directory, plugins.consensus().name());
        return new LockedDirectory(
                directory,
                plugins.storages().choose(directory),
                directory.identity().isPresent() ? 0 : System.currentTimeMillis());
    }
}
