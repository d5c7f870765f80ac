package io.gokafka.simulation.cluster;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.broker.Broker;
import io.gokafka.broker.config.ConfigLoader;
import io.gokafka.broker.plugin.Plugins;
import io.gokafka.simulation.invariant.Violation;
import io.gokafka.simulation.runtime.EventLoop;
import io.gokafka.simulation.runtime.SimulatedProcess;
import io.gokafka.simulation.runtime.Story;
import io.gokafka.transport.kafka.server.KafkaApis;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One start of a real {@link Broker}, and the ports at which its simulated plugins listen. */
final class BrokerProcess {
    private static final Duration RESTART_PAUSE = Duration.ofSeconds(1);

    private final Cluster cluster;
    private final Machine machine;
    private final SimulatedProcess process;

    /** Each of the three is there while its port is open. */
    Optional<SimulatedConsensus> consensus = Optional.empty();

    Optional<Requests> nativePort = Optional.empty();
    Optional<KafkaApis> kafkaPort = Optional.empty();

    private Optional<Broker> broker = Optional.empty();
    private Optional<ConfigException> refusal = Optional.empty();

    BrokerProcess(Cluster cluster, Machine machine, String name) {
        this.cluster = cluster;
        this.machine = machine;
        process = new SimulatedProcess(EventLoop.current(), name);
        process.contention(cluster.scenario().contention());
    }

    /** The broker whose thread is calling. Plugins are made by {@link java.util.ServiceLoader}, so nothing can be passed to them. */
    static BrokerProcess current() {
        return SimulatedProcess.current().owner(BrokerProcess.class);
    }

    void begin(Map<String, String> settings) {
        process.owner(this);
        process.start("main", () -> {
            try {
                run(settings);
            } catch (RequestException e) {
                Story.tell(() -> "has not joined: " + e.getMessage());
            } catch (ConfigException e) {
                refusal = Optional.of(e);
            }
            cluster.operator().start("exit", this::exited);
        });
    }

    private void run(Map<String, String> settings) {
        Story.tell(() -> "starts");
        Broker started =
                Broker.start(ConfigLoader.load(Optional.empty(), Map.of(), settings), Plugins.discover(List.of()));
        broker = Optional.of(started);
        started.terminated().exceptionally(_ -> null).join();
        if (started.terminated().isCompletedExceptionally()) {
            judgeRefusal(started.terminated().exceptionNow());
        }
    }

    /** Any other fault is an error in the log, and is judged there. */
    private void judgeRefusal(Throwable fault) {
        if (fault instanceof ConfigException refused) {
            throw refused;
        }
        // A broker that was down at the end of its removal learns of the removal at its next start.
        if (fault instanceof RequestException refused
                && !(refused.code() == ErrorCode.UNKNOWN_BROKER && machine.duty() == Machine.Duty.LEAVING)) {
            throw new Violation("the cluster refuses " + process + ": " + refused.getMessage());
        }
    }

    /** A supervisor starts a broker again that has given up joining. */
    private void exited() throws InterruptedException {
        if (!process.isDead() && refusal.isPresent()) {
            machine.refused(refusal.get());
        } else if (!process.isDead()) {
            machine.crash();
            if (broker.isEmpty()) {
                Thread.sleep(RESTART_PAUSE);
                machine.start();
            }
        }
    }

    /** As SIGTERM. */
    void stop() {
        broker.ifPresent(running -> process.start("stop", running::close));
    }

    boolean isReady() {
        return broker.filter(running -> running.ready().state() == java.util.concurrent.Future.State.SUCCESS)
                .isPresent();
    }

    Cluster cluster() {
        return cluster;
    }

    Machine machine() {
        return machine;
    }

    SimulatedProcess process() {
        return process;
    }
}
