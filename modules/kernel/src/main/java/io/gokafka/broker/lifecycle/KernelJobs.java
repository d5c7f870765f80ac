package io.gokafka.broker.lifecycle;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.Consensus;
import io.gokafka.api.storage.StorageException;
import io.gokafka.broker.config.IdentityKeys;
import io.gokafka.broker.config.IntegrityKeys;
import io.gokafka.broker.config.RetentionKeys;
import io.gokafka.broker.datadir.DataDirectory;
import io.gokafka.broker.disk.DiskProbe;
import io.gokafka.broker.disk.DiskStates;
import io.gokafka.broker.disk.IndexWatch;
import io.gokafka.broker.hosting.CompactionSchedule;
import io.gokafka.broker.hosting.FullDisks;
import io.gokafka.broker.hosting.HostedPartitions;
import io.gokafka.broker.hosting.LeaderEviction;
import io.gokafka.broker.hosting.PartitionHost;
import io.gokafka.broker.hosting.ReplicaWatch;
import io.gokafka.broker.hosting.RetentionSchedule;
import io.gokafka.broker.hosting.Scrub;
import io.gokafka.broker.hosting.SetAsideLogs;
import io.gokafka.broker.hosting.SetAsideStorage;
import io.gokafka.broker.hosting.SetAsideUpkeep;
import io.gokafka.broker.metadata.control.ClusterMetadata;
import io.gokafka.broker.metadata.control.Controller;
import io.gokafka.broker.metadata.control.MoveWatch;
import io.gokafka.broker.offline.Folders;
import io.gokafka.broker.partition.replica.ReplayBound;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.broker.peer.LevelUpgrade;
import io.gokafka.broker.peer.Peers;
import io.gokafka.broker.request.KernelServices;
import io.gokafka.broker.thread.Worker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/** Starts the kernel's background jobs for the logs, the disk and the cluster. Closing {@code parts} stops the jobs. */
record KernelJobs(BrokerBase base, BrokerDisk disk, BrokerReplicas replicas, Closer parts) {
    void watchStorage(DiskStates disks) {
        disks.watch(disk.storage());
        IndexWatch index = new IndexWatch(disks, base.consensus()::reportIndexRebuild);
        parts.add(
                "index watch",
                Worker.start("index-watch", IndexWatch.INTERVAL, () -> index.pass(disks.unindexedFiles())));
    }

    void startLogJobs(PartitionHost host) {
        scrub();
        parts.add("log quarantine", SetAsideLogs.start(disk.storage(), replicas::all, disk.space()));
        for (Path place : storagesSetAside(base.directory())) {
            parts.add(
                    "storage quarantine",
                    SetAsideStorage.start(
                            place,
                            replicas::all,
                            () -> base.router().isOpen() && replicas.metadata().isFreshSinceStart() && host.hasAll(),
                            disk.space()));
        }
        ReplayBound bound = new ReplayBound(disk.storage().sharesFiles(), System::nanoTime);
        parts.add(
                "snapshots",
                Worker.start(
                        "snapshots",
                        ReplayBound.INTERVAL,
                        () -> bound.pass(
                                replicas.all().stream().map(Replica::unsaved).toList())));
    }

    /** Starts the jobs that delete records. */
    void startCleanupJobs() {
        parts.add(
                "retention",
                new RetentionSchedule(
                        replicas.hosted(), base.config().retention().checkInterval()));
        parts.add(
                "compaction",
                new CompactionSchedule(
                        replicas.hosted(),
                        base.config().retention().checkInterval(),
                        base.config().retention().compactionMemory(),
                        base.setting(RetentionKeys.COMPACTION_RATE)));
    }

    void startDiskJobs(KernelServices kernel, PartitionHost host) {
        DiskStates disks = kernel.directory().disks();
        StalledDisk stalled = parts.add(
                "stalled disk",
                new StalledDisk(
                        kernel, base.consensus(), base.identityGuard().calls(), base.transports(), base.status()));
        Duration timeout = base.setting(IntegrityKeys.DISK_STALL_TIMEOUT);
        parts.add(
                "disk probe",
                new DiskProbe(
                        base.own().progress()::advance,
                        timeout,
                        disk.writes(),
                        stalled::onState,
                        base.consensus()::reportDiskWait));
        FullDisks full = new FullDisks(
                base.id(), disks, replicas::all, replicas.hosted(), kernel.partitionLeaders(), disk.space());
        parts.add("full disks", Worker.start("full-disks", BrokerDisk.SPACE_INTERVAL, full::pass));
        SetAsideUpkeep upkeep = new SetAsideUpkeep(
                disk.setAside(), host, disks, disk.space(), base.setting(IntegrityKeys.SET_ASIDE_BYTES), base.clock());
        Worker worker = parts.add(
                "quarantine cleanup",
                Worker.start(
                        "set-aside",
                        SetAsideUpkeep.INTERVAL,
                        () -> upkeep.pass(replicas.metadata().isFreshSinceStart())));
        var _ = base.running().ready().thenRun(worker::wake);
    }

    void startClusterJobs(Peers peers, LeaderEviction eviction) {
        ClusterMetadata metadata = replicas.metadata();
        HostedPartitions hosted = replicas.hosted();
        Consensus consensus = base.consensus();
        BrokerId self = base.id();
        parts.add("controller", new Controller(metadata, consensus));
        Worker evicting =
                parts.add("leader eviction", Worker.start("leader-eviction", LeaderEviction.INTERVAL, eviction::pass));
        consensus.onReachableChange(_ -> evicting.wake());
        parts.add(
                "level upgrade",
                new LevelUpgrade(self, metadata, peers, base.setting(IdentityKeys.HOLD_FEATURE_LEVEL)));
        parts.add("moves", new MoveWatch(metadata, peers::topicsOf, peers::confirmLeads));
        parts.add("replica watch", new ReplicaWatch(self, metadata, hosted, consensus, peers::ask));
    }

    private void scrub() {
        long rate = base.setting(IntegrityKeys.SCRUB_RATE);
        if (rate > 0) {
            Duration interval = base.setting(IntegrityKeys.SCRUB_INTERVAL);
            parts.add(
                    "scrub", Scrub.start(disk.storage(), replicas::all, rate, interval, RandomGenerator.getDefault()));
        }
    }

    /** Only {@link StorageRepair} quarantines a storage, and it runs earlier in startup, so listing them once is enough. */
    private static List<Path> storagesSetAside(DataDirectory directory) {
        try {
            return Folders.setAside(directory.path());
        } catch (IOException e) {
            throw new StorageException("cannot read " + directory.path(), e);
        }
    }
}
