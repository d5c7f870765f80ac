package io.gokafka.broker.lifecycle;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.broker.config.BrokerConfig;
import io.gokafka.broker.config.IdentityKeys;
import io.gokafka.broker.config.IntegrityKeys;
import io.gokafka.broker.datadir.ClusterGeneration;
import io.gokafka.broker.datadir.ConsensusFile;
import io.gokafka.broker.datadir.DataDirectory;
import io.gokafka.broker.datadir.DefaultStorageFile;
import io.gokafka.broker.datadir.FoundersFile;
import io.gokafka.broker.datadir.Identity;
import io.gokafka.broker.identity.DiskProgress;
import io.gokafka.broker.upgrade.LocalUpgrade;
import io.gokafka.common.request.DescribeFounding;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Optional;

/**
 * Finds out which cluster a starting broker belongs to. With an empty data directory, it joins or bootstraps one ({@link ClusterEntry}).
 *
 * <p>Threading: confined to the startup thread; blocks.
 */
record ClusterDiscovery(
        BrokerConfig config,
        LoadedPlugins plugins,
        LockedDirectory disk,
        Listeners listeners,
        ClientTransport connections) {
    private static final System.Logger LOG = System.getLogger(ClusterDiscovery.class.getName());

    ClusterMember find() throws InterruptedException {
        Optional<Identity> stored = disk.directory().identity();
        return stored.isPresent() ? resume(stored.get()) : enter();
    }

    private ClusterMember resume(Identity identity) throws InterruptedException {
        ClusterMember member = member(identity, plugins, DefaultStorageFile.read(disk.directory()));
        member.record(listeners.answers());
        startResponding(); // not earlier, or this broker would report that it has no cluster
        // After a recovery, the join addresses are those of lost brokers, so ignore whatever runs there now.
        if (identity.peers().size() < 2
                && !ClusterGeneration.of(identity.clusterId()).isRecovered()) {
            new ClusterCheck(transport(), connections, listeners.security().toPeers())
                    .check(identity, config.dataDirectory(), config.joinAddresses());
        }
        return member;
    }

    private ClusterMember enter() throws InterruptedException {
        PeerAnswers answers = listeners.answers();
        answers.defaultStorage(disk.storage().proposal());
        startResponding();
        ClusterJoin join = new ClusterJoin(
                answers.describe().broker(),
                plugins.settings().get(IdentityKeys.RACK),
                disk.storage(),
                plugins.consensuses().ofEmptyDirectory(),
                connections);
        JoinAddresses addresses = new JoinAddresses(
                config.joinAddresses(),
                answers,
                transport(),
                connections,
                listeners.security().toPeers());
        ClusterEntry.Entered entered =
                new ClusterEntry(answers, addresses, listeners.formerPeers(), join, ClusterEntry.TIMEOUT).enter();

        Identity identity = entered.identity();
        ClusterMember member = member(identity, plugins.withConsensus(entered.consensus()), entered.defaultStorage());
        ConsensusFile.write(disk.directory(), entered.consensus()); // before the identity, which makes the file binding
        if (!entered.founders().isEmpty()) {
            FoundersFile.write(disk.directory(), identity.clusterId(), entered.founders());
        }
        if (identity.begun() || !entered.founders().isEmpty()) {
            member.record(answers); // immediately, because other brokers rely on it
        }
        return member;
    }

    private void startResponding() {
        listeners
                .answers()
                .listening(new DescribeFounding.Founder(
                        config.id(), disk.directory().directoryId(), listeners.endpoints()));
    }

    private ClusterMember member(Identity identity, LoadedPlugins chosen, String defaultStorage) {
        DataDirectory directory = disk.directory();
        LocalUpgrade upgrade = new LocalUpgrade(
                directory,
                identity,
                chosen.storages().provider(identity.storage()),
                chosen.storageContext(identity.storage(), directory.path().resolve(identity.storageFolder())));
        DiskProgress progress = new DiskProgress(directory.path(), identity, disk.createdAt());
        if (chosen.settings().get(IntegrityKeys.ADMIT_DISK).stream().anyMatch(progress.history()::isAdmittedBy)) {
            LOG.log(
                    Level.WARNING,
                    "admit-disk is set, so acknowledged records may be lost; the value is valid for this startup only");
            progress.forgive(System.currentTimeMillis());
        }
        Map<BrokerId, HostPort> members = upgrade.members(progress.addresses(), transport());
        if (!members.equals(progress.addresses())) {
            progress.members(members);
        }
        MemberCalls calls = new MemberCalls(new OwnProcess(identity, progress, listeners.core()), connections);
        return new ClusterMember(directory, chosen, disk.storage().in(defaultStorage), defaultStorage, calls, upgrade);
    }

    private String transport() {
        return plugins.betweenBrokers().name();
    }
}
