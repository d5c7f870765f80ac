package io.gokafka.simulation.world;

import io.gokafka.api.storage.EntryPosition;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.api.storage.Vote;
import java.util.List;
import java.util.Optional;

/**
 * What a storage engine makes of a crashed broker's disk when its tail is torn or corrupt: it drops the latest writes, fsynced or not, and
 * marks the vote as in doubt. An entry is only dropped while another broker has it on disk, so no acknowledged record may ever be lost.
 */
record TailDamage(World world, SimulatedBroker broker) {
    /** The tail was only torn, but the engine cannot know that. */
    void tear() {
        broker.onDisk(store -> {
            broker.replaceVote(store, store.votes().load().inDoubt());
            return true;
        });
    }

    /** Fsynced bytes are corrupt, anywhere after the snapshot. */
    void corrupt() {
        Scheduler scheduler = world.scheduler();
        broker.onDisk(store -> {
            PartitionLog log = store.log();
            long last = log.bounds().lastIndex();
            long kept = Math.max(lowestEnd(store), last - scheduler.below(scheduler.below(2) == 0 ? 4 : 200));
            while (last > kept && mayLose(log, last)) {
                last--;
            }
            if (last < log.bounds().lastIndex()) {
                log.truncateSuffix(last + 1);
            }
            broker.replaceVote(store, voteThatSurvives(store).inDoubt());
            scheduler.trace().note(scheduler.now(), "CORRUPT", broker.id() + " after " + last);
            return true;
        });
    }

    private static long lowestEnd(ReplicaStore store) {
        return Math.max(
                store.log().bounds().firstIndex(),
                store.snapshots().load().map(Snapshot::index).orElse(0L));
    }

    private boolean mayLose(PartitionLog log, long index) {
        Optional<EntryPosition> entry = log.entryAtIndex(index).filter(found -> found.entries() == 1);
        return entry.isPresent()
                && others().stream()
                        .anyMatch(other -> other.hasOnDisk(index, entry.get().term()));
    }

    /** Votes after the last entry may be lost too. Their terms must survive somewhere, or they could get a second leader. */
    private Vote voteThatSurvives(ReplicaStore store) {
        Vote stored = store.votes().load();
        long lastTerm = store.log().bounds().lastTerm();
        boolean othersRemember = others().stream().noneMatch(SimulatedBroker::mayHaveForgotten);
        if (!othersRemember || lastTerm == 0 || stored.term() <= lastTerm) {
            return stored;
        }
        return new Vote(world.scheduler().between(lastTerm, stored.term() + 1), Optional.empty());
    }

    private List<SimulatedBroker> others() {
        return world.brokers().stream().filter(other -> !other.equals(broker)).toList();
    }
}
