package io.gokafka.tck.consensus;

import static io.gokafka.tck.consensus.TestCluster.awaitSame;
import static io.gokafka.tck.consensus.TestCluster.id;
import static io.gokafka.tck.consensus.TestCluster.ids;
import static io.gokafka.tck.consensus.TestCluster.leader;
import static io.gokafka.tck.consensus.TestCluster.others;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.LogId;
import io.gokafka.api.access.Security;
import io.gokafka.api.consensus.ClusterHealth;
import io.gokafka.api.consensus.Consensus;
import io.gokafka.api.consensus.ConsensusAbility;
import io.gokafka.api.consensus.ConsensusProvider;
import io.gokafka.api.consensus.Proposal;
import io.gokafka.api.consensus.ReplicaListener;
import io.gokafka.api.security.SecurityMode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/**
 * Each broker-level {@link ConsensusAbility} works if the plugin claims it, and otherwise has no effect. Throttles are covered by {@link
 * ThrottleRules}.
 */
public interface BrokerAbilityRules extends HasCluster {
    /** Settings that make leadership return to the preferred voter quickly. They only shorten the tests. */
    default Map<String, String> quickRebalance() {
        return Map.of();
    }

    /** Brokers with TLS keep a plaintext broker out. A plugin without security still replicates when its broker has a certificate. */
    @Test
    default void securedBrokersRefuseAPlainBroker() {
        boolean claims = world().provider().supportsSecurity();
        world().start(3);
        world().secure(SelfSigned.security(claims ? SecurityMode.REQUIRED : SecurityMode.PREFERRED));
        world().start(1, 2);
        List<TestReplica> replicas = world().openGroup(ids(2), id(1), id(2), id(3));

        leader(replicas.subList(0, 2)).commit("secret");

        if (claims) {
            awaitSame(replicas.subList(0, 2));
            assertEquals(Set.of(id(3)), world().broker(id(3)).consensus().reachable());
            assertEquals(0, replicas.getLast().bounds().endOffset());
        } else {
            awaitSame(replicas);
        }
    }

    /** The address is free afterwards in either case. */
    @Test
    default void aBrokerWithoutAClusterHearsItsFormerPeer() {
        ConsensusProvider provider = world().provider();
        boolean claims = !ConsensusAbility.lackedBy(provider).contains(ConsensusAbility.AWAIT_PEER);
        HostPort address = world().address(id(2));
        assertFalse(provider.awaitPeer(address, Security.OFF, Duration.ofMillis(50)), "no broker runs");
        world().start(1);

        assertEquals(claims, provider.awaitPeer(address, Security.OFF, Duration.ofSeconds(30)));

        world().start(2);
        world().awaitReachable(id(1), ids(2));
    }

    /** The other brokers continue without a leader whose directory they have fenced, and accept nothing from it. */
    @Test
    default void aFencedDirectoryLeavesItsGroups() {
        List<TestReplica> replicas = startInSync();
        TestReplica fenced = leader(replicas);
        List<TestReplica> rest = others(replicas, fenced);

        rest.forEach(replica -> consensusOf(replica).fence(Set.of(world().directory(fenced.broker()))));

        if (claims(ConsensusAbility.FENCE)) {
            assertGoOnWithout(fenced, rest);
        } else {
            assertStillLeads(fenced, replicas);
        }
    }

    /** The broker catches up when its isolation ends. */
    @Test
    default void anIsolatedLeaderIsReplaced() {
        List<TestReplica> replicas = startInSync();
        TestReplica isolated = leader(replicas);

        assertEquals(claims(ConsensusAbility.ISOLATE), consensusOf(isolated).isolate(true));

        if (claims(ConsensusAbility.ISOLATE)) {
            assertGoOnWithout(isolated, others(replicas, isolated));
            consensusOf(isolated).isolate(false);
            Await.until(
                    "the broker has caught up", () -> isolated.committedValues().equals(List.of("before", "after")));
        } else {
            assertStillLeads(isolated, replicas);
        }
    }

    /** The other brokers learn when an index rebuild starts and ends. */
    @Test
    default void aBrokerIsSuspectWhileItRebuildsItsIndex() {
        List<TestReplica> replicas = startInSync();
        TestReplica rebuilding = replicas.getFirst();
        Consensus observer = consensusOf(replicas.getLast());

        consensusOf(rebuilding).reportIndexRebuild(true);
        if (claims(ConsensusAbility.HEALTH)) {
            Await.until(
                    rebuilding.broker() + " is suspect",
                    () -> observer.health().suspects().get(rebuilding.broker())
                            == ClusterHealth.Suspicion.INDEX_REBUILD);
        }
        consensusOf(rebuilding).reportIndexRebuild(false);
        Await.until(
                "the rebuild has ended",
                () -> !observer.health().suspects().containsValue(ClusterHealth.Suspicion.INDEX_REBUILD));
    }

