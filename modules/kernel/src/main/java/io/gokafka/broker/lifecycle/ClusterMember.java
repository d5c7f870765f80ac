package io.gokafka.broker.lifecycle;

import io.gokafka.api.BrokerId;
import io.gokafka.broker.datadir.DataDirectory;
import io.gokafka.broker.datadir.DefaultStorageFile;
import io.gokafka.broker.datadir.FencedFile;
import io.gokafka.broker.datadir.FoundersFile;
import io.gokafka.broker.datadir.Identity;
import io.gokafka.broker.identity.DiskProgress;
import io.gokafka.broker.upgrade.LocalUpgrade;
import java.util.List;

/**
 * A broker that knows its cluster, either from its data directory or because it has just joined or bootstrapped one.
 *
 * @param plugins the plugins, with the cluster's consensus plugin
 * @param defaultStorage the storage engine that the cluster assigns to new data directories
 * @param upgrade prepares the directory's storage, which is not open yet
 */
record ClusterMember(
        DataDirectory directory,
        LoadedPlugins plugins,
        StorageChoice storage,
        String defaultStorage,
        MemberCalls calls,
        LocalUpgrade upgrade) {

    Identity identity() {
        return calls.own().identity();
    }

    DiskProgress progress() {
        return calls.own().progress();
    }

    /** See {@link LocalUpgrade#tooOld}. */
    List<BrokerId> oldMembers() throws InterruptedException {
        return upgrade.tooOld(calls.connections(), progress().addresses());
    }

    /** Stores the identity, unless it is stored already, and starts reporting it to other brokers. */
    void record(PeerAnswers answers) {
        Identity identity = identity();
        DefaultStorageFile.write(directory, defaultStorage);
        directory.store(identity);
        answers.defaultStorage(defaultStorage);
        answers.consensus(plugins.consensus().name());
        answers.reportsBy(calls.own());
        answers.fenced(FencedFile.read(directory, identity.clusterId()));
        answers.member(identity.clusterId(), FoundersFile.read(directory, identity));
    }
}
