package io.gokafka.broker.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.Vote;
import io.gokafka.api.storage.VoteStore;
import io.gokafka.broker.fake.MemoryDisk;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.common.storage.SimpleReplicaStore;
import io.gokafka.tck.storage.Batches;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The metadata's log has an entry of term 3, and no vote. */
final class MetadataVoteTest {
    private static final BrokerId SELF = new BrokerId("self");
    private static final BrokerId OTHER = new BrokerId("other");
    private static final Vote IN_A_NEW_TERM = new Vote(3 + MetadataVote.UNKNOWN_TERMS, Optional.empty());

    private final Storage storage = new MemoryDisk().open();

    private void fill(Optional<Vote> vote) {
        try (ReplicaStore store = storage.open(LogId.CLUSTER, LogConfig.DEFAULT)) {
            store.log().append(1, List.of(Batches.of(3, "entry")));
            store.log().sync();
            vote.ifPresent(store.votes()::store);
        }
    }

    private Vote afterAStart(List<BrokerId> voters, boolean acceptsLoss) {
        try (ReplicaStore store = storage.open(LogId.CLUSTER, LogConfig.DEFAULT)) {
            MetadataVote.restore(Replica.create(LogId.CLUSTER, store), SELF, voters, acceptsLoss);
            return store.votes().load();
        }
    }

    @Test
    void theOnlyVoterGoesOnInANewTerm() {
        fill(Optional.empty());
        assertEquals(IN_A_NEW_TERM, afterAStart(List.of(SELF), false));
    }

    @Test
    void oneOfSeveralVotersStaysBlankUntilTheLossIsAccepted() {
        fill(Optional.empty());
        assertEquals(Vote.NONE, afterAStart(List.of(SELF, OTHER), false));
        assertEquals(Vote.NONE, afterAStart(List.of(OTHER), false));
        assertEquals(IN_A_NEW_TERM, afterAStart(List.of(SELF, OTHER), true));
    }

    @Test
    void anEmptyLogStaysBlank() {
        assertEquals(Vote.NONE, afterAStart(List.of(SELF), true));
    }

    /** The opening of the metadata sets such a log aside, so the start must get that far. */
    @Test
    void aVoteThatTheDiskCannotReadIsLeftToTheRepair() {
        fill(Optional.empty());
        List<Vote> stored = new ArrayList<>();
        VoteStore unreadable = new VoteStore() {
            @Override
            public Vote load() {
                throw new StorageException("cannot read the vote", new CorruptLogException("Input/output error"));
            }

            @Override
            public void store(Vote vote) {
                stored.add(vote);
            }
        };
        try (ReplicaStore store = storage.open(LogId.CLUSTER, LogConfig.DEFAULT)) {
            ReplicaStore damaged =
                    new SimpleReplicaStore(store.log(), unreadable, store.snapshots(), () -> {}, () -> {});
            MetadataVote.restore(Replica.create(LogId.CLUSTER, damaged), SELF, List.of(SELF, OTHER), true);
        }
        assertEquals(List.of(), stored);
    }

    @Test
    void aVoteIsKept() {
        Vote vote = new Vote(4, Optional.of(OTHER));
        fill(Optional.of(vote));
        assertEquals(vote, afterAStart(List.of(SELF), true));
    }
}
