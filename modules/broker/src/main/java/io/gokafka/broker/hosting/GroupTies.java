package io.gokafka.broker.hosting;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.consensus.Role;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.partition.Replica;
import java.util.HashSet;
import java.util.Set;

/**
 * Whether a group may need this broker's replica though the metadata names other brokers: they do so from the beginning of a move on, the
 * group once each of them has the log.
 *
 * <p>For the worker of the {@link PartitionHost}.
 */
final class GroupTies {
    private final BrokerId self;
    /** Logs that are here and not open. */
    private final Set<LogId> unopened;

    /**
     * At a broker's start.
     *
     * @param stored the logs that it finds
     */
    GroupTies(BrokerId self, Set<LogId> stored) {
        this.self = self;
        this.unopened = new HashSet<>(stored);
    }

    /** Whether a log that is not open was here before. */
    boolean isStored(LogId log) {
        return unopened.contains(log);
    }

    void opened(LogId log) {
        unopened.remove(log);
    }

    /** It is stored all the same. */
    void closed(LogId log) {
        unopened.add(log);
    }

    /** Whether a replica that is not open has to be: if it was let go, its leader will tell it. */
    boolean mayBind(ClusterImage image, ClusterImage.Topic topic, int partition) {
        boolean neverBegan = !image.leaders().containsKey(new PartitionKey(topic.id(), partition));
        return unopened.contains(ClusterImage.logId(topic, partition))
                || (neverBegan && topic.initialVoters(partition).contains(self));
    }

    /**
     * Whether the group goes on without what a log of this broker has: another one has come to lead it, which has all that was committed. That
     * there are other replicas is not enough: they may yet have to be filled from here.
     *
     * @param lastTerm the log's; 0 when it cannot be read
     */
    boolean haveSuccessor(ClusterImage image, PartitionKey key, long lastTerm) {
        ClusterImage.Leader last = image.leaders().get(key);
        return last != null && !last.broker().equals(self) && last.term() >= lastTerm;
    }

    /** Whether the group has let go of a replica for good: until that is committed, the voters of before may be needed to elect a leader. */
    static boolean areCut(Replica replica) {
        return replica.status()
                .filter(s ->
                        s.role() instanceof Role.Learner && s.role().leader().isPresent())
                // The first entry of a newer term may make the replica a voter again.
                .filter(s -> s.role().term() == replica.log().bounds().lastTerm())
                .filter(s -> isLastTermCommitted(replica.log(), s.commitIndex()))
                .isPresent();
    }

    /** A term's first entry names its voters. */
    private static boolean isLastTermCommitted(PartitionLog log, long commitIndex) {
        return log.termAt(commitIndex) == log.bounds().lastTerm();
    }
}
