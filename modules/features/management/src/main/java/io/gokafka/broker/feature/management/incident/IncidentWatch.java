package io.gokafka.broker.feature.management.incident;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.request.Metadata;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.IndexedImage;
import io.gokafka.broker.request.Kernel;
import io.gokafka.broker.thread.Worker;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Observes the cluster for the {@link IncidentLog}, using only what this broker already knows. It queries no other broker and wakes no
 * partition. Partitions are only counted after a change, so an idle cluster costs almost nothing.
 *
 * <p>Threading: one worker observes; everything else is thread-safe.
 */
public final class IncidentWatch {
    private static final System.Logger LOG = System.getLogger(IncidentWatch.class.getName());
    private static final Duration TICK = Duration.ofSeconds(1);

    /** A replica of this broker can learn of a leader without any change in {@link Inputs}. */
    private static final Duration RECOUNT = Duration.ofSeconds(30);

    /** The interval between counts, per partition, which makes 1 s for 10,000. */
    private static final Duration PAUSE_PER_PARTITION = Duration.ofNanos(100_000);

    /** What a count depends on. */
    private record Inputs(long metadataIndex, Set<BrokerId> reachable, long replicaReports) {}

    private record Count(Inputs inputs, long time, PartitionCensus.Result result) {}

    private final Kernel kernel;
    private final IncidentLog log = new IncidentLog(LOG::log);
    private final PartitionCensus census = new PartitionCensus();
    private final Worker worker = Worker.of("incidents", TICK, this::observe);
    private @Nullable Count last;
    private List<String> faults = List.of();

    /** Starts no thread. */
    public IncidentWatch(Kernel kernel) {
        this.kernel = kernel;
        kernel.directory().onReachableChange(worker::wake);
    }

    /** The observing worker, which the caller starts and closes. */
    public Worker job() {
        return worker;
    }

    /** How often another broker has become unreachable since this one started. */
    public long brokersLost() {
        return log.brokersLost();
    }

    private void observe() {
        if (!kernel.router().isOpen()) {
            return; // a starting broker logs what it is waiting for, and its metadata may be stale
        }
        long now = System.nanoTime();
        if (last == null) {
            log.started(kernel.self(), now);
        }
        List<BrokerInfo> brokers = kernel.directory().brokers();
        Set<BrokerId> reachable =
                brokers.stream().filter(BrokerInfo::alive).map(BrokerInfo::id).collect(Collectors.toSet());
        log.observe(
                new Observation(
                        brokers.stream().map(BrokerInfo::id).toList(),
                        reachable,
                        kernel.directory().stopping(),
                        kernel.metadata().leader().filter(reachable::contains),
                        kernel.metadata().voters(),
                        partitions(reachable, now)),
                now);
        logFaults(HealthText.lines(kernel.directory().health()));
    }

    private void logFaults(List<String> now) {
        now.stream().filter(line -> !faults.contains(line)).forEach(line -> LOG.log(System.Logger.Level.WARNING, line));
        if (now.isEmpty() && !faults.isEmpty()) {
            LOG.log(System.Logger.Level.INFO, "No broken links or degraded brokers remain");
        }
        faults = now;
    }

    private PartitionCensus.Result partitions(Set<BrokerId> reachable, long now) {
        IndexedImage latest = kernel.metadata().latest();
        Inputs inputs =
                new Inputs(latest.index(), reachable, kernel.hosted().reports().changes());
        if (last != null && !isDue(last, inputs, now)) {
            return last.result().unchanged();
        }
        ClusterImage image = latest.image();
        // One topic at a time, so that the descriptions of all partitions are never in memory together.
        Iterable<Metadata.Topic> topics = () -> image.topics().values().stream()
                .map(kernel.directory()::describeForOperator)
                .iterator();
        PartitionCensus.Result result = census.count(
                topics,
                (topic, partition) -> image.leaders().containsKey(new ClusterImage.PartitionKey(topic, partition)));
        last = new Count(inputs, now, result);
        return result;
    }

    private static boolean isDue(Count last, Inputs inputs, long now) {
        long age = now - last.time();
        boolean mayDiffer =
                !inputs.equals(last.inputs()) || last.result().offline().count() > 0;
        return age >= RECOUNT.toNanos()
                || (mayDiffer
                        && age >= PAUSE_PER_PARTITION.toNanos() * last.result().total());
    }
}
