package io.gokafka.transport.kafka.source;

import io.gokafka.api.HostPort;
import io.gokafka.api.request.Feature;
import io.gokafka.api.source.Outcome;
import io.gokafka.api.source.SourceException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.jspecify.annotations.Nullable;

/**
 * Finds a Kafka broker whose metadata is up to date. Since Kafka 3.3, a KRaft broker reports its offset in the metadata log as the epoch of
 * its finalized features. A broker is up to date once that offset reaches the controller's high watermark.
 *
 * <p>Reading the high watermark requires a permission. Without it, the highest offset is considered up to date as long as it keeps growing,
 * because an idle controller writes a record twice per second.
 *
 * <p>Thread-safe. Methods block.
 */
final class MetadataOffsets {
    private static final String METADATA_VERSION = "metadata.version";
    private static final int METADATA_VERSION_OF_3_5 = 11;
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Duration POLL = Duration.ofMillis(25);

    /** No longer than a promotion watches the source's end offsets, so that it sees growth that happened after it started. */
    private static final Duration GROWTH_COUNTS = Duration.ofSeconds(1);

    /** Records that the metadata log reached an offset after a given time. */
    private record Growth(long offset, long afterNanos) {}

    /**
     * Kafka up to 3.5 does not count a controller's election record. Without idle records, an up-to-date broker stays below the high
     * watermark.
     */
    private record Rest(long offset, long highWatermark) {}

    private final Connections connections;
    private final ControllerContact controller;
    private volatile @Nullable Growth growth;
    private volatile @Nullable Rest rest;

    /** The last offset found to be up to date. */
    private volatile OptionalLong current = OptionalLong.empty();

    MetadataOffsets(Connections connections, ControllerContact controller) {
        this.connections = connections;
        this.controller = controller;
    }

    /** Empty if a broker does not report an offset. Throws {@link SourceException} if none of the brokers is known to be up to date. */
    Optional<HostPort> currentAmong(List<HostPort> brokers) {
        long start = System.nanoTime();
        Map<HostPort, Long> offsets = offsetsOf(brokers);
        if (offsets.isEmpty()) {
            current = OptionalLong.empty();
            return Optional.empty();
        }
        var highest =
                offsets.entrySet().stream().max(Map.Entry.comparingByValue()).orElseThrow();
        HostPort broker = highest.getKey();
        long offset = highest.getValue();
        Optional<ControllerContact.MetadataLog> log = controller.metadataLog(broker);
        if (log.isPresent()) {
            offset = awaitHighWatermark(broker, offset, log.get().highWatermark());
        } else {
            awaitGrowth(broker, offset, start);
        }
        current = OptionalLong.of(offset);
        return Optional.of(broker);
    }

    /** Throws {@link SourceException} if a broker stays behind the offset that {@link #currentAmong} last found. */
    void awaitCurrent(HostPort broker) {
        current.ifPresent(offset -> {
            if (!reaches(broker, offset)) {
                throw new SourceException.NoAnswer(
                        "source broker " + broker + " has stale metadata. If this persists, restart that broker");
            }
        });
    }

    /** Returns an offset that is up to date. */
    private long awaitHighWatermark(HostPort broker, long offset, long highWatermark) {
        Rest seen = new Rest(offset, highWatermark);
        if (offset >= highWatermark - 1 || seen.equals(rest)) {
            return offset;
        }
        if (reaches(broker, highWatermark - 1)) {
            return highWatermark - 1;
        }
        if (!connections.use(broker, MetadataOffsets::skipsElections) || !isAtRest(broker, seen)) {
            throw new SourceException.NoAnswer("all responding source brokers have stale metadata, including " + broker
                    + ". If this persists, restart those brokers");
        }
        rest = seen;
        return offset;
    }

    /** Whether the offsets are unchanged even though the broker has fetched the entire log. */
    private boolean isAtRest(HostPort broker, Rest seen) {
        Layout view = new Layout(connections.call(broker, ReadRequest.METADATA, Layout.request(List.of())));
        return connections.use(broker, MetadataOffsets::offsetOf).orElse(-1) == seen.offset()
                && controller
                        .metadataLog(broker)
                        .filter(log -> log.highWatermark() == seen.highWatermark()
                                && view.brokers(log.fetchedBy()).contains(broker))
                        .isPresent();
    }

    private void awaitGrowth(HostPort broker, long offset, long askedAt) {
        Growth last = growth;
        if (last != null && offset >= last.offset() && askedAt - last.afterNanos() < GROWTH_COUNTS.toNanos()) {
            return;
        }
        if (!reaches(broker, offset + 1)) {
            controller.forgetRefusal();
            throw new SourceException.NoAnswer(
                    "the metadata on the source brokers is not advancing, so it may be stale."
                            + " If this persists, check the source's controller, or grant the link's user Describe permission on the cluster");
        }
        growth = new Growth(offset + 1, askedAt);
    }

    private boolean reaches(HostPort broker, long offset) {
        long start = System.nanoTime();
        while (connections.use(broker, MetadataOffsets::offsetOf).orElse(-1) < offset) {
            if (System.nanoTime() - start > TIMEOUT.toNanos()) {
                return false;
            }
            SourceErrors.pause(POLL);
        }
        return true;
    }

    /** The offsets of the brokers that respond; empty if any of them does not report one. */
    private Map<HostPort, Long> offsetsOf(List<HostPort> brokers) {
        Map<HostPort, Long> offsets = new LinkedHashMap<>();
        List<SourceException> failures = new ArrayList<>();
        Outcomes.inParallel(brokers, broker -> connections.use(broker, MetadataOffsets::offsetOf))
                .forEach((broker, answer) -> {
                    switch (answer) {
                        case Outcome.Answered<OptionalLong>(var offset) -> offsets.put(broker, offset.orElse(-1));
                        case Outcome.Failed<OptionalLong>(var failure) -> failures.add(failure);
                    }
                });
        if (offsets.isEmpty()) {
            throw SourceErrors.mostTelling(failures);
        }
        return offsets.values().stream().allMatch(offset -> offset >= 0) ? offsets : Map.of();
    }

    /** With ZooKeeper, and on gokafka, the features epoch is not an offset. */
    static OptionalLong offsetOf(BrokerConnection broker) throws IOException {
        if (!broker.serves(ReadRequest.DESCRIBE_QUORUM) || !broker.serves(ReadRequest.FEATURES)) {
            return OptionalLong.empty();
        }
        ApiVersionsResponseData answer = broker.features();
        boolean isOffset = answer.finalizedFeatures().find(METADATA_VERSION) != null
                && answer.finalizedFeatures().find(Feature.LEVEL) == null;
        return isOffset ? OptionalLong.of(answer.finalizedFeaturesEpoch()) : OptionalLong.empty();
    }

    private static boolean skipsElections(BrokerConnection broker) throws IOException {
        var supported = broker.features().supportedFeatures().find(METADATA_VERSION);
        return supported != null && supported.maxVersion() <= METADATA_VERSION_OF_3_5;
    }
}
