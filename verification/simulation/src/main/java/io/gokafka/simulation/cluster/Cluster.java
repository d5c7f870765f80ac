package io.gokafka.simulation.cluster;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.consensus.ConsensusContext;
import io.gokafka.api.consensus.GroupStatus;
import io.gokafka.api.request.Requests;
import io.gokafka.simulation.Engine;
import io.gokafka.simulation.kafka.Connection;
import io.gokafka.simulation.kafka.Dialer;
import io.gokafka.simulation.runtime.EventLoop;
import io.gokafka.simulation.runtime.SimulatedProcess;
import io.gokafka.simulation.world.Network;
import io.gokafka.simulation.world.Scheduler;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;

/** The machines of one run and the network between them. The operator and each client have a node in that network, too. */
final class Cluster {
    static final int MACHINES = 6;
    static final int OPERATOR = MACHINES;
    static final int NODES = MACHINES + 12;

    private final Scheduler chance = EventLoop.current().scheduler();
    private final Network network = new Network(chance, NODES);

    private final List<Machine> machines = new ArrayList<>();
    private final Scenario scenario;
    private final Engine engine;
    private final Path folder;
    private final SimulatedProcess operator;
    private final Map<ApiKeys, CompletableFuture<Machine>> nextRequests = new HashMap<>();
    private Consumer<ConsensusContext> onConsensusStart = _ -> {};
    private int nextNode = OPERATOR + 1;
    private int clientPorts;
    private long starts;
    private int heldRequestsPerMille;
    private final SimulatedSource source = new SimulatedSource(chance);
    private final SimulatedBucket bucket = new SimulatedBucket(chance);

    Cluster(Scenario scenario, Engine engine, Path folder, SimulatedProcess operator) {
        this.scenario = scenario;
        this.engine = engine;
        this.folder = folder;
        this.operator = operator;
        for (int node = 0; node < MACHINES; node++) {
            machines.add(new Machine(this, node));
        }
    }

    /** Sends a message, which runs a task that does not block in the receiving process. Returns false when the message is lost. */
    boolean send(int from, int to, SimulatedProcess receiver, Runnable task) {
        OptionalLong arrival = network.arrival(from, to);
        arrival.ifPresent(nanos -> receiver.at(nanos, task));
        return arrival.isPresent();
    }

    /** Gives a client a node of its own. */
    Dialer newClientNode() {
        int node = Objects.checkIndex(nextNode++, NODES);
        return new Dialer() {
            @Override
            public List<String> bootstrapHosts() {
                return machines.stream()
                        .map(machine -> machine.address(Machine.KAFKA_PORT).host())
                        .toList();
            }

            @Override
            public Optional<Connection> connect(String host) {
                return at(host).filter(broker -> broker.kafkaPort.isPresent())
                        .map(broker -> new KafkaConnection(Cluster.this, node, broker));
            }

            @Override
            public Optional<Requests> nativePort(String host) {
                return at(host).filter(broker -> broker.nativePort.isPresent())
                        .map(broker -> new NativeCalls(Cluster.this, node)
                                .broker(broker.machine().address(Machine.NATIVE_PORT)));
            }
        };
    }

    /** Completes with the machine whose broker gets the next request of a Kafka API, or its sessionless counterpart. */
    CompletableFuture<Machine> nextRequest(ApiKeys api) {
        return nextRequests.computeIfAbsent(api, _ -> new CompletableFuture<>());
    }

    void requestArrives(ApiKeys api, Machine machine) {
        CompletableFuture<Machine> awaited = nextRequests.remove(api);
        if (awaited != null) {
            awaited.complete(machine);
        }
    }

    /** Sets the rule that is checked whenever a broker begins to take part in a cluster. */
    void onConsensusStart(Consumer<ConsensusContext> rule) {
        onConsensusStart = rule;
    }

    void consensusStarts(ConsensusContext context) {
        onConsensusStart.accept(context);
    }

    /** The broker that runs at an IP address. */
    Optional<BrokerProcess> at(String host) {
        return machines.get(Integer.parseInt(host.substring(host.lastIndexOf('.') + 1)) - 1)
                .running();
    }

    /** See {@link io.gokafka.simulation.kafka.LeaderTerms}. */
    OptionalLong leaderTerm(String host, TopicPartition partition) {
        return at(host).flatMap(broker -> broker.consensus).stream()
                .flatMap(consensus -> consensus.replicas().entrySet().stream())
                .filter(each -> each.getKey().value().startsWith(partition.topic() + "-" + partition.partition() + "."))
                .map(each -> each.getValue().status())
                .filter(GroupStatus::isLeader)
                .mapToLong(status -> status.role().term())
                .findFirst();
    }

    /** A port that no other connection has had. */
    int newClientPort() {
        return ++clientPorts;
    }

    List<Machine> machines() {
        return machines;
    }

    List<Machine> machines(Machine.Duty duty) {
        return machines.stream().filter(machine -> machine.duty() == duty).toList();
    }

    List<BrokerProcess> running() {
        return machines.stream().flatMap(machine -> machine.running().stream()).toList();
    }

    /** One of some values, by the seed. */
    <T> T any(List<T> values) {
        return values.get(chance.below(values.size()));
    }

    Scheduler chance() {
        return chance;
    }

    /** The other cluster, which links read. */
    SimulatedSource source() {
        return source;
    }

    /** The object store, which backups go to. */
    SimulatedBucket bucket() {
        return bucket;
    }

    Network network() {
        return network;
    }

    Scenario scenario() {
        return scenario;
    }

    Engine engine() {
        return engine;
    }

    /** A number that tells one start of a broker from all others. */
    long nextStart() {
        return ++starts;
    }

    /** Where the data directories are. */
    Path folder() {
        return folder;
    }

    /** The process that starts brokers, makes faults and asks for changes. */
    SimulatedProcess operator() {
        return operator;
    }

    /** How many of a thousand requests of clients are held up on their way. */
    int heldRequestsPerMille() {
        return heldRequestsPerMille;
    }

    void heldRequestsPerMille(int now) {
        heldRequestsPerMille = now;
    }
}
