package io.gokafka.tck.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.ConsensusAbility;
import io.gokafka.api.consensus.Throttles;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Copying to new replicas obeys the throttles, if the plugin claims that ability. Other replication is not throttled. */
public interface ThrottleRules extends HasCluster {
    /** A plugin that does not support throttles must copy without a limit. */
    @Test
    default void aNewReplicaIsFilledNoFasterThanItsBrokerMayReceive() {
        List<BrokerId> voters = TestCluster.ids(1);
        BrokerId second = TestCluster.id(2);
        world().start(1, 2);
        TestReplica leader = TestCluster.leader(world().openGroup(voters, voters.getFirst()));
        fill(leader);
        boolean obeys = limitReceiving(1);
        assertEquals(world().broker(second).claims(ConsensusAbility.THROTTLE), obeys, "the answer for any limit");

        TestReplica learner = world().openGroup(voters, second).getFirst();
        if (obeys) {
            Await.until(
                    "the learner has a first message", () -> learner.bounds().lastIndex() > 0);
            long start = System.nanoTime();
            limitReceiving(1_000_000);
            TestCluster.awaitSame(List.of(leader, learner));
            long millis = (System.nanoTime() - start) / 1_000_000;
            assertTrue(millis >= 250, "500 KB at 1 MB a second took " + millis + " ms");
        }
        TestCluster.awaitSame(List.of(leader, learner));
        assertEquals(leader.committedValues(), learner.committedValues());
    }

    /** For example, after its broker restarts. */
    @Test
    default void aVoterCatchesUpWithoutALimit() {
        List<TestReplica> replicas = world().startThree();
        TestReplica leader = TestCluster.leader(replicas);
        leader.commit("before");
        BrokerId away = TestCluster.others(replicas, leader).getLast().broker();
        TestCluster.awaitSame(replicas);
        leader.commit("once more, so that the follower has counted");
        TestCluster.awaitSame(replicas);
        world().broker(away).close(TestCluster.GROUP);
        fill(leader);
        limitReceiving(1);

        TestCluster.awaitSame(
                List.of(leader, world().openGroup(TestCluster.ids(3), away).getFirst()));
    }

    /** One of two voters has lost its disk. */
    @Test
    default void aNewReplicaThatCommitsNeedHasNoLimit() {
        List<BrokerId> voters = TestCluster.ids(2);
        world().start(1, 2);
        List<TestReplica> replicas = world().openGroup(voters, voters.getFirst(), voters.getLast());
        TestReplica leader = TestCluster.leader(replicas);
        fill(leader);
        limitReceiving(1);
        BrokerId lost = TestCluster.others(replicas, leader).getFirst().broker();
        world().broker(lost).wipe(TestCluster.GROUP);

        TestReplica again = world().openGroup(voters, lost).getFirst();
        TestCluster.leader(List.of(leader, again)).commit("both have this");
    }

    /** Commits 500 KB. */
    private static void fill(TestReplica leader) {
        String value = "x".repeat(10_000);
        for (int i = 1; i < 50; i++) {
            var _ = leader.propose(value);
        }
        leader.commit(value);
    }

    /** Sets the limit on all running brokers, and returns whether they obey it. */
    private boolean limitReceiving(long rate) {
        Throttles throttles = new Throttles(new Throttles.Rates(Throttles.UNLIMITED, rate), Map.of());
        boolean obey = true;
        for (BrokerId id : TestCluster.ids(3)) {
            obey &= world().running(id)
                    .map(broker -> broker.consensus().throttle(throttles))
                    .orElse(true);
        }
        return obey;
    }
}
