package io.gokafka.broker.feature.links.control;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceException;
import io.gokafka.broker.feature.links.metadata.LinkRecord.LinkSet;
import io.gokafka.broker.feature.links.metadata.LinksImage;
import io.gokafka.broker.feature.links.mirror.RecordGate;
import io.gokafka.broker.feature.links.source.SourceExports;
import io.gokafka.broker.feature.links.source.SourceWithRegistry;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.common.request.SyncLinkSchemas;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Admits records to a mirror topic only after the schemas that the source had when they were fetched. A producer registers a schema before
 * writing a record with its ID, so one check of the source after a fetch covers that fetch and all earlier ones.
 *
 * <p>Threading: thread-safe. The first waiting thread checks on behalf of the others.
 */
final class SchemaGate implements RecordGate {
    /** Limits the rate of checks against a busy source. */
    private static final Duration BETWEEN_QUESTIONS = Duration.ofMillis(25);

    /** A separate registry needs several requests per check. */
    private static final Duration BETWEEN_REST_QUESTIONS = Duration.ofMillis(200);

    /** A source without a registry is rarely checked, since it gains one only through an upgrade or a change to the link. */
    private static final Duration WITHOUT_REGISTRY = Duration.ofSeconds(10);

    private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(30);

    private final ClusterCaller cluster;
    private final UUID link;
    private final LongSupplier nanos;
    private final AtomicLong fetches = new AtomicLong();
    private final ReentrantLock lock = new ReentrantLock();
    private long passedUpTo;
    private long failedUpTo;
    private String failure = "";
    private @Nullable LinkSet askedAs;
    private long askedAt;
    private boolean hasRegistry;
    private Optional<String> revision = Optional.empty();

    SchemaGate(ClusterCaller cluster, UUID link, LongSupplier nanos) {
        this.cluster = cluster;
        this.link = link;
        this.nanos = nanos;
    }

    @Override
    public Pass fetched(Source source) {
        ClusterImage image = cluster.image();
        Optional<LinkSet> guarded =
                LinksImage.of(image).link(link).filter(now -> !now.scope().skipsSchemas());
        long fetch = fetches.incrementAndGet();
        return guarded.isEmpty() ? () -> {} : () -> await(guarded.get(), fetch, source);
    }

    private void await(LinkSet now, long fetch, Source source) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            if (fetch > Math.max(passedUpTo, failedUpTo)) {
                ask(now, source);
            }
            if (fetch > passedUpTo) {
                throw new RequestException(
                        ErrorCode.UNAVAILABLE, "the records are waiting for their schemas to be copied. " + failure);
            }
        } finally {
            lock.unlock();
        }
    }

    private void ask(LinkSet now, Source source) throws InterruptedException {
        boolean isKnown = now.equals(askedAs);
        Duration since = Duration.ofNanos(nanos.getAsLong() - askedAt);
        if (isKnown && !hasRegistry && since.compareTo(WITHOUT_REGISTRY) < 0) {
            passedUpTo = fetches.get();
            return;
        }
        Duration pause = source instanceof SourceWithRegistry ? BETWEEN_REST_QUESTIONS : BETWEEN_QUESTIONS;
        if (isKnown && since.compareTo(pause) < 0) {
            Thread.sleep(pause.minus(since));
        }
        long covered = fetches.get();
        askedAs = null;
        askedAt = nanos.getAsLong();
        try {
            if (!isKnown || !hasRegistry) {
                revision = Optional.empty();
                hasRegistry = SourceExports.hasRegistry(source);
            }
            if (hasRegistry && !(revision.isPresent() && SourceExports.hasSchemasOf(source, revision))) {
                revision = Optional.of(sync());
            }
            askedAs = now;
            passedUpTo = covered;
        } catch (SourceException | RequestException e) {
            failure = LinkErrors.text(e);
            failedUpTo = fetches.get();
        }
    }

    private String sync() throws InterruptedException {
        BrokerId leader = cluster.kernel()
                .metadata()
                .leader()
                .orElseThrow(() -> new RequestException(ErrorCode.NO_LEADER, "There is no metadata leader."));
        return cluster.ask(leader, new SyncLinkSchemas(link), SYNC_TIMEOUT).revision();
    }
}
