package io.gokafka.broker.lifecycle;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.consensus.Consensus;
import io.gokafka.api.request.DescribeFounding;
import io.gokafka.broker.datadir.ClusterGeneration;
import io.gokafka.broker.datadir.DataDirectory;
import io.gokafka.broker.datadir.RecoveryFile;
import io.gokafka.broker.metadata.ClusterMetadata;
import io.gokafka.broker.metadata.ClusterRecord.BrokerRegistered;
import io.gokafka.broker.thread.Worker;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Stops a broker whose cluster was recovered without it. Such a broker cannot reach the recovered cluster's logs, but together with other lost
 * brokers it would serve clients from a second copy of the cluster. So each broker asks the members that consensus does not reach for their
 * cluster id. While all members are in reach, nobody is asked.
 *
 * <p>Threading: one worker asks; {@link #allowsService} is for any thread.
 */
final class RecoveryFence implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(RecoveryFence.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final Path directory;
    private final ClusterGeneration generation;
    private final ClusterMetadata metadata;
    private final LoggedMembers logged;
    private final Consensus consensus;
    private final String transport;
    private final Inquiry inquiry;
    private final Consumer<ConfigException> stop;
    private final AtomicBoolean isFenced = new AtomicBoolean();
    private final Worker worker = Worker.of("recovery-fence", INTERVAL, this::pass);

    private long passes;

    /**
     * Starts the worker.
     *
     * @param transport the name of the transport between brokers
     * @param stop ends the broker
     */
    RecoveryFence(
            DataDirectory directory,
            ClusterMetadata metadata,
            Consensus consensus,
            String transport,
            Inquiry inquiry,
            Consumer<ConfigException> stop) {
        this.directory = directory.path();
        this.generation =
                ClusterGeneration.of(directory.identity().orElseThrow().clusterId());
        this.metadata = metadata;
        this.logged = new LoggedMembers(metadata);
        this.consensus = consensus;
        this.transport = transport;
        this.inquiry = inquiry;
        this.stop = stop;
        worker.begin();
    }

    /**
     * Refuses the start of a broker that was fenced before, or whose own recovery is unfinished.
     *
     * @throws ConfigException that says what to do
     */
    static void checkStart(DataDirectory directory) {
        Path path = directory.path();
        if (RecoveryFile.UNFINISHED.read(path).isPresent()) {
            throw new ConfigException("the recovery of this broker was interrupted: complete it by"
                    + " 'gokafka storage recover " + path + " --accept-loss', then start the broker");
        }
        RecoveryFile.FENCED.read(path).ifPresent(why -> {
            throw new ConfigException(why.strip());
        });
    }

    /** Asks now, before the broker serves its first request. Blocks for 2 s at most. False when the broker stops. */
    boolean allowsService() {
        try {
            askAbsent(metadata.image().brokers());
            return !isFenced.get();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** The first pass is left out: a broker has not found its peers by then. */
    private void pass() throws InterruptedException {
        if (passes++ == 0) {
            return;
        }
        if (metadata.isOfThisLife()) {
            askAbsent(metadata.image().brokers());
        } else if (metadata.leader().isEmpty()) {
            askAbsent(logged.get());
        }
    }

    private void askAbsent(List<BrokerRegistered> members) throws InterruptedException {
        Set<BrokerId> reachable = consensus.reachable();
        Map<BrokerId, HostPort> absent = new HashMap<>();
        for (BrokerRegistered member : members) {
            HostPort address = member.endpoints().get(transport);
            if (address != null && !reachable.contains(member.id())) {
                absent.put(member.id(), address);
            }
        }
        inquiry.ask(absent, new DescribeFounding()).forEach((broker, answer) -> {
            if (answer.clusterId()
                    .filter(id -> ClusterGeneration.of(id).replaces(generation))
                    .isPresent()) {
                fence(Objects.requireNonNull(absent.get(broker)));
            }
        });
    }

    /** The file keeps the broker from serving at a later start, when the recovered cluster may be down. */
    private void fence(HostPort recovered) {
        if (isFenced.getAndSet(true)) {
            return;
        }
        String why = "this broker is fenced: its cluster was recovered by 'gokafka storage recover', and now runs at "
                + recovered + ". To rejoin, move " + directory.toAbsolutePath().normalize()
                + " aside, and start the broker with an empty data directory and --join-addr " + recovered
                + ". 'gokafka storage dump' still reads the old data. If this broker was named by --survivor, run"
                + " the same 'gokafka storage recover' here instead";
        try {
            RecoveryFile.FENCED.write(directory, why + "\n");
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "the next start may not know that this broker is fenced: {0}", e.getMessage());
        }
        stop.accept(new ConfigException(why));
    }

    @Override
    public void close() {
        worker.close();
    }
}
