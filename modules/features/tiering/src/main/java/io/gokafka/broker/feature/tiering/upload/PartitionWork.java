package io.gokafka.broker.feature.tiering.upload;

import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.StorageException;
import io.gokafka.broker.feature.tiering.store.BadObjectException;
import io.gokafka.broker.feature.tiering.store.ObjectRepair;
import io.gokafka.broker.feature.tiering.store.Problems;
import io.gokafka.broker.partition.PartitionTier;
import io.gokafka.broker.partition.TopicLog;
import io.gokafka.broker.partition.replica.ReplicaAccess;
import io.gokafka.broker.tier.TierList;
import io.gokafka.common.time.Deadline;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One replica's tiered storage work. A failing step does not block the others.
 *
 * <p>Threading: the job's thread calls {@link #beginIfDue}, and the steps then run on one other thread. {@link #lag} is thread-safe.
 */
final class PartitionWork {
    private static final System.Logger LOG = System.getLogger(PartitionWork.class.getName());
    private static final Duration FIRST_PAUSE = Duration.ofMillis(500);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(8);

    private final UploadContext parts;
    private final TopicLog partition;
    private volatile @Nullable LeaderSteps leader;
    private @Nullable Thread thread;
    private long freedBelow;
    private boolean hasProblem;
    private Duration pause = Duration.ZERO;
    private Deadline nextTry = Deadline.in(Duration.ZERO);

    PartitionWork(UploadContext parts, TopicLog partition) {
        this.parts = parts;
        this.partition = partition;
    }

    TopicLog partition() {
        return partition;
    }

    /** See {@link LeaderSteps#lag}. */
    Duration lag() {
        LeaderSteps steps = leader;
        return steps == null || !leads() ? Duration.ZERO : steps.lag();
    }

    private boolean leads() {
        return partition.isTiered()
                && partition.replica().isLeaderReady()
                && partition.replica().hasBegun();
    }

    void beginIfDue() {
        if ((thread != null && thread.isAlive()) || !nextTry.passed()) {
            return;
        }
        List<UploadContext.Step> steps = due();
        if (steps.isEmpty()) {
            succeeded();
        } else {
            thread = Thread.ofVirtual().name("tiering-" + partition.name()).start(() -> run(steps));
        }
    }

    private List<UploadContext.Step> due() {
        ReplicaAccess replica = partition.replica();
        List<UploadContext.Step> steps = new ArrayList<>();
        TierList list = partition.tier().list();
        if (replica.takesPart() && list.localStart() > Math.max(freedBelow, list.start())) {
            steps.add(() -> UploadContext.withPermit(parts.smallCalls(), this::free));
        }
        long term = replica.role().term();
        LeaderSteps known = leader;
        try {
            if (leads()) {
                known = known != null && known.term() == term ? known : new LeaderSteps(parts, partition, term);
                leader = known;
                steps.addAll(known.due());
            }
        } catch (StorageException | IllegalStateException _) {
            // The log is closed or has failed, which its replica reports.
        }
        return steps;
    }

    /** A broker that cannot see the leader's objects keeps its records. */
    private void free() throws InterruptedException {
        PartitionTier tier = partition.tier();
        TierList list = tier.list();
        if (list.localStart() > list.start()) {
            try {
                parts.store()
                        .require(tier.log(), list.from(list.localStart() - 1).getFirst());
            } catch (BadObjectException e) {
                if (!parts.problems().knows(Problems.Work.UPLOAD, tier.log(), e)) {
                    new ObjectRepair(parts.store(), tier.log()).requireNotMerged(e.object());
                }
                throw e;
            }
            tier.freeBelow(list.localStart());
            freedBelow = list.localStart();
        }
    }

    private void run(List<UploadContext.Step> first) {
        try {
            for (List<UploadContext.Step> steps = first; !steps.isEmpty(); steps = due()) {
                int failures = 0;
                for (UploadContext.Step step : steps) {
                    failures += attempt(step) ? 0 : 1;
                }
                if (failures == steps.size()) {
                    pause = Collections.min(List.of(pause.multipliedBy(2).plus(FIRST_PAUSE), MAX_PAUSE));
                    nextTry = Deadline.in(pause);
                    return;
                }
                if (failures == 0) {
                    succeeded();
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void succeeded() {
        if (hasProblem) {
            parts.problems().succeeded(Problems.Work.UPLOAD, partition.tier().log(), "");
        }
        pause = Duration.ZERO;
        hasProblem = false;
    }

    private boolean attempt(UploadContext.Step step) throws InterruptedException {
        try {
            step.run();
            return true;
        } catch (ObjectStoreException | BadObjectException e) {
            failed(String.valueOf(e.getMessage()));
        } catch (CorruptLogException damage) {
            partition.replica().fail(damage);
        } catch (RequestException | ConsensusException | StorageException | IllegalStateException e) {
            LOG.log(Level.DEBUG, "Postponing tiering of {0}: {1}", partition.name(), e.getMessage());
            if (partition.isBlockedByFullDisks()) {
                failed(
                        "the replicas' disks have no room for the records that must be committed before uploading: add disk space");
            }
        }
        return false;
    }

    private void failed(String why) {
        hasProblem = true;
        parts.problems().failed(Problems.Work.UPLOAD, partition.tier().log(), "", why);
    }
}
