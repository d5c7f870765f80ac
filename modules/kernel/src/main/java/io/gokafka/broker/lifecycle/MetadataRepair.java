package io.gokafka.broker.lifecycle;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.broker.hosting.Repairs;
import io.gokafka.broker.metadata.control.ClusterMetadata;
import io.gokafka.broker.partition.replica.FreeSpace;
import io.gokafka.broker.thread.Worker;
import io.gokafka.common.file.Shortage;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Reopens the metadata replica after it has stopped. If its log is corrupt and another broker leads, it reopens with an empty log and
 * catches up from the other voters. After a resource shortage such as a full disk, it reopens with the existing log once the shortage is
 * over. Any other failure stops the broker, as does corruption of the only copy.
 *
 * <p>Threading: one worker does this; {@link #create} is called by the startup thread.
 */
final class MetadataRepair implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(MetadataRepair.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final BrokerId self;
    private final ClusterMetadata metadata;
    private final Supplier<List<BrokerId>> voters;
    private final Repairs repairs;
    private final OtherCopy otherCopy;
    private final FreeSpace freeSpace;
    private final Consumer<Throwable> giveUp;
    private final Worker worker;

    /**
     * Opens the metadata replica and starts watching it.
     *
     * @param voters the last known metadata voters
     * @param begun whether this broker knows that its cluster has already been bootstrapped
     * @param giveUp receives the failures that cannot be repaired
     */
    MetadataRepair(
            BrokerId self,
            ClusterMetadata metadata,
            Supplier<List<BrokerId>> voters,
            boolean begun,
            Repairs repairs,
            OtherCopy otherCopy,
            FreeSpace freeSpace,
            Consumer<Throwable> giveUp) {
        this.self = self;
        this.metadata = metadata;
        this.voters = voters;
        this.repairs = repairs;
        this.otherCopy = otherCopy;
        this.freeSpace = freeSpace;
        this.giveUp = giveUp;
        open(!begun);
        this.worker = Worker.start("metadata-repair", INTERVAL, this::pass);
        metadata.onFault(fault -> worker.wake());
    }

    /** Creates the metadata replica without opening it. If its log is unreadable, waits for another copy and then quarantines the log. */
    static ClusterMetadata create(
            BrokerId self,
            List<BrokerId> voters,
            Repairs repairs,
            OtherCopy otherCopy,
            Supplier<ClusterMetadata> opening) {
        try {
            return opening.get();
        } catch (RuntimeException e) {
            if (!repairs.allows(LogId.CLUSTER, others(self, voters), e)) {
                throw e;
            }
            otherCopy.await(e);
            repairs.setAside(LogId.CLUSTER, e);
            return opening.get();
        }
    }

    private void open(boolean mayBeNew) {
        try {
            metadata.open(voters.get(), mayBeNew);
        } catch (RuntimeException e) {
            if (!repairs.allows(LogId.CLUSTER, others(self, voters.get()), e)) {
                throw e;
            }
            reopenEmpty(e);
        }
    }

    private static int others(BrokerId self, List<BrokerId> voters) {
        return (int) voters.stream().filter(voter -> !voter.equals(self)).count();
    }

    private void pass() {
        metadata.replica().fault().ifPresent(this::recover);
    }

    private void recover(Throwable fault) {
        Optional<Shortage> shortage = Shortage.of(fault);
        if (shortage.isPresent()) {
            if (shortage.get() != Shortage.SPACE || freeSpace.allowsReopening()) {
                reopenAsItIs();
            }
        } else if (repairs.allows(LogId.CLUSTER, others(self, voters.get()), fault)) {
            reopenEmpty(fault);
        } else {
            giveUp.accept(fault);
        }
    }

    private void reopenAsItIs() {
        try {
            metadata.reopen(voters.get(), () -> {});
            LOG.log(Level.INFO, "Reopening the metadata log after a resource shortage");
        } catch (RuntimeException e) {
            if (Shortage.isCauseOf(e)) {
                LOG.log(Level.DEBUG, "Cannot open the metadata log yet: {0}", e.getMessage());
            } else {
                recover(e);
            }
        }
    }

    private void reopenEmpty(Throwable damage) {
        if (Repairs.isDamage(damage)) { // only a leader reports a divergence
            otherCopy.await(damage);
        }
        metadata.reopen(voters.get(), () -> repairs.setAside(LogId.CLUSTER, damage));
    }

    @Override
    public void close() {
        worker.close();
    }
}
