package io.gokafka.broker.hosting;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.metadata.control.ClusterMetadata;
import io.gokafka.broker.partition.replica.FreeSpace;
import io.gokafka.common.file.Shortage;
import java.lang.System.Logger.Level;
import java.nio.file.FileSystemException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Chooses the remedy for a replica that has stopped or cannot be opened, and records why the partition is offline in the meantime.
 *
 * <p>Threading: confined to the worker of the {@link PartitionHost}, except for {@link #isLost}.
 */
final class ReplicaFaults {
    private static final System.Logger LOG = System.getLogger(ReplicaFaults.class.getName());
    private static final String SUCCESSOR = "another broker to become leader before its old log is quarantined";

    enum Remedy {
        /** Check again later. */
        WAIT,
        /** Reopen the same log, as after a crash. */
        OPEN,
        /** Quarantine the log and copy everything from the other replicas. */
        BEGIN_ANEW,
        /** This broker cannot repair the replica. */
        NONE
    }

    private final BrokerId self;
    private final ClusterMetadata metadata;
    private final GroupTies ties;
    private final Successors successors;
    private final Repairs repairs;
    private final FreeSpace freeSpace;
    private final Absences absences;
    private final Set<PartitionKey> broken = new HashSet<>();
    private final Set<PartitionKey> waiting = new HashSet<>();
    /** The partitions whose logs were quarantined, along with their acknowledged records. */
    private final Set<PartitionKey> lost = ConcurrentHashMap.newKeySet();

    ReplicaFaults(
            BrokerId self,
            ClusterMetadata metadata,
            GroupTies ties,
            Successors successors,
            Repairs repairs,
            FreeSpace freeSpace,
            Absences absences) {
        this.self = self;
        this.metadata = metadata;
        this.ties = ties;
        this.successors = successors;
        this.repairs = repairs;
        this.freeSpace = freeSpace;
        this.absences = absences;
    }

    /** Whether the replica has a fault without a remedy. */
    boolean isBroken(PartitionKey key) {
        return broken.contains(key);
    }

    /** Whether the partition's log was quarantined, along with its acknowledged records. Thread-safe. */
    boolean isLost(PartitionKey key) {
        return lost.contains(key);
    }

    /** Records that the partition's log is being quarantined. */
    void markLost(PartitionKey key, Throwable cause) {
        lost.add(key);
        waiting.remove(key);
        String state = Repairs.isDamage(cause) ? "corrupt" : "outdated";
        absences.begin(key, new Absence("its log was " + state + " and is being re-replicated", false));
    }

    /** Records that the replica is being opened, unless an earlier reason is recorded. {@code isStored} says whether the log exists here. */
    void opening(PartitionKey key, boolean isStored) {
        if (!absences.has(key)) {
            absences.begin(key, new Absence("it is being opened", !isLost(key), isStored));
        }
    }

    /** Records that the replica is healthy again. */
    void clear(PartitionKey key) {
        waiting.remove(key);
        successors.forget(key);
        absences.end(key);
    }

    /** Forgets a replica that no longer belongs on this broker. */
    void forget(PartitionKey key) {
        clear(key);
        broken.remove(key);
        lost.remove(key);
    }

    /**
     * The remedy for a replica that could not be opened. {@code WAIT} means that opening is retried.
     *
     * @param isAnew whether the replica's log had just been quarantined
     */
    Remedy afterOpening(ClusterImage.Topic topic, PartitionKey key, RuntimeException failure, boolean isAnew) {
        Optional<Shortage> shortage = Shortage.of(failure);
        if (shortage.isPresent()) {
            await(resource(shortage.get()), topic, key, failure, !isLost(key));
            return Remedy.WAIT;
        }
        Remedy remedy = isAnew ? Remedy.NONE : remedyForLog(topic, key, 0, failure);
        if (remedy == Remedy.NONE) {
            giveUp(key, failure);
            LOG.log(
                    Level.ERROR,
                    "Failed to open partition " + name(topic, key) + "; continuing without it: " + failure.getMessage(),
                    failure);
        }
        return remedy;
    }

    /** The remedy for a replica that has stopped. {@code lastTerm} is the last term of its log. */
    Remedy afterFault(ClusterImage.Topic topic, PartitionKey key, Throwable fault, long lastTerm) {
        Optional<Shortage> shortage = Shortage.of(fault);
        if (shortage.isPresent()) {
            await(resource(shortage.get()), topic, key, fault, !isLost(key));
            return shortage.get() != Shortage.SPACE || freeSpace.allowsReopening() ? Remedy.OPEN : Remedy.WAIT;
        }
        if (fault instanceof ConsensusException.Outdated) { // only a leader reports it, and the disk is not to blame
            return Remedy.BEGIN_ANEW;
        }
        Remedy remedy = remedyForLog(topic, key, lastTerm, fault);
        if (remedy == Remedy.NONE) {
            giveUp(key, fault); // the replica stays stopped, and is reported
        }
        return remedy;
    }

    private Remedy remedyForLog(ClusterImage.Topic topic, PartitionKey key, long lastTerm, Throwable failure) {
        if (mayBeOnlyCopy(topic, key, lastTerm, failure)) {
            await(
                    others(topic, key) == 1
                            ? SUCCESSOR + " (with two replicas, only 'gokafka topics recover' can elect the other one)"
                            : SUCCESSOR,
                    topic,
                    key,
                    failure,
                    false);
            return Remedy.WAIT;
        }
        return repairs.allows(ClusterImage.logId(topic, key.partition()), others(topic, key), failure)
                ? Remedy.BEGIN_ANEW
                : Remedy.NONE;
    }

    /** Whether an unusable log may be the only copy of acknowledged records, because no other broker leads. Only a leader reports a divergence. */
    private boolean mayBeOnlyCopy(ClusterImage.Topic topic, PartitionKey key, long lastTerm, Throwable failure) {
        return Repairs.isOfLog(failure)
                && others(topic, key) > 0
                && !(metadata.isFreshSinceStart()
                        && ties.haveSuccessor(metadata.image(), key, lastTerm)
                        && (!Repairs.isDamage(failure) || successors.isLed(key, others(topic, key))));
    }

    /** The number of other brokers that are assigned a replica. */
    private int others(ClusterImage.Topic topic, PartitionKey key) {
        return (int) topic.replicas(key.partition()).stream()
                .filter(replica -> !replica.equals(self))
                .count();
    }

    private void await(String awaited, ClusterImage.Topic topic, PartitionKey key, Throwable why, boolean willCome) {
        absences.begin(key, new Absence("it is waiting for " + awaited + ": " + text(why), willCome));
        LOG.log(
                waiting.add(key) ? Level.WARNING : Level.DEBUG,
                "Partition {0} is waiting for {1}: {2}",
                name(topic, key),
                awaited,
                text(why));
    }

    /** A failure's message, with its root cause. */
    private static String text(Throwable why) {
        Throwable root = why;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        String message = String.valueOf(why.getMessage());
        String cause = String.valueOf(
                root instanceof FileSystemException file && file.getReason() != null
                        ? file.getReason()
                        : root.getMessage());
        return message.contains(cause) ? message : message + " (" + cause + ")";
    }

    private static String resource(Shortage shortage) {
        return switch (shortage) {
            case SPACE -> "disk space";
            case FILES -> "file descriptors";
            case MEMORY -> "memory";
            case RESOURCES -> "system resources";
        };
    }

    private void giveUp(PartitionKey key, Throwable why) {
        broken.add(key);
        absences.begin(key, new Absence("it has stopped: " + text(why), false));
    }

    private static String name(ClusterImage.Topic topic, PartitionKey key) {
        return topic.name() + "-" + key.partition();
    }
}
