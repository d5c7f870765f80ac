package io.gokafka.tck.consensus;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.consensus.ReplicaGroup;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.VotersEntry;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.api.storage.Vote;
import io.gokafka.tck.storage.Batches;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Replicas that were down recover to the same state. */
public interface RecoveryRules extends HasCluster {
    /** All brokers stop and start again. */
    @Test
    default void dataSurvivesARestartOfAll() {
        List<TestReplica> replicas = world().startThree();
        List<String> values = commitSome(TestCluster.leader(replicas), 50);
        TestCluster.ids(3).forEach(world()::stop);
        List<TestReplica> again = world().startThree();
        TestReplica leader = TestCluster.leader(again);
        leader.commit("more");
        values.add("more");
        TestCluster.awaitSame(again);
        again.forEach(r -> assertEquals(values, r.committedValues(), "on " + r.broker()));
    }

    /** If one of two voters is lost, the other leads when an operator tells it to, and has everything that was acknowledged. */
    @Test
    default void aReplicaThatIsLeftGoesOnAloneWhenItIsToldTo() {
        assumeTrue(world().provider().supportsLeadAlone(), "needs a consensus that can lead alone");
        world().start(1, 2);
        List<TestReplica> replicas = world().openGroup(TestCluster.ids(2), TestCluster.id(1), TestCluster.id(2));
        TestReplica lost = TestCluster.leader(replicas);
        List<String> values = commitSome(lost, 20);
        TestReplica left = TestCluster.others(replicas, lost).getFirst();
        assertInstanceOf(
                ConsensusException.Refused.class,
                Await.failure(left.group().leadAlone(TestCluster.ids(2))),
                "it has a leader");
        world().stop(lost.broker());
        long term = left.status().role().term();
        letLeadAlone(left);
        left.commit("alone");
        assertTrue(ReplicaGroup.wasLedAloneBetween(term, left.status().role().term()), "the term shows the recovery");
        values.add("alone");
        assertEquals(values, left.committedValues());
        world().start(number(lost));
        TestReplica back = world().openGroup(TestCluster.ids(2), lost.broker()).getFirst();
        Await.result(left.group().changeVoters(TestCluster.ids(2)));
        TestCluster.awaitSame(List.of(left, back));
        assertEquals(values, back.committedValues());
    }

    /** A replica that was presumed lost returns with commits that the group has continued without. It reports this, and can be refilled. */
    @Test
    default void aReplicaThatTheGroupWentOnWithoutFailsAndKeepsItsLog() {
        assumeTrue(world().provider().supportsLeadAlone(), "needs a consensus that can lead alone");
        List<TestReplica> replicas = world().startThree();
        TestReplica lost = TestCluster.leader(replicas);
        List<String> values = commitSome(lost, 10);
        TestCluster.awaitSame(replicas);
        List<TestReplica> others = TestCluster.others(replicas, lost);
        BrokerId left = others.getFirst().broker();
        world().stop(left);
        commitSome(lost, 5);
        lost.group().snapshot(lost.status().commitIndex(), new byte[] {1});
        world().stop(lost.broker());
        world().stop(others.getLast().broker());

        world().start(number(others.getFirst()));
        TestReplica alone = world().openGroup(TestCluster.ids(3), left).getFirst();
        letLeadAlone(alone);
        alone.commit("alone");
        values.add("alone");
        world().start(number(lost));
        TestReplica back = world().openGroup(TestCluster.ids(3), lost.broker()).getFirst();
        Await.until("it says so", () -> !back.listener().failures().isEmpty());
        assertInstanceOf(
                ConsensusException.Diverged.class, back.listener().failures().getFirst());
        assertTrue(back.bounds().lastIndex() > alone.bounds().lastIndex(), "its log is left as it is");

        world().broker(lost.broker()).wipe(TestCluster.GROUP);
        TestReplica anew = world().openGroup(TestCluster.ids(3), lost.broker()).getFirst();
        Await.result(alone.group().changeVoters(List.of(left, lost.broker())));
        TestCluster.awaitSame(List.of(alone, anew));
        assertEquals(values, anew.committedValues());
    }

