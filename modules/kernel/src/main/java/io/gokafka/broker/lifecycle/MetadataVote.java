package io.gokafka.broker.lifecycle;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.Vote;
import io.gokafka.broker.hosting.Repairs;
import io.gokafka.broker.partition.replica.Replica;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;

/**
 * Restores the metadata replica's vote when there is no leader to catch up from. A log with entries but no vote is blank, meaning that the
 * storage has found that votes and acknowledged entries may be lost. Partitions use {@code topics recover} in this case, but that needs the
 * metadata.
 *
 * <p>A sole voter continues automatically, because no other broker can have more data. One of several voters only continues if the operator
 * accepts the loss. A replica in doubt recovers without help once all voters are up, so it needs that only if one of them is lost.
 *
 * <p>Threading: called by the startup thread, before the replica takes part in its group.
 */
final class MetadataVote {
    /**
     * More terms than elections can have used since the log's last entry, so that no term gets a second vote, but fewer than consensus
     * treats as a sign of an unclean election.
     */
    static final long UNKNOWN_TERMS = 10_000;

    private static final System.Logger LOG = System.getLogger(MetadataVote.class.getName());

    private MetadataVote() {}

    /**
     * Stores a vote in a new term, if the log is blank and is allowed to continue.
     *
     * @param voters the last known metadata voters
     * @param acceptsLoss the {@code metadata-accept-loss} setting
     */
    static void restore(Replica replica, BrokerId self, List<BrokerId> voters, boolean acceptsLoss) {
        boolean isOnlyVoter = voters.equals(List.of(self));
        if (acceptsLoss) {
            LOG.log(Level.WARNING, "metadata-accept-loss is set; remove it once there is a metadata leader again");
        }
        Optional<Vote> vote = incompleteVote(replica);
        if (vote.isEmpty()) {
            return;
        }
        if (vote.get().isInDoubt() && !acceptsLoss) {
            if (!isOnlyVoter) {
                LOG.log(
                        Level.WARNING,
                        "The metadata log may have lost its last writes, and is waiting for a leader or for all of {0}. If one of"
                                + " them is permanently lost and none becomes leader, start this broker once with"
                                + " --set metadata-accept-loss=true",
                        voters);
            }
        } else if (isOnlyVoter || acceptsLoss) {
            replica.restoreVote(
                    Math.max(replica.log().bounds().lastTerm(), vote.get().term()) + UNKNOWN_TERMS);
            LOG.log(
                    Level.ERROR,
                    "The metadata log has lost its vote but is continuing with the entries it has, because {0}."
                            + " Check topics, settings, users and ACLs: recent changes may have been lost",
                    isOnlyVoter ? "this broker is its only voter" : "metadata-accept-loss is set");
        } else {
            LOG.log(
                    Level.WARNING,
                    "The metadata log has no vote and is waiting for a leader among {0}. If they are all running and none"
                            + " becomes leader, start this broker once with --set metadata-accept-loss=true",
                    voters);
        }
    }

    /**
     * Lets a founder vote from its first startup, since its disk has lost nothing. A blank founder that missed the first election could not
     * vote, and one lost disk would then leave the others permanently without a majority.
     */
    static void giveToFounder(Storage storage) {
        try (ReplicaStore store = storage.open(LogId.CLUSTER, LogConfig.DEFAULT)) {
            if (store.log().bounds().lastIndex() == 0 && store.votes().load().equals(Vote.NONE)) {
                store.votes().store(new Vote(1, Optional.empty()));
            }
        }
    }

    /** The stored vote, unless the replica is intact or new. */
    private static Optional<Vote> incompleteVote(Replica replica) {
        try {
            return Optional.of(replica.vote())
                    .filter(vote -> vote.isInDoubt()
                            || (vote.equals(Vote.NONE) && replica.log().bounds().lastTerm() > 0));
        } catch (StorageException e) {
            if (!Repairs.isDamage(e)) {
                throw e;
            }
            return Optional.empty(); // opening the metadata detects the corruption and repairs the log
        }
    }
}
