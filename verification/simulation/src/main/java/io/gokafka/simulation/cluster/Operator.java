package io.gokafka.simulation.cluster;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.request.AlterBrokerConfig;
import io.gokafka.api.request.AlterThrottle;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DrainBroker;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.MoveReplicas;
import io.gokafka.api.request.ReassignPartition;
import io.gokafka.api.request.RemoveBroker;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.simulation.runtime.Story;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Asks the cluster for changes over the native API, through any broker, until the cluster has made them. */
final class Operator {
    private static final Duration ONE_TRY = Duration.ofSeconds(20);
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final int REPLICATION_FACTOR = 3;
    private static final List<OptionalLong> RATES =
            List.of(OptionalLong.of(20_000), OptionalLong.of(100_000), OptionalLong.of(AlterThrottle.REMOVE));

    private final Cluster cluster;
    private final NativeCalls calls;

    Operator(Cluster cluster) {
        this.cluster = cluster;
        calls = new NativeCalls(cluster, Cluster.OPERATOR);
    }

    /** Starts a broker on an unused machine, and waits until the broker serves. */
    void addBroker(Machine machine) throws InterruptedException {
        machine.duty(Machine.Duty.MEMBER);
        machine.start();
        while (machine.duty() == Machine.Duty.MEMBER
                && machine.running().filter(BrokerProcess::isReady).isEmpty()) {
            Thread.sleep(Duration.ofMillis(50));
        }
    }

    /** Waits until the broker is no member any more, then switches its machine off and empties the disk. */
    void removeBroker(Machine machine) throws InterruptedException {
        insist(new RemoveBroker(machine.id()), ErrorCode.UNKNOWN_BROKER);
        Story.tell(() -> machine + " is removed");
        machine.duty(Machine.Duty.UNUSED);
        machine.replaceDisk();
    }

    void drain(Machine machine, boolean cancel) throws InterruptedException {
        insist(new DrainBroker(machine.id(), cancel), ErrorCode.UNKNOWN_BROKER);
    }

    void createTopic(String name, int partitions, Map<String, String> settings) throws InterruptedException {
        insist(new CreateTopic(name, partitions, REPLICATION_FACTOR, settings, false), ErrorCode.TOPIC_EXISTS);
    }

    /** Asks once for a move of any partition to any three brokers. The cluster may refuse the move. */
    void moveAnyPartition() throws InterruptedException {
        List<Machine> candidates = new ArrayList<>(cluster.machines(Machine.Duty.MEMBER));
        List<BrokerId> replicas = new ArrayList<>();
        while (replicas.size() < REPLICATION_FACTOR && !candidates.isEmpty()) {
            replicas.add(
                    candidates.remove(cluster.chance().below(candidates.size())).id());
        }
        try {
            List<Metadata.Topic> topics =
                    ask(new Metadata(List.of(), true, false)).topics();
            if (replicas.size() == REPLICATION_FACTOR && !topics.isEmpty()) {
                Metadata.Topic topic = cluster.any(topics);
                int partition = cluster.any(topic.partitions()).partition();
                Story.tell(() -> "moves " + topic.name() + "-" + partition + " to " + replicas);
                var _ = ask(new ReassignPartition(topic.name(), partition, Optional.of(replicas)));
            }
        } catch (RequestException e) {
            Story.tell(() -> "no move: " + e.getMessage());
        }
    }

    /** Asks once for a move of a whole topic to any three brokers, or of all replicas off one broker. The cluster may refuse the moves. */
    void moveManyPartitions() throws InterruptedException {
        List<BrokerId> brokers = new ArrayList<>(
                cluster.machines(Machine.Duty.MEMBER).stream().map(Machine::id).toList());
        BrokerId source = cluster.any(brokers);
        while (brokers.size() > REPLICATION_FACTOR) {
            brokers.remove(cluster.chance().below(brokers.size()));
        }
        try {
            List<Metadata.Topic> topics =
                    ask(new Metadata(List.of(), true, false)).topics();
            MoveReplicas request = topics.isEmpty() || cluster.chance().below(2) == 0
                    ? new MoveReplicas(Optional.empty(), Optional.of(source), List.of(), false)
                    : new MoveReplicas(Optional.of(cluster.any(topics).name()), Optional.empty(), brokers, false);
            Story.tell(request::toString);
            var _ = ask(request);
        } catch (RequestException e) {
            Story.tell(() -> "no moves: " + e.getMessage());
        }
    }

