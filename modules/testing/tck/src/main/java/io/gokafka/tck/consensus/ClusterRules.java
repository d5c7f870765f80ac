package io.gokafka.tck.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.consensus.ClusterHealth;
import io.gokafka.api.consensus.Consensus;
import io.gokafka.api.consensus.ConsensusException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Brokers find each other, and only each other. */
public interface ClusterRules extends HasCluster {
    /** A lone broker is ready immediately. */
    @Test
    default void aSingleBrokerIsReadyAtOnce() {
        long start = System.nanoTime();
        world().start("cluster", TestCluster.id(1), Map.of(TestCluster.id(1), world().address(TestCluster.id(1))));
        TestCluster.leader(world().openGroup(TestCluster.ids(1), TestCluster.id(1)))
                .commit("x");
        Duration took = Duration.ofNanos(System.nanoTime() - start);
        assertTrue(took.toMillis() < 1_500, "took " + took);
    }

    /** Brokers see each other come and go. */
    @Test
    default void reachableBrokersAreKnown() {
        world().start(1, 2, 3);
        world().awaitReachable(TestCluster.id(1), Set.copyOf(TestCluster.ids(3)));
        world().stop(TestCluster.id(3));
        world().awaitReachable(TestCluster.id(1), Set.copyOf(TestCluster.ids(2)));
    }

    /** Every listener is notified of a change. A broker that has stopped cleanly is not a health problem. */
    @Test
    default void allListenersHearOfABrokerThatStops() {
        world().start(1, 2, 3);
        world().awaitReachable(TestCluster.id(1), Set.copyOf(TestCluster.ids(3)));
        Consensus consensus = world().broker(TestCluster.id(1)).consensus();
        List<Set<BrokerId>> first = new CopyOnWriteArrayList<>();
        List<Set<BrokerId>> second = new CopyOnWriteArrayList<>();
        consensus.onReachableChange(first::add);
        consensus.onReachableChange(second::add);
        world().stop(TestCluster.id(3));
        Set<BrokerId> rest = Set.copyOf(TestCluster.ids(2));
        Await.until("both listeners have heard", () -> first.contains(rest) && second.contains(rest));
        Await.until("no fault is known", () -> consensus.health().equals(ClusterHealth.WELL));
    }

    /** Peers may be added after startup. */
    @Test
    default void peersCanBeAddedLater() {
        BrokerId first = TestCluster.id(1);
        BrokerId second = TestCluster.id(2);
        Map<BrokerId, HostPort> both = new HashMap<>();
        both.put(first, world().address(first));
        both.put(second, world().address(second));
        world().start("cluster", first, Map.of(first, world().address(first)));
        world().start("cluster", second, Map.of(second, world().address(second)));
        world().broker(first).consensus().updatePeers(both);
        world().broker(second).consensus().updatePeers(both);
        world().awaitReachable(first, both.keySet());
        world().awaitReachable(second, both.keySet());
    }

    /** A broker from another cluster is kept out, even if it is listed as a peer. */
    @Test
    default void brokersOfAnotherClusterAreRefused() {
        world().start(1, 2);
        Map<BrokerId, HostPort> all = new HashMap<>();
        TestCluster.ids(3).forEach(id -> all.put(id, world().address(id)));
        world().start("another cluster", TestCluster.id(3), all);
        world().awaitReachable(TestCluster.id(1), Set.copyOf(TestCluster.ids(2)));
        List<TestReplica> replicas = world().openGroup(TestCluster.ids(2), TestCluster.id(1), TestCluster.id(2));
        TestCluster.leader(replicas).commit("x");
        assertEquals(
                Set.of(TestCluster.id(3)),
                world().broker(TestCluster.id(3)).consensus().reachable());
    }

    /** An address in use causes an error that names it. */
    @Test
    default void anAddressInUseIsRefused() {
        world().start(1);
        HostPort taken = world().address(TestCluster.id(1));
        TestCluster second = world();
        var failure = assertThrows(ConsensusException.class, () -> second.startAt("cluster", TestCluster.id(2), taken));
        assertTrue(String.valueOf(failure.getMessage()).contains(taken.toString()), failure.getMessage());
    }

    /** A group cannot be opened twice. */
    @Test
    default void aGroupIsNotOpenedTwice() {
        world().start(1);
        world().openGroup(TestCluster.ids(1), TestCluster.id(1));
        assertThrows(RuntimeException.class, () -> world().openGroup(TestCluster.ids(1), TestCluster.id(1)));
    }
}
