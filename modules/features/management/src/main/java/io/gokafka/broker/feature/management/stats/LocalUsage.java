package io.gokafka.broker.feature.management.stats;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.BrokerReport;
import io.gokafka.api.request.DescribeUsage;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.StorageFigures;
import io.gokafka.broker.disk.DiskSpace;
import io.gokafka.broker.disk.DiskStates;
import io.gokafka.broker.extension.LostBrokersInService;
import io.gokafka.broker.feature.contract.GroupUsage;
import io.gokafka.broker.feature.contract.Shortlist;
import io.gokafka.broker.hosting.LocalPartitions;
import io.gokafka.broker.partition.LocalPartition;
import io.gokafka.broker.security.BrokerSecurity;
import io.gokafka.broker.state.FeatureLevel;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** This broker's own statistics. Nothing is read from disk, and no sleeping partition is woken. Thread-safe. */
public final class LocalUsage {
    private static final System.Logger LOG = System.getLogger(LocalUsage.class.getName());

    private final long started = System.nanoTime();
    private final String version;
    private final LocalPartitions hosted;
    private final GroupUsage groups;
    private final DiskSpace space;
    private final DiskStates disks;
    private final Supplier<Map<String, DescribeUsage.Traffic>> traffic;
    private final BrokerSecurity security;
    private final LostBrokersInService lost;
    private final Supplier<Optional<FeatureLevel>> heldLevel;
    private final Supplier<List<String>> otherWarnings;

    public LocalUsage(
            String version,
            LocalPartitions hosted,
            GroupUsage groups,
            DiskSpace space,
            DiskStates disks,
            Supplier<Map<String, DescribeUsage.Traffic>> traffic,
            BrokerSecurity security,
            LostBrokersInService lost,
            Supplier<Optional<FeatureLevel>> heldLevel,
            Supplier<List<String>> otherWarnings) {
        this.otherWarnings = otherWarnings;
        this.heldLevel = heldLevel;
        this.lost = lost;
        this.version = version;
        this.hosted = hosted;
        this.groups = groups;
        this.space = space;
        this.disks = disks;
        this.traffic = traffic;
        this.security = security;
    }

    /** The broker's version. */
    public String version() {
        return version;
    }

    /** The disk's usage, at most a second old. */
    public DescribeUsage.Disk disk() {
        DescribeUsage.Disk disk = space.stats();
        return new DescribeUsage.Disk(disk.total(), disk.free(), disk.reserve(), disks.setAsideBytes());
    }

    /** The storage engine's statistics, if it has any. */
    public Optional<StorageFigures> storage() {
        return disks.storageStats();
    }

    /** The brokers whose disks are stalled, as far as this broker knows. */
    public Set<BrokerId> stalledDisks() {
        return disks.with(BrokerReport.DiskState.STALLED);
    }

    /** All statistics; waits up to two seconds for the group coordinators. */
    public DescribeUsage.Result describe(DescribeUsage request) {
        long limit = StatsBudget.OF_HEAP.ownGroups();
        // Groups come first: offsets must not be ahead of the high watermarks.
        Shortlist.Selection<DescribeUsage.Group> coordinated =
                groups.groups(request.maxGroupBytes() > 0 ? Math.min(request.maxGroupBytes(), limit) : limit);
        List<DescribeUsage.Log> logs = new ArrayList<>();
        for (LocalPartition each : hosted.all()) {
            try {
                logs.add(new DescribeUsage.Log(
                        each.name(),
                        each.replica().log().sizeInBytes(),
                        each.reader().logStartOffset(),
                        each.reader().end(Isolation.READ_UNCOMMITTED), // a record that is not due yet is not lag
                        each.replica().isLeader()));
            } catch (StorageException | IllegalStateException e) {
                LOG.log(Level.DEBUG, "{0} is closed or failed: {1}", each.name(), e.getMessage());
            }
        }
        return new DescribeUsage.Result(
                version,
                Duration.ofNanos(System.nanoTime() - started),
                disk(),
                warnings(),
                logs,
                traffic.get(),
                coordinated.items(),
                coordinated.omitted(),
                coordinated.isPartial());
    }

    private List<String> warnings() {
        List<String> warnings = new ArrayList<>(disks.warnings());
        DescribeUsage.Disk disk = disk();
        if (!space.hasFreeSpace()) {
            warnings.add(
                    "Its disk is full, so it is rejecting writes. Delete topics, reduce retention or add disk space.");
        } else if (disk.free() < disk.total() / 10) {
            warnings.add("Less than 10% of its disk is free. Reduce retention on large topics or add disk space.");
        }
        if (storage().filter(stats -> stats.overdueBytes() > 0).isPresent()) {
            warnings.add(
                    "Deleted records have remained on its disk longer than the storage settings allow. See the broker's log for what to do.");
        }
        warnings.addAll(security.warnings());
        if (!security.openPorts().all().isEmpty()) {
            warnings.add("It is reachable from other machines without TLS or authentication: "
                    + String.join(", ", security.openPorts().all()) + ". See 'gokafka secure init'.");
        }
        lost.serving()
                .forEach(broker -> warnings.add("It detected that broker " + broker
                        + ", which 'gokafka storage recover' excluded, is serving stale data to clients. Stop broker "
                        + broker + "."));
        heldLevel
                .get()
                .filter(level -> !level.equals(FeatureLevel.NEWEST))
                .ifPresent(level -> warnings.add("It is holding the feature level at " + level.number()
                        + ", so newer features are disabled. Finish the upgrade with 'gokafka brokers raise-level'."));
        warnings.addAll(otherWarnings.get());
        return warnings;
    }
}
