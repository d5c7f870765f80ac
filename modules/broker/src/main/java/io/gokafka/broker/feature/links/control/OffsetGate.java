package io.gokafka.broker.feature.links.control;

import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CopyOffsets;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.text.Printable;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Lets copied offsets through to this broker's group coordinators, in the order in which they were read. A request of a replaced leader of the
 * metadata, or one that was delayed, would otherwise overwrite the offsets of a promotion with older ones.
 *
 * <p>Threading: safe for use by several threads.
 */
final class OffsetGate {
    private static final Comparator<Reading> LATER =
            Comparator.comparingLong(Reading::term).thenComparingLong(Reading::round);

    private record Reading(long term, long round) {}

    private final Supplier<ClusterImage> image;
    private final LongSupplier term;
    private final Requests coordinators;
    private final ReentrantLock lock = new ReentrantLock();

    /** By the topic's id. */
    private final Map<UUID, Reading> latest = new HashMap<>();

    /** The {@code term} is the latest term of the metadata that this broker knows. */
    OffsetGate(Supplier<ClusterImage> image, LongSupplier term, Requests coordinators) {
        this.image = image;
        this.term = term;
        this.coordinators = coordinators;
    }

    CopyOffsets.Result commit(CopyOffsets request) throws InterruptedException {
        CommitOffsets.Result stored = ClusterCalls.committed(submit(request));
        for (Failure failure : stored.failures().values()) {
            throw failure.toException();
        }
        return new CopyOffsets.Result();
    }

    /** A coordinator decides the commits of a group in the order in which they are submitted. */
    private CompletableFuture<CommitOffsets.Result> submit(CopyOffsets request) {
        lock.lock();
        try {
            ClusterImage now = image.get();
            Reading reading = new Reading(request.term(), request.round());
            Set<UUID> topics = copiedTopics(now, request);
            if (request.term() < term.getAsLong()
                    || topics.stream().anyMatch(id -> LATER.compare(latest.getOrDefault(id, reading), reading) > 0)) {
                throw new RequestException(ErrorCode.FENCED_TERM, "later offsets of the source have been read since");
            }
            if (latest.size() > now.links().copies().size()) {
                latest.keySet().removeIf(id -> !now.links().isReadOnly(id));
            }
            topics.forEach(id -> latest.put(id, reading));
            return coordinators.submit(
                    new CommitOffsets(request.group(), Optional.empty(), request.offsets()), RequestContext.LOCAL);
        } finally {
            lock.unlock();
        }
    }

    private static Set<UUID> copiedTopics(ClusterImage image, CopyOffsets request) {
        Set<UUID> meant = Set.copyOf(request.topicIds());
        return request.offsets().keySet().stream()
                .map(partition -> image.topic(partition.topic())
                        .flatMap(topic -> image.links().copy(topic.id()))
                        .filter(copy ->
                                meant.contains(copy.topic()) && copy.state().isCopying())
                        .orElseThrow(() -> new RequestException(
                                ErrorCode.UNKNOWN_TOPIC,
                                "the coordinator does not know '" + Printable.text(partition.topic()) + "' as a copy"))
                        .topic())
                .collect(Collectors.toSet());
    }
}
