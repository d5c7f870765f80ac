package io.gokafka.tck.consensus;

import static io.gokafka.tck.consensus.TestCluster.GROUP;
import static io.gokafka.tck.consensus.TestCluster.awaitSame;
import static io.gokafka.tck.consensus.TestCluster.id;
import static io.gokafka.tck.consensus.TestCluster.ids;
import static io.gokafka.tck.consensus.TestCluster.leader;
import static io.gokafka.tck.consensus.TestCluster.others;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.ConsensusAbility;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.consensus.Proposal;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.tck.storage.Batches;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Each {@link ConsensusAbility} of a replica works if the plugin claims it, and otherwise has no effect. {@link ReplicationRules} covers
 * {@code proposeAt}, and {@link RecoveryRules} covers {@code leadAlone}.
 */
public interface ReplicaAbilityRules extends HasCluster {
    /** No plugin appends the entry after another replica has led. */
    @Test
    default void aProposalOutlivesAChangeOfVotersButNoOtherLeader() {
        world().start(1, 2);
        List<TestReplica> replicas = world().openGroup(ids(1), id(1), id(2));
        TestReplica first = leader(replicas);
        long term = first.status().role().term();
        Await.result(proposeIfLedSince(first, term));
        Await.result(first.group().changeVoters(ids(2)));
        boolean isSameTerm = leader(replicas).status().role().term() == term;

        if (isSameTerm || first.claims(ConsensusAbility.PROPOSE_IF_LED_SINCE)) {
            assertEquals(1, Await.result(proposeIfLedSince(first, term)).baseOffset());
        } else {
            assertNotAppended(first, term);
        }

        Await.result(first.group().transferLeadership(id(2)));
        Await.result(leader(replicas).group().transferLeadership(id(1)));
        assertNotAppended(leader(replicas), term);
    }

    /** With two voters, every commit needs both, so the survivor has every committed entry. */
    @Test
    default void oneOfTwoVotersLeadsAloneWithoutLoss() {
        TestReplica survivor = survivorOf(2);
        if (!survivor.claims(ConsensusAbility.LEAD_ALONE_WITHOUT_LOSS)) {
            assertProvesNothing(survivor);
            return;
        }

        assertEquals(new Await.Outcome.Success<>(survivor.broker()), leadAloneWithoutLoss(survivor));

        leader(List.of(survivor)).commit("alone");
        assertEquals(List.of("before", "alone"), survivor.committedValues());
    }

    /** The two lost voters may have committed more. */
    @Test
    default void oneOfThreeVotersCannotProveThatNothingIsLost() {
        assertProvesNothing(survivorOf(3));
    }

    /** No plugin appends records without room. A plugin that cannot tell whether the follower has caught up only asks for a leader. */
    @Test
    default void aFollowerWithoutRoomHasNotCaughtUp() {
        List<TestReplica> replicas = world().startThree();
        TestReplica leader = leader(replicas);
        leader.commit("before");
        awaitSame(replicas);
        TestBroker broker = world().broker(others(replicas, leader).getLast().broker());
        broker.close(GROUP);
        leader.commit("missed");
        RecordingListener full = new RecordingListener();
        full.setFull(true);

        TestReplica behind = broker.open(GROUP, ids(3), full);
        leader(List.of(leader, behind));
        Await.until("the follower is offered records", full::hasRefusedRecords);
        leader.commit("more");

        assertEquals(1, behind.bounds().endOffset());
        assertEquals(
                !behind.claims(ConsensusAbility.HAS_CAUGHT_UP), behind.group().hasCaughtUp());
        full.setFull(false);
        awaitSame(List.of(leader, behind));
        Await.until("the follower has caught up", behind.group()::hasCaughtUp);
    }