    /** {@code storage recover} starts a much later term in the stores of stopped brokers. One survivor is that term's only voter. */
    @Test
    default void aGroupGoesOnAfterTheRecoveryOfItsStores() {
        assumeTrue(world().provider().supportsLeadAlone(), "needs a consensus that can lead alone");
        List<TestReplica> replicas = world().startThree();
        List<String> values = commitSome(TestCluster.leader(replicas), 3);
        TestCluster.awaitSame(replicas);
        replicas.forEach(replica -> replica.group().close());
        TestReplica best = replicas.getLast();
        TestReplica other = replicas.get(1);
        Vote vote = new Vote(best.bounds().lastTerm() + (1 << 20), Optional.of(best.broker()));
        best.store().votes().store(vote);
        other.store().votes().store(vote);
        RecordBatch entry = VotersEntry.toBatch(List.of(best.broker()), true, Batches.TIME);
        entry.assign(best.bounds().endOffset(), vote.term());
        best.store().log().append(best.bounds().lastIndex() + 1, List.of(entry.buffer()));
        best.store().log().sync();
        TestCluster.ids(3).forEach(world()::stop);

        world().start(2, 3);
        List<TestReplica> again = world().openGroup(TestCluster.ids(3), best.broker(), other.broker());
        TestReplica leader = TestCluster.leader(again);
        assertEquals(List.of(best.broker()), leader.status().voters());
        Await.result(leader.group().changeVoters(List.of(best.broker(), other.broker())));
        values.addAll(commitSome(leader, 1));
        TestCluster.awaitSame(again);
        again.forEach(replica -> assertEquals(values, replica.committedValues()));
    }

    /** A plugin that declares that it cannot lead alone refuses to, and the group continues once its majority is back. */
    @Test
    default void aConsensusThatCannotLeadAloneRefusesTo() {
        if (world().provider().supportsLeadAlone()) {
            return; // the rules above verify that claim
        }
        world().start(1, 2);
        List<TestReplica> replicas = world().openGroup(TestCluster.ids(2), TestCluster.id(1), TestCluster.id(2));
        TestReplica lost = TestCluster.leader(replicas);
        List<String> values = commitSome(lost, 3);
        TestReplica left = TestCluster.others(replicas, lost).getFirst();
        world().stop(lost.broker());
        Await.until("it has no leader", () -> left.status().role().leader().isEmpty());

        assertInstanceOf(
                ConsensusException.Refused.class, Await.failure(left.group().leadAlone(List.of(left.broker()))));

        assertEquals(TestCluster.ids(2), left.status().voters());
        world().start(number(lost));
        TestReplica back = world().openGroup(TestCluster.ids(2), lost.broker()).getFirst();
        assertEquals(values, TestCluster.leader(List.of(left, back)).committedValues());
    }

    /** A follower that was down for a while gets what it missed. */
    @Test
    default void aFollowerThatWasAwayCatchesUp() {
        List<TestReplica> replicas = world().startThree();
        TestReplica leader = TestCluster.leader(replicas);
        List<String> values = commitSome(leader, 10);
        TestReplica away = TestCluster.others(replicas, leader).getLast();
        world().stop(away.broker());
        for (int i = 0; i < 40; i++) {
            leader.group()
                    .propose(RecordBatch.at(Batches.ofSize(0, 200_000)))
                    .committed()
                    .join();
        }
        world().start(number(away));
        TestReplica back = world().openGroup(TestCluster.ids(3), away.broker()).getFirst();
        TestCluster.awaitSame(List.of(leader, back));
        assertEquals(leader.bytes(), back.bytes());
        assertTrue(back.committedValues().containsAll(values));
        assertEquals(List.of(), back.listener().snapshots(), "its log overlaps: no snapshot is needed");
    }

    /** In an idle group, a restarted follower still knows what its readers may see. */
    @Test
    default void aFollowerThatComesBackToAnIdleGroupKnowsWhatIsCommitted() {
        List<TestReplica> replicas = world().startThree();
        TestReplica leader = TestCluster.leader(replicas);
        commitSome(leader, 5);
        TestCluster.awaitSame(replicas);
        TestReplica away = TestCluster.others(replicas, leader).getLast();
        away.group().snapshot(away.status().commitIndex(), new byte[] {1});
        world().stop(away.broker());
        world().start(number(away));
        TestReplica back = world().openGroup(TestCluster.ids(3), away.broker()).getFirst();
        Await.until(
                "its broker was told",
                () -> back.listener().highWatermark() == leader.bounds().endOffset());
    }

