package io.gokafka.broker.lifecycle;

import io.gokafka.api.request.RequestException;
import io.gokafka.broker.config.IdentityKeys;
import io.gokafka.broker.datadir.LostBrokers;
import io.gokafka.broker.http.Readiness;
import io.gokafka.broker.metadata.control.ClusterMetadata;
import io.gokafka.broker.peer.OtherClusters;
import io.gokafka.broker.peer.Peers;
import io.gokafka.broker.request.KernelServices;
import io.gokafka.broker.thread.Worker;
import io.gokafka.broker.upgrade.LevelGate;
import io.gokafka.broker.upgrade.LevelOffer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Keeps this broker in contact with its cluster, and lets it serve clients once the cluster has registered this run. */
final class Registration {
    private final BrokerBase base;
    private final ClusterMetadata metadata;
    private final Peers peers;
    private final Closer parts;
    private final Optional<LostBrokerWatch> lost;

    /** Starts watching the brokers that a recovery excluded. Closing {@code parts} stops all of this class's jobs. */
    Registration(BrokerBase base, ClusterMetadata metadata, Peers peers, OtherClusters others, Closer parts) {
        this.base = base;
        this.metadata = metadata;
        this.peers = peers;
        this.parts = parts;
        this.lost = LostBrokers.read(base.directory().path()).map(found -> watch(found, others));
    }

    Optional<LostBrokerWatch> lostBrokers() {
        return lost;
    }

    void contactMembers(KernelServices kernel) {
        parts.add(
                "member contacts",
                new MemberContacts(
                        kernel,
                        base.identityGuard(),
                        base.answers(),
                        base.config().joinAddresses(),
                        () -> lost.map(LostBrokerWatch::addresses).orElse(Map.of())));
    }

    /** @param featuresStarted completes after the gate has opened */
    void register(KernelServices kernel, ClockJobs clocks, LevelGate gate, CompletableFuture<Void> featuresStarted) {
        RunningBroker running = base.running();
        LevelOffer offer = LevelOffer.of(base.id(), base.setting(IdentityKeys.HOLD_FEATURE_LEVEL));
        Membership membership = parts.add(
                "membership",
                new Membership(
                        base.directory(),
                        base.listeners().endpoints(),
                        metadata,
                        base.consensus(),
                        kernel.leader(),
                        base.setting(IdentityKeys.RACK),
                        () -> lost.map(LostBrokerWatch::raftAddresses).orElse(Map.of()),
                        base.config().raftPeers(),
                        founders -> offer.among(founders, base.connections(), peers.transport())));
        var _ = membership
                .removed()
                .thenRun(() ->
                        running.retire("this broker was removed from the cluster, which no longer needs its data"));
        var _ = membership.registered().whenComplete((done, fault) -> {
            if (fault instanceof RequestException refusal) {
                running.refuse(refusal);
            } else if (fault != null) {
                running.fail(fault);
            } else if (base.identityGuard()
                    .allowsService(MemberContacts.addresses(metadata.image().brokers(), peers.transport()))) {
                clocks.compareIfUnknown();
                if (!featuresStarted.isDone()) {
                    base.router().openRestricted(kernel.failures(), gate::check);
                }
                var _ = featuresStarted.whenComplete((_, failure) -> serve(kernel, failure));
            }
        });
    }

    private void serve(KernelServices kernel, @Nullable Throwable failure) {
        if (failure != null) {
            base.running().fail(failure);
            return;
        }
        base.router().open(kernel.failures());
        base.status().set(new Readiness.Ready());
        base.running().ready().complete(null);
    }

    private LostBrokerWatch watch(LostBrokers found, OtherClusters others) {
        LostBrokerWatch watch = new LostBrokerWatch(
                found,
                base.identity().clusterId(),
                metadata::image,
                peers.transport(),
                new Inquiry(base.connections()),
                base.clock());
        parts.add("lost brokers", Worker.start("lost-brokers", LostBrokerWatch.INTERVAL, () -> {
            if (watch.look()) {
                others.answered();
            }
        }));
        return watch;
    }
}