    /** Asks once for a throttle of a broker or of the cluster: so low that copies have to wait, or none. */
    void setAnyThrottle() throws InterruptedException {
        Optional<BrokerId> broker = Optional.of(
                        cluster.any(cluster.machines(Machine.Duty.MEMBER)).id())
                .filter(_ -> cluster.chance().below(2) == 0);
        AlterThrottle request = new AlterThrottle(broker, cluster.any(RATES), cluster.any(RATES), false);
        Story.tell(request::toString);
        try {
            var _ = ask(request);
        } catch (RequestException e) {
            Story.tell(() -> "no throttle: " + e.getMessage());
        }
    }

    /** Asks once for a default of a broker or of the cluster that no topic's records depend on. */
    void setAnyDefault() throws InterruptedException {
        Optional<BrokerId> broker = Optional.of(
                        cluster.any(cluster.machines(Machine.Duty.MEMBER)).id())
                .filter(_ -> cluster.chance().below(2) == 0);
        AlterTopicConfig.Change change = new AlterTopicConfig.Change(
                "message.max.bytes",
                AlterTopicConfig.Operation.SET,
                Optional.of(cluster.any(List.of("2000000", "3000000"))));
        try {
            var _ = ask(new AlterBrokerConfig(broker, List.of(change), false, false));
        } catch (RequestException e) {
            Story.tell(() -> "no default: " + e.getMessage());
        }
    }

    /** Asks any broker once. Throws {@link RequestException} when the request fails. */
    <R extends Response> R ask(Request<R> request) throws InterruptedException {
        return ask(cluster.any(cluster.machines(Machine.Duty.MEMBER)), request);
    }

    /** Asks one broker once. */
    <R extends Response> R ask(Machine machine, Request<R> request) throws InterruptedException {
        HostPort address = machine.address(Machine.NATIVE_PORT);
        try {
            return calls.broker(address)
                    .submit(request, new RequestContext("operator", "127.0.0.1:1"))
                    .get(ONE_TRY.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw (RequestException) Objects.requireNonNull(e.getCause());
        } catch (TimeoutException e) {
            throw new RequestException(ErrorCode.TIMEOUT, address + " does not answer");
        }
    }

    /** Asks until the cluster answers. */
    <R extends Response> R answer(Request<R> request) throws InterruptedException {
        List<R> answers = new ArrayList<>();
        BrokersRun.await(() -> {
            try {
                answers.add(ask(request));
                return Optional.empty();
            } catch (RequestException e) {
                return Optional.of(request + " is refused: " + e.getMessage());
            }
        });
        return answers.getFirst();
    }

    /** Asks the leader of a partition once, as any broker knows that leader. */
    <R extends Response> R askLeader(String topic, int partition, Request<R> request) throws InterruptedException {
        Optional<BrokerId> leader = ask(new Metadata(List.of(topic), false, false)).topics().stream()
                .findFirst()
                .flatMap(found -> found.partitions().get(partition).leader());
        return ask(
                cluster.machines().stream()
                        .filter(machine -> leader.equals(Optional.of(machine.id())))
                        .findFirst()
                        .orElseThrow(() -> new RequestException(ErrorCode.NO_LEADER, topic + " has no leader")),
                request);
    }

    /** Asks brokers until one does not say that another is the coordinator. */
    <R extends Response> R askCoordinator(Request<R> request) throws InterruptedException {
        for (int tries = 1; ; tries++) {
            try {
                return ask(request);
            } catch (RequestException e) {
                if (e.code() != ErrorCode.NOT_COORDINATOR || tries == 2 * Cluster.MACHINES) {
                    throw e;
                }
            }
        }
    }

    /** A change that is never made fails the run when the cluster has not come to rest in time. */
    void insist(Request<?> request, ErrorCode whenDoneBefore) throws InterruptedException {
        while (true) {
            try {
                var _ = ask(request);
                return;
            } catch (RequestException e) {
                Story.tell(() -> request + ": " + e.code() + ", " + e.getMessage());
                if (e.code() == whenDoneBefore) {
                    return;
                }
            }
            Thread.sleep(PAUSE);
        }
    }
}
