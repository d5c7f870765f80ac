package io.gokafka.broker.feature.tiering;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeTiering;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.storage.StorageException;
import io.gokafka.broker.feature.contract.TieringReport;
import io.gokafka.broker.feature.tiering.store.Problems;
import io.gokafka.broker.feature.tiering.store.StoreMeter;
import io.gokafka.broker.feature.tiering.store.TierStore;
import io.gokafka.broker.feature.tiering.sweep.SweepJob;
import io.gokafka.broker.feature.tiering.upload.UploadJob;
import io.gokafka.broker.http.Exposition;
import io.gokafka.broker.partition.PartitionTier;
import io.gokafka.broker.partition.TopicLog;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.request.Kernel;
import io.gokafka.broker.text.Printable;
import io.gokafka.broker.tier.TierList;
import io.gokafka.broker.topic.Tiering;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports the status, problems and metrics of tiered storage. Thread-safe. */
record TieringReports(ClusterCaller cluster, TierStore store, Problems problems, UploadJob uploads, SweepJob sweeps)
        implements TieringReport {
    private static final System.Logger LOG = System.getLogger(TieringReports.class.getName());
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration STALL = Duration.ofSeconds(15);
    private static final Duration LONG_LAG = Duration.ofMinutes(10);

    /** Asks no other broker if the cluster has no tiered topic. */
    @Override
    public List<String> attention() throws InterruptedException {
        DescribeTiering request = new DescribeTiering("", false);
        boolean isUsed = cluster.image().topics().values().stream().anyMatch(topic -> Tiering.isOnIn(topic.configs()));
        return (isUsed ? everywhere(request, STATUS_TIMEOUT) : here(request)).attention();
    }

    /** Combines the responses of all brokers that respond in time. */
    DescribeTiering.Result everywhere(DescribeTiering request, Duration atMost) throws InterruptedException {
        Kernel kernel = cluster.kernel();
        if (!request.topic().isEmpty() && cluster.image().topic(request.topic()).isEmpty()) {
            throw new RequestException(
                    ErrorCode.UNKNOWN_TOPIC,
                    "topic '" + Printable.text(request.topic())
                            + "' does not exist; run 'gokafka topics list' to see all topics");
        }
        Map<BrokerId, DescribeTiering.Result> answers =
                new ConcurrentSkipListMap<>(Map.of(kernel.self(), here(request)));
        ClusterCaller.forEach(
                kernel.directory().brokers().stream()
                        .filter(broker -> broker.alive() && !broker.id().equals(kernel.self()))
                        .toList(),
                broker -> {
                    try {
                        answers.put(broker.id(), cluster.ask(broker.id(), request, atMost));
                    } catch (RequestException e) {
                        LOG.log(
                                Level.DEBUG,
                                "Failed to get tiered partition status from broker {0}: {1}",
                                broker.id(),
                                e.getMessage());
                    }
                });
        SortedSet<DescribeTiering.Partition> partitions =
                new TreeSet<>(Comparator.comparing(DescribeTiering.Partition::topic)
                        .thenComparingInt(DescribeTiering.Partition::partition));
        answers.values().forEach(answer -> partitions.addAll(answer.partitions()));
        return new DescribeTiering.Result(
                List.copyOf(partitions),
                Stream.concat(
                                answers.values().stream().flatMap(answer -> answer.attention().stream()),
                                unanswered(request, partitions).stream())
                        .toList());
    }

    /** Only a partition's leader describes it, so leaderless partitions appear in no response. */
    private Optional<String> unanswered(DescribeTiering request, Collection<DescribeTiering.Partition> described) {
        Map<String, Long> counts = described.stream()
                .collect(Collectors.groupingBy(DescribeTiering.Partition::topic, Collectors.counting()));
        long missing = cluster.image().topics().values().stream()
                .filter(topic -> Tiering.isOnIn(topic.configs())
                        && (request.topic().isEmpty() || request.topic().equals(topic.name())))
                .mapToLong(topic -> topic.partitionCount() - counts.getOrDefault(topic.name(), 0L))
                .sum();
        return request.includesPartitions() && missing > 0
                ? Optional.of(missing + (missing == 1 ? " tiered partition is" : " tiered partitions are")
                        + " not shown because no leader responded.")
                : Optional.empty();
    }

    /** The partitions that this broker leads, and this broker's problems. */
    DescribeTiering.Result here(DescribeTiering request) {
        return new DescribeTiering.Result(
                request.includesPartitions() ? led(request.topic()) : List.of(), ownAttention(request.topic()));
    }

    private Stream<TopicLog> tiered() {
        return UploadJob.tiered(cluster.kernel().hosted());
    }

    private List<DescribeTiering.Partition> led(String topic) {
        return tiered().filter(each -> each.replica().isLeaderReady()
                        && (topic.isEmpty() || each.name().topic().equals(topic)))
                .flatMap(each -> describe(each).stream())
                .toList();
    }

    private Optional<DescribeTiering.Partition> describe(TopicLog partition) {
        PartitionTier tier = partition.tier();
        TierList list = tier.list();
        try {
            return Optional.of(new DescribeTiering.Partition(
                    partition.name().topic(),
                    partition.name().partition(),
                    Math.max(list.localStart(), partition.reader().logStartOffset()),
                    list.end(),
                    partition.replica().log().sizeInBytes(),
                    list.bytes(),
                    tier.pending().bytes(),
                    uploads.lagOf(partition).toMillis(),
                    problems.of(tier.log())));
        } catch (StorageException | IllegalStateException _) {
            return Optional.empty(); // the log is closed or has failed
        }
    }

    private List<String> ownAttention(String topic) {
        BrokerId self = cluster.kernel().self();
        if (!store.shared().exists()) {
            return tiered().findAny()
                    .map(_ -> List.of("Broker " + self
                            + " has tiered partitions but no object store. Set object-store and restart the broker."))
                    .orElse(List.of());
        }
        List<String> attention = new ArrayList<>(problems.attention(self));
        store.shared()
                .problem()
                .filter(problem -> attention.stream().noneMatch(each -> each.endsWith(problem)))
                .ifPresent(problem -> attention.add("Broker " + self + ": " + problem));
        attention.addAll(sweeps.losses().attention(topic));
        if (store.meter().maxWait().compareTo(STALL) > 0) {
            attention.add("The object store is not responding to broker " + self
                    + ". Tiered records cannot be read, and disks will fill up.");
        } else if (tiered().anyMatch(each -> uploads.lagOf(each).compareTo(LONG_LAG) > 0)) {
            attention.add("Broker " + self + " has been behind on tiered storage uploads for more than "
                    + LONG_LAG.toMinutes() + " minutes. Run 'gokafka tiering status' to see which partitions.");
        }
        if (sweeps.heldPartitions() > 0) {
            attention.add(SweepJob.heldSentence(sweeps.heldPartitions()));
        }
        return attention;
    }

    /** A broker that has never used tiered storage has none of these metrics. */
    void writeTo(Exposition out) {
        StoreMeter meter = store.meter();
        if (tiered().findAny().isEmpty()
                && meter.calls(StoreMeter.Kind.PUT) == 0
                && sweeps.heldPartitions() == 0
                && sweeps.losses().objects() == 0) {
            return;
        }
        Map<String, List<DescribeTiering.Partition>> byTopic = led("").stream()
                .collect(Collectors.groupingBy(DescribeTiering.Partition::topic, TreeMap::new, Collectors.toList()));
        addSums(
                out.gauge(
                        "gokafka_tiering_local_bytes",
                        "Local disk space used by the partitions of a tiered topic that this broker leads."),
                byTopic,
                DescribeTiering.Partition::localBytes);
        addSums(
                out.gauge(
                        "gokafka_tiering_remote_bytes",
                        "Bytes in the object store for the partitions of a topic that this broker leads."),
                byTopic,
                DescribeTiering.Partition::remoteBytes);
        addSums(
                out.gauge(
                        "gokafka_tiering_pending_bytes",
                        "Bytes not yet uploaded for the partitions of a topic that this broker leads."),
                byTopic,
                DescribeTiering.Partition::pendingBytes);
        out.gauge(
                "gokafka_tiering_lag_seconds",
                "Maximum upload lag among the partitions of a topic that this broker leads.");
        out.addEach(
                byTopic.entrySet(),
                each -> out.add(
                        each.getValue().stream()
                                        .mapToLong(DescribeTiering.Partition::lagMillis)
                                        .max()
                                        .orElse(0)
                                / 1000,
                        "topic",
                        each.getKey()));
        out.counter("gokafka_tiering_requests_total", "Object store requests made by tiered storage.");
        for (StoreMeter.Kind kind : StoreMeter.Kind.values()) {
            out.add(meter.calls(kind), "operation", kind.name().toLowerCase(Locale.ROOT));
        }
        out.counter(
                        "gokafka_tiering_errors_total",
                        "Failed object store requests, plus objects found missing or damaged.")
                .add(meter.errors());
        out.counter(
                        "gokafka_tiering_downloaded_bytes_total",
                        "Bytes downloaded from tiered storage for reads, verification and merges.")
                .add(meter.downloadedBytes());
        out.gauge("gokafka_tiering_failing", "1 while uploads, reads or deletions are failing on this broker.")
                .add(isFailing() ? 1 : 0);
        out.gauge(
                        "gokafka_tiering_held_partitions",
                        "Partitions whose objects are retained after a recovery. Reported by the metadata leader.")
                .add(sweeps.heldPartitions());
        out.gauge(
                        "gokafka_tiering_missing_objects",
                        "Referenced objects missing from the store, excluding losses that an operator has accepted. Reported by the metadata leader.")
                .add(sweeps.losses().objects());
    }

    private boolean isFailing() {
        return !store.shared().exists()
                || store.shared().problem().isPresent()
                || sweeps.losses().objects() > 0
                || store.meter().maxWait().compareTo(STALL) > 0
                || !problems.attention(cluster.kernel().self()).isEmpty();
    }

    private static void addSums(
            Exposition family,
            Map<String, List<DescribeTiering.Partition>> byTopic,
            ToLongFunction<DescribeTiering.Partition> figure) {
        family.addEach(
                byTopic.entrySet(),
                each -> family.add(each.getValue().stream().mapToLong(figure).sum(), "topic", each.getKey()));
    }
}
