package io.gokafka.broker.feature.links.copy;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceException;
import io.gokafka.api.source.SourceTopics;
import io.gokafka.broker.extension.FeatureContext;
import io.gokafka.broker.feature.links.metadata.LinkRecord.LinkSet;
import io.gokafka.broker.feature.links.metadata.LinkSource;
import io.gokafka.broker.feature.links.metadata.LinksImage;
import io.gokafka.broker.hosting.LocalPartitions;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.metadata.ClusterRecord.CopySet;
import io.gokafka.broker.metadata.MetadataAccess;
import io.gokafka.broker.partition.LocalPartition;
import io.gokafka.broker.partition.TopicLog;
import io.gokafka.broker.thread.Worker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Runs a {@link PartitionCopier} for each mirror partition that this broker leads, and promotes those whose mirroring has ended, as the
 * metadata directs.
 *
 * <p>Threading: one job owns the mirrors. The {@link PartitionCopies} methods are thread-safe.
 */
public final class Copiers implements PartitionCopies {
    /** Elections are reported to the metadata, which wakes the job. This interval catches what was not yet visible at that moment. */
    private static final Duration INTERVAL = Duration.ofMillis(500);

    private static final Duration WHILE_PROMOTING = Duration.ofMillis(50);

    /** How often the broker's partitions are scanned for mirrors that the metadata does not know. */
    private static final Duration ORPHAN_INTERVAL = Duration.ofSeconds(10);

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);

    private final MetadataAccess metadata;
    private final LocalPartitions hosted;
    private final CopyServices services;
    private final CopyVerifier verifier;
    private final Promotions promotions = new Promotions();
    private final Semaphore signal = new Semaphore(0);
    private final Map<UUID, LinkCopier> links = new LinkedHashMap<>();
    private volatile Map<PartitionKey, PartitionCopier> copiers = Map.of();
    private boolean isPromoting;
    private long orphansSoughtAt;

    Copiers(MetadataAccess metadata, LocalPartitions hosted, CopyServices services) {
        this.metadata = metadata;
        this.hosted = hosted;
        this.services = services;
        this.verifier = new CopyVerifier(services);
        this.orphansSoughtAt = services.nanos().getAsLong();
        metadata.onChange(image -> {
            if (!image.copies().all().isEmpty() || !copiers.isEmpty()) {
                signal.release();
            }
        });
    }

    /**
     * Adds the job that mirrors and promotes.
     *
     * @param sources opens a link's source. If it throws {@link SourceException} or {@link ConfigException}, it is retried later
     * @param gates creates a link's gate, given the link's ID
     */
    public static PartitionCopies install(
            FeatureContext context, Function<LinkSource, Source> sources, Function<UUID, RecordGate> gates) {
        CopyMemory memory = CopyMemory.ofHeap(Runtime.getRuntime().maxMemory());
        Copiers copiers = new Copiers(
                context.kernel().metadata(),
                context.kernel().hosted(),
                new CopyServices(sources, gates, memory, context.kernel().clock(), System::nanoTime));
        context.addJob(copiers.job());
        return copiers;
    }

    Worker job() {
        return Worker.of("link-copiers", INTERVAL, this::run);
    }

    /** Runs until interrupted, and then stops the links' threads. */
    private void run() throws InterruptedException {
        try {
            while (true) {
                signal.drainPermits();
                ClusterImage image = metadata.image();
                follow(image);
                Duration pause = image.copies().all().isEmpty() ? ORPHAN_INTERVAL : INTERVAL;
                signal.tryAcquire((isPromoting ? WHILE_PROMOTING : pause).toNanos(), TimeUnit.NANOSECONDS);
            }
        } finally {
            closeAll();
        }
    }

    private void closeAll() throws InterruptedException {
        List<LinkCopier> closing = List.copyOf(links.values());
        links.clear();
        copiers = Map.of();
        closing.forEach(LinkCopier::close);
        for (LinkCopier link : closing) {
            link.join(CLOSE_TIMEOUT);
        }
    }

    private void follow(ClusterImage image) {
        isPromoting = false;
        Map<PartitionKey, PartitionCopier> next = new HashMap<>();
        Set<UUID> needed = new HashSet<>();
        int copying = (int) LinksImage.of(image).links().values().stream()
                .filter(link -> !link.isPaused())
                .count();
        for (LinkSet link : LinksImage.of(image).links().values()) {
            if (follow(image, link, copying, next)) {
                needed.add(link.id());
            }
        }
        copiers = next;
        for (UUID id : List.copyOf(links.keySet())) {
            if (!needed.contains(id)) {
                Objects.requireNonNull(links.remove(id)).close();
            }
        }
        promoteOrphans(image);
    }

    /** Returns whether this broker leads a read-only partition of the link. */
    private boolean follow(
            ClusterImage image, LinkSet link, int copyingLinks, Map<PartitionKey, PartitionCopier> next) {
        Map<PartitionCopier, CopySet> work = new LinkedHashMap<>();
        int known = next.size();
        int inCluster = 0;
        for (CopySet copy : image.copies().ownedBy(link.id())) {
            inCluster += copy.state().isCopying() ? partitionCount(image, copy) : 0;
            forEachLed(image, copy, (key, partition) -> {
                if (partition.copy().isReadOnly()) {
                    PartitionCopier copier = copierOf(key, partition, link);
                    next.put(key, copier);
                    if (!copy.state().isCopying()) {
                        promote(partition, copier.status());
                    } else if (!link.isPaused()) {
                        work.put(copier, copy);
                    }
                }
            });
        }
        if (next.size() == known) {
            return false;
        }
        double share = work.isEmpty() ? 0 : (double) link.bytesPerSecond() * work.size() / inCluster;
        linkCopier(link).assign(new LinkCopier.Work(link.source(), work, share, copyingLinks));
        return true;
    }

    private PartitionCopier copierOf(PartitionKey key, TopicLog partition, LinkSet link) {
        PartitionCopier copier = copiers.get(key);
        return copier != null && copier.partition().equals(partition)
                ? copier
                : new PartitionCopier(partition, services, linkCopier(link)::wake);
    }

    private LinkCopier linkCopier(LinkSet link) {
        return links.computeIfAbsent(link.id(), _ -> {
            LinkCopier copier =
                    new LinkCopier(link.name(), services, services.gates().apply(link.id()));
            copier.start();
            return copier;
        });
    }

    private void promote(TopicLog partition, CopyStatus status) {
        isPromoting = true;
        if (!status.isBackingOff()) {
            promotions.promote(partition, status);
        }
    }

    /** A log can lose its promotion in an unclean election. If the link has been deleted by then, no record refers to the topic. */
    private void promoteOrphans(ClusterImage image) {
        long now = services.nanos().getAsLong();
        if (now - orphansSoughtAt < ORPHAN_INTERVAL.toNanos()) {
            return;
        }
        orphansSoughtAt = now;
        for (LocalPartition each : hosted.all()) {
            if (each instanceof TopicLog partition && partition.copy().isReadOnly()) {
                image.topic(partition.name().topic())
                        .filter(topic -> image.copies().find(topic.id()).isEmpty())
                        .flatMap(topic -> led(
                                new PartitionKey(topic.id(), partition.name().partition())))
                        .filter(partition::equals)
                        .ifPresent(orphan -> promote(orphan, new CopyStatus(services.nanos())));
            }
        }
    }

    private static int partitionCount(ClusterImage image, CopySet copy) {
        return image.topic(copy.topic()).map(ClusterImage.Topic::partitionCount).orElse(0);
    }

    private void forEachLed(ClusterImage image, CopySet copy, BiConsumer<PartitionKey, TopicLog> action) {
        int count = partitionCount(image, copy);
        for (int number = 0; number < count; number++) {
            PartitionKey key = new PartitionKey(copy.topic(), number);
            led(key).ifPresent(partition -> action.accept(key, partition));
        }
    }

    /** Until the cluster knows that a Raft group has begun, it may start over and lose what it has committed. */
    private Optional<TopicLog> led(PartitionKey key) {
        return hosted.find(key)
                .filter(each -> each.replica().isLeader() && each.replica().hasBegun())
                .filter(TopicLog.class::isInstance)
                .map(TopicLog.class::cast);
    }

    @Override
    public void requireSupport() {
        if (metadata.replica().lacksProposeAt()) {
            throw new RequestException(
                    ErrorCode.UNSUPPORTED, Stops.unsupported().message());
        }
    }

    @Override
    public List<CopyProgress> progress(UUID link) {
        ClusterImage image = metadata.image();
        List<CopyProgress> all = new ArrayList<>();
        for (CopySet copy : image.copies().ownedBy(link)) {
            forEachLed(image, copy, (key, partition) -> {
                if (partition.replica().isLeaderReady()) {
                    all.add(progress(key, partition));
                }
            });
        }
        return all;
    }

    private CopyProgress progress(PartitionKey key, TopicLog partition) {
        PartitionCopier copier = copiers.get(key);
        CopyStatus status = copier != null && copier.partition().equals(partition)
                ? copier.status()
                : new CopyStatus(services.nanos());
        return status.progress(key, partition);
    }

    @Override
    public CopyComparison verify(UUID topic, int partition, long fromOffset) throws InterruptedException {
        ClusterImage image = metadata.image();
        CopySet copy = image.copies().find(topic).orElseThrow(() -> noLink(topic));
        LinkSet link = LinksImage.of(image).link(copy.owner()).orElseThrow(() -> noLink(topic));
        TopicLog led = led(new PartitionKey(topic, partition))
                .filter(each -> each.replica().isLeaderReady())
                .orElseThrow(() -> new RequestException(
                        ErrorCode.NOT_LEADER,
                        "this broker is not the leader for partition " + partition + " of topic '" + copy.name()
                                + "'"));
        return verifier.verify(led, link.source(), copy.sourceTopic().orElse(SourceTopics.NO_ID), fromOffset);
    }

    private static RequestException noLink(UUID topic) {
        return new RequestException(ErrorCode.INVALID_REQUEST, "no link has copied the topic with ID " + topic);
    }
}
