package io.gokafka.broker.feature.links.mirror;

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
 * Runs a {@link PartitionMirror} for each mirror partition that this broker leads, and promotes those whose mirroring has ended, as the
 * metadata directs.
 *
 * <p>Threading: one job owns the mirrors. The {@link MirrorPartitions} methods are thread-safe.
 */
public final class MirrorManager implements MirrorPartitions {
    /** Elections are reported to the metadata, which wakes the job. This interval catches what was not yet visible at that moment. */
    private static final Duration INTERVAL = Duration.ofMillis(500);

    private static final Duration WHILE_PROMOTING = Duration.ofMillis(50);

    /** How often the broker's partitions are scanned for mirrors that the metadata does not know. */
    private static final Duration ORPHAN_INTERVAL = Duration.ofSeconds(10);

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);

    private final MetadataAccess metadata;
    private final LocalPartitions hosted;
    private final MirrorServices services;
    private final MirrorVerifier verifier;
    private final PartitionPromoter promotions = new PartitionPromoter();
    private final Semaphore signal = new Semaphore(0);
    private final Map<UUID, LinkFetcher> links = new LinkedHashMap<>();
    private volatile Map<PartitionKey, PartitionMirror> copiers = Map.of();
    private boolean isPromoting;
    private long orphansSoughtAt;

    MirrorManager(MetadataAccess metadata, LocalPartitions hosted, MirrorServices services) {
        this.metadata = metadata;
        this.hosted = hosted;
        this.services = services;
        this.verifier = new MirrorVerifier(services);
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
    public static MirrorPartitions install(
            FeatureContext context, Function<LinkSource, Source> sources, Function<UUID, RecordGate> gates) {
        FetchMemory memory = FetchMemory.ofHeap(Runtime.getRuntime().maxMemory());
        MirrorManager copiers = new MirrorManager(
                context.kernel().metadata(),
                context.kernel().hosted(),
                new MirrorServices(sources, gates, memory, context.kernel().clock(), System::nanoTime));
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
        List<LinkFetcher> closing = List.copyOf(links.values());
        links.clear();
        copiers = Map.of();
        closing.forEach(LinkFetcher::close);
        for (LinkFetcher link : closing) {
            link.join(CLOSE_TIMEOUT);
        }
    }

    private void follow(ClusterImage image) {
        isPromoting = false;
        Map<PartitionKey, PartitionMirror> next = new HashMap<>();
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
            ClusterImage image, LinkSet link, int copyingLinks, Map<PartitionKey, PartitionMirror> next) {
        Map<PartitionMirror, CopySet> work = new LinkedHashMap<>();
        int known = next.size();
        int inCluster = 0;
        for (CopySet mirror : image.copies().ownedBy(link.id())) {
            inCluster += mirror.state().isCopying() ? partitionCount(image, mirror) : 0;
            forEachLed(image, mirror, (key, partition) -> {
                if (partition.copy().isReadOnly()) {
                    PartitionMirror copier = mirrorOf(key, partition, link);
                    next.put(key, copier);
                    if (!mirror.state().isCopying()) {
                        promote(partition, copier.status());
                    } else if (!link.isPaused()) {
                        work.put(copier, mirror);
                    }
                }
            });
        }
        if (next.size() == known) {
            return false;
        }
        double share = work.isEmpty() ? 0 : (double) link.bytesPerSecond() * work.size() / inCluster;
        fetcherOf(link).assign(new LinkFetcher.Work(link.source(), work, share, copyingLinks));
        return true;
    }

    private PartitionMirror mirrorOf(PartitionKey key, TopicLog partition, LinkSet link) {
        PartitionMirror copier = copiers.get(key);
        return copier != null && copier.partition().equals(partition)
                ? copier
                : new PartitionMirror(partition, services, fetcherOf(link)::wake);
    }

    private LinkFetcher fetcherOf(LinkSet link) {
        return links.computeIfAbsent(link.id(), _ -> {
            LinkFetcher copier =
                    new LinkFetcher(link.name(), services, services.gates().apply(link.id()));
            copier.start();
            return copier;
        });
    }

    private void promote(TopicLog partition, MirrorState status) {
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
                        .ifPresent(orphan -> promote(orphan, new MirrorState(services.nanos())));
            }
        }
    }

    private static int partitionCount(ClusterImage image, CopySet mirror) {
        return image.topic(mirror.topic())
                .map(ClusterImage.Topic::partitionCount)
                .orElse(0);
    }

    private void forEachLed(ClusterImage image, CopySet mirror, BiConsumer<PartitionKey, TopicLog> action) {
        int count = partitionCount(image, mirror);
        for (int number = 0; number < count; number++) {
            PartitionKey key = new PartitionKey(mirror.topic(), number);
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
    public List<MirrorProgress> progress(UUID link) {
        ClusterImage image = metadata.image();
        List<MirrorProgress> all = new ArrayList<>();
        for (CopySet mirror : image.copies().ownedBy(link)) {
            forEachLed(image, mirror, (key, partition) -> {
                if (partition.replica().isLeaderReady()) {
                    all.add(progress(key, partition));
                }
            });
        }
        return all;
    }

    private MirrorProgress progress(PartitionKey key, TopicLog partition) {
        PartitionMirror copier = copiers.get(key);
        MirrorState status = copier != null && copier.partition().equals(partition)
                ? copier.status()
                : new MirrorState(services.nanos());
        return status.progress(key, partition);
    }

    @Override
    public MirrorComparison verify(UUID topic, int partition, long fromOffset) throws InterruptedException {
        ClusterImage image = metadata.image();
        CopySet mirror = image.copies().find(topic).orElseThrow(() -> noLink(topic));
        LinkSet link = LinksImage.of(image).link(mirror.owner()).orElseThrow(() -> noLink(topic));
        TopicLog led = led(new PartitionKey(topic, partition))
                .filter(each -> each.replica().isLeaderReady())
                .orElseThrow(() -> new RequestException(
                        ErrorCode.NOT_LEADER,
                        "this broker is not the leader for partition " + partition + " of topic '" + mirror.name()
                                + "'"));
        return verifier.verify(led, link.source(), mirror.sourceTopic().orElse(SourceTopics.NO_ID), fromOffset);
    }

    private static RequestException noLink(UUID topic) {
        return new RequestException(ErrorCode.INVALID_REQUEST, "no link has copied the topic with ID " + topic);
    }
}
