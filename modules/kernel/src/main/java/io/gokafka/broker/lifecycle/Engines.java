package io.gokafka.broker.lifecycle;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.access.Security;
import io.gokafka.api.consensus.Consensus;
import io.gokafka.api.consensus.ConsensusContext;
import io.gokafka.api.consensus.Durability;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.api.storage.StorageUse;
import io.gokafka.broker.config.BrokerConfig;
import io.gokafka.broker.datadir.DataDirectory;
import io.gokafka.broker.datadir.FoundersFile;
import io.gokafka.broker.datadir.Identity;
import io.gokafka.broker.offline.Folders;
import io.gokafka.common.file.FileErrors;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The running storage and consensus plugins.
 *
 * @param otherCopy checks with the other brokers before corrupt data is quarantined
 */
record Engines(Storage storage, Consensus consensus, OtherCopy otherCopy) {
    private static final System.Logger LOG = System.getLogger(Engines.class.getName());

    static Engines start(BrokerConfig config, ClusterMember member, Listeners listeners, Closer parts) {
        OtherCopy otherCopy = new LeaderElsewhere(member.calls(), config.joinAddresses(), listeners.status());
        Storage storage = openStorage(config, member, otherCopy, parts);
        beginHistory(member, storage);
        Consensus started = startConsensus(config, member, listeners.security().ports());
        Consensus consensus = parts.add("consensus", listeners.features().watch(started));
        member.plugins().consensuses().warnOfGaps(member.plugins().consensus().name(), started);
        return new Engines(storage, consensus, otherCopy);
    }

    private static Storage openStorage(BrokerConfig config, ClusterMember member, OtherCopy otherCopy, Closer parts) {
        LoadedPlugins plugins = member.plugins();
        StorageProvider provider = plugins.storages().announce(member.storage());
        StorageUse use = new StorageUse(config.durability() == Durability.SYNC);
        deleteUnlessFounded(member.directory(), parts);
        return parts.add(
                "storage",
                new StorageRepair(member.directory(), member.identity(), otherCopy, Clock.systemUTC())
                        .open(folder -> provider.open(
                                plugins.storageContext(member.identity().storage(), folder), use)));
    }

    /** If startup fails before bootstrapping a cluster, deletes the storage directory it created. The next startup may use another engine. */
    private static void deleteUnlessFounded(DataDirectory directory, Closer parts) {
        Path folder = directory.path().resolve(Identity.FIRST_FOLDER);
        if (directory.identity().isEmpty() && Files.notExists(folder, LinkOption.NOFOLLOW_LINKS)) {
            parts.add("unused storage", () -> {
                if (directory.identity().isEmpty() && Files.exists(folder)) {
                    Folders.delete(folder);
                }
            });
        }
    }

    /** Records this startup. A full disk must not prevent the broker from starting, and the disk probe retries the write. */
    private static void beginHistory(ClusterMember member, Storage storage) {
        if (member.progress().history().marks().isEmpty()
                && !FoundersFile.read(member.directory(), member.identity()).isEmpty()) {
            MetadataVote.giveToFounder(storage);
        }
        try {
            member.progress().advance(() -> {});
        } catch (IOException e) {
            LOG.log(Level.WARNING, "Cannot record this startup on disk yet: {0}", FileErrors.explain(e));
        }
    }

    private static Consensus startConsensus(BrokerConfig config, ClusterMember member, Security security) {
        Identity identity = member.identity();
        LoadedPlugins plugins = member.plugins();
        Map<BrokerId, HostPort> peers = new LinkedHashMap<>(identity.peers());
        peers.putAll(config.raftPeers());
        peers.put(config.id(), config.listeners().raftAdvertised());
        return plugins.consensuses()
                .announce(plugins.consensus().name())
                .start(new ConsensusContext(
                        identity.clusterId(),
                        config.id(),
                        config.listeners().raft(),
                        peers,
                        config.durability(),
                        plugins.settings(),
                        security,
                        Optional.of(identity.directory())));
    }
}