    /** A replica that lost its disk gets everything that is retained, and the snapshot of what is not. */
    @Test
    default void aWipedFollowerGetsTheSnapshotAndAllRetainedEntries() {
        List<TestReplica> replicas = world().startThree();
        TestReplica leader = TestCluster.leader(replicas);
        commitSome(leader, 100);
        TestReplica wiped = TestCluster.others(replicas, leader).getLast();
        world().broker(wiped.broker()).wipe(TestCluster.GROUP);
        byte[] state = new byte[3 << 20];
        state[state.length - 1] = 7;
        leader.group().snapshot(60, state);
        leader.group().dropPrefix(50);
        commitSome(leader, 5);
        TestReplica back = world().openGroup(TestCluster.ids(3), wiped.broker()).getFirst();
        TestCluster.awaitSame(List.of(leader, back));
        assertEquals(50, back.bounds().firstIndex());
        assertEquals(leader.bounds().startOffset(), back.bounds().startOffset());
        assertEquals(leader.bytes(), back.bytes());
        Snapshot snapshot = back.listener().snapshots().getFirst();
        assertEquals(60, snapshot.index());
        assertArrayEquals(state, snapshot.state());
        assertEquals(snapshot, back.store().snapshots().load().orElseThrow());
        assertEquals(TestCluster.ids(3), back.status().voters());
    }

    /** A replica that has lost its disk does not help to elect a leader that lacks what it had acknowledged. */
    @Test
    default void aWipedReplicaDoesNotVoteAsIfItRemembered() {
        List<TestReplica> replicas = world().startThree();
        TestReplica leader = TestCluster.leader(replicas);
        List<TestReplica> followers = TestCluster.others(replicas, leader);
        commitSome(leader, 5);
        TestCluster.awaitSame(replicas);
        TestReplica behind = followers.getFirst();
        TestReplica wiped = followers.getLast();
        world().stop(behind.broker());
        List<String> acknowledged = commitSome(leader, 5); // on the leader and the one that is wiped next
        world().broker(wiped.broker()).wipe(TestCluster.GROUP);
        world().stop(leader.broker());
        world().start(number(behind));
        List<TestReplica> forgetful = world().openGroup(TestCluster.ids(3), behind.broker(), wiped.broker());
        world().start(number(leader));
        TestReplica keeper =
                world().openGroup(TestCluster.ids(3), leader.broker()).getFirst();
        List<TestReplica> all = List.of(keeper, forgetful.getFirst(), forgetful.getLast());
        TestCluster.leader(all).commit("end");
        TestCluster.awaitSame(all);
        all.forEach(r -> assertTrue(r.committedValues().containsAll(acknowledged), "on " + r.broker()));
    }

    /** A broker may drop only entries that are both committed and covered by a snapshot. */
    @Test
    default void theLogIsNotDroppedBeyondSnapshotAndCommit() {
        world().start(1);
        TestReplica only = TestCluster.leader(world().openGroup(TestCluster.ids(1), TestCluster.id(1)));
        commitSome(only, 10);
        assertThrows(ConsensusException.Refused.class, () -> only.group().dropPrefix(3));
        only.group().snapshot(5, new byte[] {1});
        assertThrows(ConsensusException.Refused.class, () -> only.group().dropPrefix(6));
        assertThrows(ConsensusException.Refused.class, () -> only.group().snapshot(1_000, new byte[0]));
        assertThrows(ConsensusException.Refused.class, () -> only.group().snapshot(4, new byte[0]));
        only.group().dropPrefix(5);
        assertEquals(5, only.bounds().firstIndex());
        world().stop(TestCluster.id(1));
        world().start(1);
        TestReplica again = TestCluster.leader(world().openGroup(TestCluster.ids(1), TestCluster.id(1)));
        assertEquals(5, again.bounds().firstIndex());
        again.commit("on");
    }

    /** The replica refuses until it knows that it is alone. */
    private static void letLeadAlone(TestReplica replica) {
        Await.until(
                "it leads",
                () -> Await.outcome(replica.group().leadAlone(List.of(replica.broker())))
                        .equals(new Await.Outcome.Success<>(replica.broker())));
    }

    /** Commits some values and returns them. */
    private static List<String> commitSome(TestReplica leader, int count) {
        List<String> values = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            values.add("v" + leader.commit("v" + leader.bounds().endOffset()).baseOffset());
        }
        return values;
    }

    private static int number(TestReplica replica) {
        return Integer.parseInt(replica.broker().value().substring("node".length()));
    }
}