    /** The other brokers and their listeners learn of a disk that stays slow. */
    @Test
    default void aBrokerWithASlowDiskBecomesSuspect() {
        List<TestReplica> replicas = startInSync();
        TestReplica slow = leader(replicas);
        List<TestReplica> rest = others(replicas, slow);
        Consensus observer = consensusOf(rest.getFirst());
        Set<Map<BrokerId, ClusterHealth.Suspicion>> heard = ConcurrentHashMap.newKeySet();
        observer.onReachableChange(_ -> heard.add(observer.health().suspects()));
        Runnable report = () -> {
            consensusOf(slow).reportDiskWait(Duration.ofSeconds(3));
            rest.forEach(replica -> consensusOf(replica).reportDiskWait(Duration.ZERO));
        };

        if (claims(ConsensusAbility.HEALTH)) {
            Await.until(slow.broker() + " is suspect", () -> {
                report.run();
                return heard.contains(Map.of(slow.broker(), ClusterHealth.Suspicion.SLOW_DISK));
            });
        } else {
            report.run();
            assertStillLeads(slow, replicas);
            assertEquals(ClusterHealth.WELL, observer.health());
        }
    }

    /** The stopping broker's replicas keep working. A plugin that hands leadership back also obeys {@link ReplicaListener#isFitToLead}. */
    @Test
    default void leadershipDoesNotReturnToAStoppingOrUnfitBroker() {
        world().addSettings(quickRebalance());
        List<TestReplica> ofStopping = startInSync();
        world().broker(id(1)).consensus().announceStop();
        if (!claims(ConsensusAbility.ANNOUNCE_STOP)) {
            assertStillLeads(leader(ofStopping), ofStopping);
            return;
        }
        Consensus peer = world().broker(id(2)).consensus();
        if (peer.rebalanceDelay().isPresent()) { // such a plugin lets the broker distribute the leaders
            Await.until("the peers know of the stop", () -> peer.stopping().equals(Set.of(id(1))));
        }
        List<TestReplica> ofUnfit = openPreferringSecond("unfit-0");
        List<TestReplica> control = openPreferringSecond("control-0");
        ofUnfit.forEach(replica -> replica.listener().markUnfit(id(2)));
        moveToLast(ofStopping);
        moveToLast(ofUnfit);

        for (int round = 0; round < 2; round++) { // lasts longer than the plugin's delay, whatever that delay is
            moveToLast(control);
            Await.until("leadership returns to a fit broker", control.get(1)::leads);
        }

        assertStillLeads(ofStopping.getLast(), ofStopping);
        assertStillLeads(ofUnfit.getLast(), ofUnfit);
    }

    /** A plugin need not call {@link ReplicaListener#isReadyToHandBack}, but one that does must wait for true before handing back. */
    @Test
    default void leadershipReturnsOnlyWhenItsLeaderIsReady() {
        world().addSettings(quickRebalance());
        var _ = startInSync();
        Assumptions.assumeTrue(claims(ConsensusAbility.ANNOUNCE_STOP), "needs a plugin that returns leaderships");
        List<TestReplica> replicas = openPreferringSecond("busy-0");
        RecordingListener busy = replicas.getLast().listener();
        busy.setBusy(true);
        moveToLast(replicas);
        Await.until(
                "the plugin asks, or hands back",
                () -> busy.hasDelayedHandBack() || replicas.get(1).leads());
        Assumptions.assumeTrue(busy.hasDelayedHandBack(), "needs a plugin that asks before it hands back");

        assertStillLeads(replicas.getLast(), replicas);
        busy.setBusy(false);
        Await.until("leadership returns", replicas.get(1)::leads);
    }

    private List<TestReplica> openPreferringSecond(String group) {
        return ids(3).stream()
                .map(broker -> world().broker(broker).open(new LogId(group), List.of(id(2), id(1), id(3))))
                .toList();
    }

    /** Leadership may move on its own in the meantime, so a transfer may be rejected. */
    private static void moveToLast(List<TestReplica> replicas) {
        TestReplica last = replicas.getLast();
        Await.until(last.broker() + " has taken over", () -> {
            TestReplica leader = leader(replicas);
            return leader.equals(last)
                    || Await.outcome(leader.group().transferLeadership(last.broker()))
                            instanceof Await.Outcome.Success<?>;
        });
    }

    private List<TestReplica> startInSync() {
        world().start(1, 2, 3);
        ids(3).forEach(broker -> world().awaitReachable(broker, ids(3))); // so that the preferred voter leads
        List<TestReplica> replicas = world().openGroup(ids(3), id(1), id(2), id(3));
        leader(replicas).commit("before");
        awaitSame(replicas);
        return replicas;
    }

    private void assertGoOnWithout(TestReplica gone, List<TestReplica> rest) {
        List<BrokerId> brokers = rest.stream().map(TestReplica::broker).toList();
        Proposal unheard = gone.propose("unheard");
        brokers.forEach(broker -> world().awaitReachable(broker, brokers));
        TestReplica next = leader(rest);
        next.commit("after");
        assertEquals(List.of("before", "after"), next.committedValues());
        assertFalse(unheard.committed().state() == Future.State.SUCCESS, "the former leader has committed");
    }

    private static void assertStillLeads(TestReplica leader, List<TestReplica> replicas) {
        assertEquals(leader.broker(), leader(replicas).broker());
        leader.commit("after");
        awaitSame(replicas);
    }

    private Consensus consensusOf(TestReplica replica) {
        return world().broker(replica.broker()).consensus();
    }

    private boolean claims(ConsensusAbility ability) {
        return world().broker(id(1)).claims(ability);
    }
}
