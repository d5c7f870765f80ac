package io.gokafka.broker.feature.transaction;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.TransactionMarker;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.WriteMarkers;
import io.gokafka.api.request.WriteMarkers.Marker;
import io.gokafka.broker.hosting.LocalPartitions;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.partition.LocalPartition;
import io.gokafka.broker.peer.PartitionLeader;
import io.gokafka.broker.peer.Peers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Writes transaction markers to local partitions, and sends the rest to their leaders.
 *
 * <p>Threading: thread-safe.
 */
public final class MarkerDelivery implements MarkerSender.Carrier {
    /** A live broker responds within two seconds, even if some of its partitions have not written their markers. */
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(3);

    private final BrokerId self;
    private final LocalPartitions hosted;
    private final Supplier<ClusterImage> image;
    private final PartitionLeader.Leaders leaders;
    private final Peers peers;

    /** Creates a broker's only instance. */
    public MarkerDelivery(
            BrokerId self,
            LocalPartitions hosted,
            Supplier<ClusterImage> image,
            PartitionLeader.Leaders leaders,
            Peers peers) {
        this.self = self;
        this.hosted = hosted;
        this.image = image;
        this.leaders = leaders;
        this.peers = peers;
    }

    @Override
    public Optional<BrokerId> leader(TopicPartition partition) {
        return leaders.leader(partition.topic(), partition.partition());
    }

    @Override
    public List<CompletableFuture<Void>> write(BrokerId broker, List<Marker> markers) throws InterruptedException {
        if (broker.equals(self)) {
            return markers.stream().map(this::write).toList();
        }
        BooleanSupplier leads = () ->
                markers.stream().anyMatch(marker -> leader(marker.partition()).equals(Optional.of(broker)));
        List<Optional<Failure>> failures = peers.askWhile(leads, broker, new WriteMarkers(markers), ATTEMPT_TIMEOUT)
                .failures();
        if (failures.size() != markers.size()) {
            throw new IllegalStateException("broker " + broker + " returned results for " + failures.size() + " of "
                    + markers.size() + " markers");
        }
        return failures.stream().map(MarkerDelivery::answered).toList();
    }

    private static CompletableFuture<Void> answered(Optional<Failure> failure) {
        return failure.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(failure.get().toException());
    }

    /**
     * Writes a marker to a partition that this broker leads. See {@link LocalPartition#endTransaction} for the errors. Does not block, so a
     * marker that waits its turn in a throttled partition does not delay the others.
     */
    public CompletableFuture<Void> write(Marker marker) {
        return CompletableFuture.completedFuture(marker).thenComposeAsync(this::end, Thread::startVirtualThread);
    }

    private CompletableFuture<Void> end(Marker marker) {
        return partition(marker)
                .endTransaction(new TransactionMarker(
                        marker.producer().id(),
                        marker.producer().epoch(),
                        marker.commits(),
                        marker.coordinatorTerm(),
                        marker.number()));
    }

    private LocalPartition partition(Marker marker) {
        TopicPartition name = marker.partition();
        UUID topic = marker.topicId()
                .or(() -> image.get().topic(name.topic()).map(ClusterImage.Topic::id))
                .orElseThrow(() ->
                        new RequestException(ErrorCode.UNKNOWN_TOPIC, "topic '" + name.topic() + "' does not exist"));
        if (image.get().topic(topic).isEmpty()) {
            throw new RequestException(ErrorCode.UNKNOWN_TOPIC_ID, "unknown topic ID " + topic);
        }
        return hosted.find(new PartitionKey(topic, name.partition()))
                .orElseThrow(() -> new RequestException(
                        ErrorCode.NOT_LEADER, "this broker is not the leader for partition " + name));
    }
}
