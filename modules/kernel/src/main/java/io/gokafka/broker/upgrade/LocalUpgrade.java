package io.gokafka.broker.upgrade;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.broker.datadir.ClusterGeneration;
import io.gokafka.broker.datadir.ConsensusFile;
import io.gokafka.broker.datadir.DataDirectory;
import io.gokafka.broker.datadir.Identity;
import io.gokafka.broker.offline.FormatConversion;
import io.gokafka.broker.offline.StoredAddresses;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Prepares a data directory from an older release before its storage opens. Nothing is written until {@link #checkMembers} has passed.
 *
 * <p>Threading: confined to the startup thread; blocks.
 *
 * @param context the context for the directory's existing storage
 */
public record LocalUpgrade(
        DataDirectory directory, Identity identity, StorageProvider storage, StorageContext context) {
    private static final System.Logger LOG = System.getLogger(LocalUpgrade.class.getName());

    /**
     * The members' addresses, completed from the stored metadata if the progress file lacks some. Early releases wrote no such file.
     *
     * @param known the addresses in the progress file
     * @param transport the name of the endpoint for inter-broker requests
     */
    public Map<BrokerId, HostPort> members(Map<BrokerId, HostPort> known, String transport) {
        Map<BrokerId, HostPort> members = new HashMap<>(known);
        if (known.size() < identity.peers().size()
                && identity.peers().size() > 1
                && !ClusterGeneration.of(identity.clusterId()).isFork() // its metadata lists the original's brokers
                && Files.isDirectory(context.directory())) {
            members.putAll(StoredAddresses.read(storage, context, transport));
        }
        return members;
    }

    /**
     * Runs the {@link VersionCheck} on the other members, unless the cluster is known to be past the previous release.
     *
     * @throws ConfigException if this broker must not start
     */
    public void checkMembers(ClientTransport connections, Map<BrokerId, HostPort> members) throws InterruptedException {
        new VersionCheck(connections).checkMembers(identity.clusterId(), toCheck(members));
    }

    /** The members that are too old and were started after {@link #checkMembers}. Unlike the other methods, this one is thread-safe. */
    public List<BrokerId> tooOld(ClientTransport connections, Map<BrokerId, HostPort> members)
            throws InterruptedException {
        return new VersionCheck(connections).tooOld(identity.clusterId(), toCheck(members));
    }

    private Map<BrokerId, HostPort> toCheck(Map<BrokerId, HostPort> members) {
        Map<BrokerId, HostPort> others = new HashMap<>(members);
        others.remove(identity.broker());
        return directory.isClosedToOlderVersions() ? Map.of() : others;
    }

    /**
     * Converts a legacy storage layout, and records the consensus plugin if an older release did not. Both steps are safe to repeat after a
     * crash.
     *
     * @param status receives the progress of a conversion
     * @throws StorageException if the conversion fails, for example on a full disk
     */
    public void migrate(String consensus, Consumer<String> status) throws InterruptedException {
        FormatConversion.run(storage, context, status);
        try {
            ConsensusFile.write(directory, consensus);
        } catch (StorageException e) { // a full disk must not prevent startup
            LOG.log(Level.WARNING, "Cannot record the consensus plugin until the next startup: {0}", e.getMessage());
        }
    }
}
