package io.gokafka.broker.lifecycle;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.api.request.ContactBroker;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.broker.datadir.ClusterGeneration;
import io.gokafka.broker.metadata.ClusterMetadata;
import io.gokafka.broker.request.ClusterDirectory;
import io.gokafka.broker.thread.Worker;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Calls at the addresses of the members that this broker misses ({@link ContactBroker}). While the metadata has no leader, this broker may
 * be fenced without knowing it, so it calls all members. A broker that has not loaded the metadata calls the members that its
 * log names, and the addresses of {@code join-addr}.
 *
 * <p>Threading: one worker makes the calls, and does not wait for their answers.
 */
final class MemberContacts implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(MemberContacts.class.getName());

    /** Several calls fit into the default of {@code founding-wait}. */
    private static final Duration INTERVAL = Duration.ofMillis(400);

    private static final Duration ONE_TRY = Duration.ofSeconds(3);

    /** A start and an election are over by then. */
    private static final int PASSES_WITHOUT_LEADER = 5;

    private final ClusterDirectory cluster;
    private final ClusterMetadata metadata;
    private final LoggedMembers logged;
    private final PeerAnswers own;
    private final String transport;
    private final ClientTransport connections;
    private final List<HostPort> joinAddresses;
    private final Supplier<Map<BrokerId, HostPort>> lost;
    private final BrokerId self;
    private final String clusterId;
    private final Set<HostPort> calling = ConcurrentHashMap.newKeySet();
    private final Set<HostPort> foreign = ConcurrentHashMap.newKeySet();
    private final Worker worker;
    private int leaderlessPasses;

    /** @param lost the brokers that a recovery left out; they are called too, so that none founds a cluster on an empty disk */
    MemberContacts(
            ClusterDirectory cluster,
            ClusterMetadata metadata,
            PeerAnswers own,
            String transport,
            ClientTransport connections,
            List<HostPort> joinAddresses,
            Supplier<Map<BrokerId, HostPort>> lost) {
        this.lost = lost;
        this.cluster = cluster;
        this.metadata = metadata;
        this.logged = new LoggedMembers(metadata);
        this.own = own;
        this.transport = transport;
        this.connections = connections;
        this.joinAddresses = joinAddresses;
        this.self = own.describe().broker().id();
        this.clusterId = own.describe().clusterId().orElseThrow();
        this.worker = Worker.start("member-contacts", INTERVAL, this::pass);
    }

    private void pass() {
        leaderlessPasses = metadata.leader().isPresent() ? 0 : leaderlessPasses + 1;
        boolean callsAll = leaderlessPasses > 0 && leaderlessPasses % PASSES_WITHOUT_LEADER == 0;
        List<BrokerInfo> members = cluster.brokers();
        for (BrokerInfo member : members) {
            if (!member.id().equals(self) && (callsAll || !member.alive())) {
                member.endpoint(transport).ifPresent(address -> call(address, member.id(), members));
            }
        }
        lost.get().forEach((broker, address) -> call(address, broker, members));
        if (callsAll && !metadata.isOfThisLife()) {
            // The log may name brokers that were removed. A call under this broker's own name invites none of them.
            logged.get().stream()
                    .flatMap(member -> Stream.ofNullable(member.endpoints().get(transport)))
                    .forEach(address -> call(address, self, List.of()));
            joinAddresses.forEach(address -> call(address, self, List.of()));
        }
    }

    private void call(HostPort address, BrokerId expected, List<BrokerInfo> members) {
        if (!calling.add(address)) {
            return;
        }
        List<HostPort> others = members.stream()
                .filter(member -> !member.id().equals(expected))
                .sorted(Comparator.comparing(member -> !member.alive()))
                .flatMap(member -> member.endpoint(transport).stream())
                .toList();
        ContactBroker request = new ContactBroker(clusterId, expected, others);
        Thread.ofVirtual().name("contact-" + address).start(() -> {
            try {
                heard(address, expected, ClusterJoin.submit(connections, address, request, ONE_TRY));
            } catch (RequestException | InterruptedException e) {
                LOG.log(Level.TRACE, "{0} does not answer: {1}", address, e.getMessage());
            } finally {
                calling.remove(address);
            }
        });
    }

    private void heard(HostPort address, BrokerId expected, ContactBroker.Result answer) {
        if (answer.clusterId().equals(Optional.of(clusterId))) {
            foreign.remove(address);
            own.heardOfFenced(answer.fenced());
        } else if (answer.clusterId().isPresent()
                && !ClusterGeneration.isRecoveryBetween(
                        clusterId, answer.clusterId().get()) // see RecoveryFence
                && !expected.equals(self)) {
            cluster.otherClusters().answered();
            if (!foreign.add(address)) {
                return;
            }
            LOG.log(
                    Level.WARNING,
                    "{0} is the address of the member {1}, but the broker there belongs to cluster {2}. If that broker"
                            + " is meant for this cluster, start it with an empty --data-dir",
                    address,
                    expected,
                    answer.clusterId().get());
        }
    }

    @Override
    public void close() {
        worker.close();
    }
}