    /** A plugin that checks how far tombstones may have been purged must stop a follower whose log ends before that point. */
    @Test
    default void aFollowerThatMissedPurgedTombstonesDoesNotContinueItsLog() {
        List<TestReplica> replicas = world().startThree();
        TestReplica first = leader(replicas);
        first.commit("value");
        awaitSame(replicas);
        TestBroker away = world().broker(others(replicas, first).getLast().broker());
        away.close(GROUP);
        first.commit("tombstone");
        // Only the old leader reopens with the tombstone, which it then has to read from its log.
        world().broker(others(replicas, first).getFirst().broker()).close(GROUP);
        TestBroker broker = world().broker(first.broker());
        broker.close(GROUP);
        RecordingListener purged = new RecordingListener();
        purged.purgeBelow(2);

        broker.open(GROUP, ids(3), purged);
        TestReplica behind = away.open(GROUP, ids(3));

        List<Throwable> failures = behind.listener().failures();
        Await.until(
                "the follower stops or catches up",
                () -> !failures.isEmpty() || behind.bounds().endOffset() == 2);
        assertEquals(
                purged.hasToldOfPurge() ? List.of(ConsensusException.Outdated.class) : List.of(),
                failures.stream().map(Object::getClass).toList());
    }

    /** A leader may delay entries for which the broker does not wait, but every replica gets every entry. */
    @Test
    default void entriesReachAllReplicasWhateverTheBrokerWaitsFor() {
        List<TestReplica> replicas = world().startThree();
        TestReplica leader = leader(replicas);
        leader.listener().waitForCommits(false);
        leader.commit("x".repeat(100_000));
        awaitSame(replicas);
        leader.listener().waitForMoreThanMajority();
        leader.commit("for all");
        awaitSame(replicas);
        replicas.forEach(replica -> assertEquals(leader.bytes(), replica.bytes()));
    }

    private static CompletableFuture<Proposal.Entry> proposeIfLedSince(TestReplica replica, long term) {
        return replica.group()
                .proposeIfLedSince(RecordBatch.at(Batches.of(0, "checked")), term)
                .committed();
    }

    private static void assertNotAppended(TestReplica leader, long term) {
        long end = leader.bounds().endOffset();
        assertInstanceOf(ConsensusException.NotLeader.class, Await.failure(proposeIfLedSince(leader, term)));
        assertEquals(end, leader.commit("next").baseOffset());
    }

    /** The leader stops last, so that no election intervenes. */
    private TestReplica survivorOf(int voters) {
        world().start(IntStream.rangeClosed(1, voters).toArray());
        List<TestReplica> replicas = world().openGroup(ids(voters), ids(voters).toArray(BrokerId[]::new));
        TestReplica leader = leader(replicas);
        leader.commit("before");
        awaitSame(replicas);
        List<TestReplica> followers = others(replicas, leader);
        TestReplica survivor = followers.getFirst();
        others(followers, survivor).forEach(lost -> world().stop(lost.broker()));
        world().stop(leader.broker());
        Await.until(
                "the survivor has no leader",
                () -> survivor.status().role().leader().isEmpty());
        return survivor;
    }

    /** A replica refuses until it knows that it is alone. */
    private static Await.Outcome<BrokerId> leadAloneWithoutLoss(TestReplica survivor) {
        return Await.value(
                "an answer that is no refusal",
                () -> Optional.of(Await.outcome(survivor.group().leadAloneWithoutLoss(List.of(survivor.broker()))))
                        .filter(outcome ->
                                !(outcome instanceof Await.Outcome.Failure<?>(ConsensusException.Refused _))));
    }

    private static void assertProvesNothing(TestReplica survivor) {
        List<BrokerId> voters = survivor.status().voters();
        long lastIndex = survivor.bounds().lastIndex();
        Await.Outcome<BrokerId> outcome = leadAloneWithoutLoss(survivor);
        assertTrue(outcome instanceof Await.Outcome.Failure<?>(ConsensusException.Indeterminate _), outcome::toString);
        assertFalse(survivor.leads());
        assertEquals(voters, survivor.status().voters());
        assertEquals(lastIndex, survivor.bounds().lastIndex());
    }
}
