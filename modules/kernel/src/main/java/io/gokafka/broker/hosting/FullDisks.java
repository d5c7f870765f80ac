package io.gokafka.broker.hosting;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.request.BrokerReport.DiskState;
import io.gokafka.api.storage.StorageException;
import io.gokafka.broker.disk.DiskStates;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.partition.Partition;
import io.gokafka.broker.partition.replica.FreeSpace;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.broker.peer.PartitionLeaders;
import io.gokafka.common.request.DescribeLeaders;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Tells the replicas which disks are full. If this broker's own disk is full, lets its followers free the data that their leaders delete or
 * upload.
 *
 * <p>Threading: one worker calls {@link #pass}.
 */
public final class FullDisks {
    private static final System.Logger LOG = System.getLogger(FullDisks.class.getName());

    private final BrokerId self;
    private final DiskStates disks;
    private final Supplier<List<Replica>> replicas;
    private final HostedPartitions hosted;
    private final PartitionLeaders leaders;
    private final FreeSpace space;
    private Set<BrokerId> full = Set.of();

    /**
     * Creates the job.
     *
     * @param replicas the partition replicas and the metadata replica
     */
    public FullDisks(
            BrokerId self,
            DiskStates disks,
            Supplier<List<Replica>> replicas,
            HostedPartitions hosted,
            PartitionLeaders leaders,
            FreeSpace space) {
        this.self = self;
        this.disks = disks;
        this.replicas = replicas;
        this.hosted = hosted;
        this.leaders = leaders;
        this.space = space;
    }

    /** Runs one pass, which touches no replica while no disk is full. Failures are retried in the next pass. */
    public void pass() throws InterruptedException {
        Set<BrokerId> now = disks.with(DiskState.FULL);
        if (now.isEmpty() && full.isEmpty()) {
            return;
        }
        full = now;
        replicas.get().forEach(replica -> replica.fullDisks(now));
        if (now.contains(self)) {
            Map<PartitionKey, DescribeLeaders.Leader> answers = leaders.ask(hosted.keys(), self, false);
            freeDeleted(answers);
            divideReserve(answers);
        }
    }

    private void divideReserve(Map<PartitionKey, DescribeLeaders.Leader> answers) {
        Map<PartitionKey, ReservePlan.Need> needs = new HashMap<>();
        for (PartitionKey key : hosted.keys()) {
            DescribeLeaders.Leader leader = answers.get(key);
            OptionalLong missing = leader == null ? OptionalLong.empty() : OptionalLong.of(leader.blockingBytes());
            needs.put(key, new ReservePlan.Need(missing, freeableAsFollower(key)));
        }
        Map<PartitionKey, Long> allowed = ReservePlan.of(needs, space.restOfReserve());
        for (PartitionKey key : hosted.keys()) {
            hosted.find(key)
                    .ifPresent(each -> each.replica().followerSpace().allowInReserve(allowed.getOrDefault(key, 0L)));
        }
    }

    private long freeableAsFollower(PartitionKey key) {
        try {
            return hosted.find(key).orElse(null) instanceof Partition partition
                            && !partition.replica().isLeader()
                    ? partition.freeableBytes()
                    : 0;
        } catch (StorageException | IllegalStateException _) {
            return 0; // the log is closed or has failed, which its replica reports
        }
    }

    private void freeDeleted(Map<PartitionKey, DescribeLeaders.Leader> answers) {
        answers.forEach((key, leader) -> {
            try {
                if (hosted.find(key).orElse(null) instanceof Partition partition
                        && !partition.replica().isLeader()) {
                    partition.freeBelow(leader.deletableBelow());
                }
            } catch (ConsensusException | StorageException | IllegalStateException e) {
                LOG.log(Level.DEBUG, "Cannot free space in {0} yet: {1}", key, e.getMessage());
            }
        });
    }
}
