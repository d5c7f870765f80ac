package io.gokafka.raft.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.ClusterHealth;
import io.gokafka.api.consensus.ClusterHealth.BrokenLink;
import io.gokafka.api.consensus.ClusterHealth.Suspicion;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PeerMonitorTest {
    private static final BrokerId A = new BrokerId("a");
    private static final BrokerId B = new BrokerId("b");
    private static final BrokerId C = new BrokerId("c");
    private static final BrokerId D = new BrokerId("d");
    private static final BrokerId E = new BrokerId("e");

    private final Monitors cluster = new Monitors(A, B, C);

    @Test
    void silentHostIsDroppedAfterTheTimeoutAndIsNoBrokenLink() {
        cluster.cut(C, A);
        cluster.cut(C, B);
        cluster.passMillis(1_500);
        assertEquals(Set.of(B, C), cluster.get(A).reaches);
        cluster.passMillis(750);
        assertEquals(Set.of(B), cluster.get(A).reaches);
        assertEquals(Set.of(), cluster.get(C).reaches);
        assertEquals(1, cluster.get(A).disconnects);
        cluster.pass(5);
        assertEquals(ClusterHealth.WELL, cluster.get(A).monitor.health());
    }

    @Test
    void brokenConnectionDropsOnlyAPeerThatDoesNotAnswer() {
        int views = cluster.get(A).views;
        cluster.get(A).monitor.connectionBroke("b");
        cluster.kill(C);
        assertEquals(Set.of(B), cluster.get(A).reaches);
        assertEquals(views + 1, cluster.get(A).views);
    }

    @Test
    void linkThatIsBrokenInOneDirectionIsDownAtBothEnds() {
        cluster.limit(A, B, 0);
        cluster.pass(4);
        assertEquals(Set.of(C), cluster.get(A).reaches);
        assertEquals(Set.of(C), cluster.get(B).reaches);
        assertEquals(Set.of(A, B), cluster.get(C).reaches);
        assertEquals(
                new ClusterHealth(Set.of(B), List.of(new BrokenLink(A, B)), Map.of(B, Suspicion.BROKEN_LINK)),
                cluster.get(A).monitor.health());
        assertEquals(Map.of(B, Suspicion.BROKEN_LINK), cluster.suspects());

        cluster.pass(60);
        cluster.heal();
        cluster.pass(1);
        assertEquals(Set.of(B, C), cluster.get(A).reaches);
        cluster.pass(31);
        assertEquals(Map.of(), cluster.suspects());
    }

    @Test
    void linkThatLosesLargePacketsStaysDown() {
        cluster.cut(A, B);
        cluster.pass(3);
        int views = cluster.get(A).views;
        cluster.heal();
        cluster.limit(A, B, 9_000);
        cluster.pass(60);
        assertEquals(views, cluster.get(A).views);
        assertEquals(Set.of(C), cluster.get(B).reaches);
    }

    @Test
    void presentFaultGoesBeforeAPastOneAndNoMajorityIsSuspect() {
        cluster.cut(A, B);
        cluster.pass(5);
        cluster.heal();
        cluster.pass(2);
        cluster.cut(B, C);
        cluster.pass(5);
        assertEquals(Map.of(C, Suspicion.BROKEN_LINK), cluster.suspects());
    }

    @Test
    void brokerWithMostBrokenLinksIsTheSuspect() {
        Monitors five = new Monitors(A, B, C, D, E);
        five.cut(A, D);
        five.cut(A, E);
        five.pass(40);
        assertEquals(Map.of(A, Suspicion.BROKEN_LINK), five.suspects());
    }

    @Test
    void secondDropOutMakesSuspectForAGrowingTime() {
        cluster.freeze(5_000, C);
        cluster.pass(15);
        assertEquals(Map.of(), cluster.suspects());
        cluster.freeze(5_000, C);
        cluster.pass(20);
        assertEquals(Map.of(C, Suspicion.DROP_OUTS), cluster.suspects());
        cluster.pass(10);
        assertEquals(Map.of(), cluster.suspects());

        cluster.freeze(5_000, C);
        cluster.pass(50);
        assertEquals(Map.of(C, Suspicion.DROP_OUTS), cluster.suspects());
        cluster.pass(10);
        assertEquals(Map.of(), cluster.suspects());
    }

    @Test
    void nothingIsHandedBackToABrokerThatStops() {
        cluster.get(C).monitor.announceStop();
        cluster.passMillis(10);
        assertFalse(cluster.get(A).monitor.mayHandBackTo(C));
        assertTrue(cluster.get(A).monitor.mayHandBackTo(B));
        cluster.get(C).monitor.stop();
        cluster.pass(20);
        assertEquals(Set.of(C), cluster.get(A).monitor.stopping());
        cluster.restart(C);
        assertEquals(Set.of(), cluster.get(A).monitor.stopping());
        assertTrue(cluster.get(A).monitor.mayHandBackTo(C));
    }

    @Test
    void brokerThatReconnectsSlowlyAfterAFreezeHasNoBrokenLink() {
        cluster.cut(A, C); // the freeze just outlasts A's timeout, and the starved broker needs seconds to reconnect
        cluster.freeze(1_500, C);
        for (int i = 0; i < 30; i++) {
            cluster.passMillis(100);
            for (BrokerId broker : List.of(A, B, C)) {
                assertEquals(List.of(), cluster.get(broker).monitor.health().brokenLinks(), broker.value());
            }
        }
        cluster.pass(4);
        assertEquals(
                List.of(new BrokenLink(A, C)), cluster.get(B).monitor.health().brokenLinks());
    }

    @Test
    void shortFreezesMakeSuspect() {
        for (int i = 0; i < 3; i++) {
            cluster.freeze(1_500, C);
            cluster.passMillis(1_500);
        }
        assertEquals(Map.of(C, Suspicion.FREEZES), cluster.suspects());
    }

    @Test
    void freezesOfAllBrokersChangeNothing() {
        int views = cluster.get(A).views;
        for (int i = 0; i < 5; i++) {
            cluster.freeze(5_000, A, B, C);
            cluster.pass(1);
        }
        assertEquals(views, cluster.get(A).views);
        assertEquals(Map.of(), cluster.suspects());
    }

    @Test
    void brokersThatAreCutOffInTurnDoNotBlameTheThird() {
        for (BrokerId off : List.of(B, C, B, C)) {
            cluster.cut(off, A);
            cluster.cut(B, C);
            cluster.pass(3);
            cluster.heal();
            cluster.pass(2);
        }
        assertEquals(Map.of(B, Suspicion.DROP_OUTS), cluster.suspects());
    }

    @Test
    void crashesCountAndPlannedRestartsDoNot() {
        for (int i = 0; i < 3; i++) {
            cluster.get(A).monitor.stop();
            cluster.restart(A);
        }
        assertEquals(Map.of(), cluster.suspects());
        for (int i = 0; i < 3; i++) {
            cluster.kill(C);
            cluster.restart(C);
        }
        assertEquals(Map.of(C, Suspicion.DROP_OUTS), cluster.suspects());
    }

    @Test
    void anyNumberOfBrokersIsSuspectWhileTheyRebuildTheirIndexes() {
        cluster.get(B).monitor.reportIndexRebuild(true);
        cluster.get(C).monitor.reportIndexRebuild(true);
        cluster.pass(1);
        assertEquals(Map.of(B, Suspicion.INDEX_REBUILD, C, Suspicion.INDEX_REBUILD), cluster.suspects());
        cluster.get(B).monitor.reportIndexRebuild(false);
        cluster.pass(1);
        assertEquals(Map.of(C, Suspicion.INDEX_REBUILD), cluster.suspects());
    }

    @Test
    void onlyALastingSlowDiskMakesSuspect() {
        cluster.get(C).diskWait = Duration.ofSeconds(2);
        cluster.pass(2);
        assertTrue(cluster.get(C).monitor.hasSlowDisk());
        assertEquals(Map.of(), cluster.suspects());
        cluster.pass(3);
        assertEquals(Map.of(C, Suspicion.SLOW_DISK), cluster.suspects());
    }

    @Test
    void slowDisksOfAMajorityMakeNobodySuspect() {
        cluster.get(B).diskWait = Duration.ofSeconds(1);
        cluster.get(C).diskWait = Duration.ofSeconds(2);
        for (int i = 0; i < 20; i++) {
            cluster.pass(1);
            assertEquals(Map.of(), cluster.suspects());
        }
    }

    @Test
    void failedHandBacksPauseAndCountOnceForManyGroups() {
        for (int round = 0; round < 3; round++) {
            assertTrue(cluster.get(A).monitor.mayHandBackTo(C));
            for (int group = 0; group < 100; group++) {
                cluster.get(A).monitor.handedBack(C, false);
                cluster.get(B).monitor.handedBack(C, false);
            }
            cluster.pass(8);
        }
        assertFalse(cluster.get(A).monitor.mayHandBackTo(C));
        assertEquals(Map.of(C, Suspicion.FAILED_HANDOVERS), cluster.suspects());
        cluster.pass(30);
        assertTrue(cluster.get(A).monitor.mayHandBackTo(C));
    }
}
