package io.gokafka.broker.lifecycle;

import io.gokafka.api.HostPort;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.config.IdentityKeys;
import io.gokafka.broker.datadir.LostBrokers;
import io.gokafka.broker.http.Readiness;
import io.gokafka.broker.metadata.control.ClusterMetadata;
import io.gokafka.broker.peer.OtherClusters;
import io.gokafka.broker.peer.Peers;
import io.gokafka.broker.request.KernelServices;
import io.gokafka.broker.thread.Worker;
import java.util.Map;
import java.util.Optional;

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

    void register(Map<String, HostPort> endpoints, KernelServices kernel, ClockJobs clocks) {
        RunningBroker running = base.running();
        FoundingLevel.Offer offer = FoundingLevel.Offer.of(base.id(), base.setting(IdentityKeys.HOLD_FEATURE_LEVEL));
        Membership membership = parts.add(
                "membership",
                new Membership(
                        base.directory(),
                        endpoints,
                        metadata,
                        base.consensus(),
                        kernel.leader(),
                        base.setting(IdentityKeys.RACK),
                        () -> lost.map(LostBrokerWatch::raftAddresses).orElse(Map.of()),
                        base.config().raftPeers(),
                        new FoundingLevel(base.connections(), peers.transport(), offer)));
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
                base.router().open(kernel.failures());
                base.status().set(new Readiness.Ready());
                running.ready().complete(null);
            }
        });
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
