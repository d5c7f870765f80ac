package io.gokafka.broker.request;

import io.gokafka.api.BrokerInfo;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.peer.PeerRequest;
import io.gokafka.broker.state.FeatureLevel;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * Deletes topics, and records their end offsets so that a restore does not reuse them. The brokers stop serving the topic before they report its
 * ends, so no consumer gets past those. A broker that does not respond cannot block the deletion. Thread-safe.
 */
final class TopicDeletion {
    private static final System.Logger LOG = System.getLogger(TopicDeletion.class.getName());
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** If the deletion fails, the brokers serve the topic again after this time. */
    private static final Duration CLOSED_FOR = Duration.ofSeconds(5);

    /** The response has the end of each partition, or 0 where the broker has no replica. */
    private static final PeerRequest<UUID, List<Long>> CLOSE = new PeerRequest<>(
            "topics.close",
            new PeerRequest.Codec<>(TopicDeletion::writeId, in -> new UUID(in.readLong(), in.readLong())),
            new PeerRequest.Codec<>(TopicDeletion::writeEnds, TopicDeletion::readEnds));

    private final KernelServices kernel;

    TopicDeletion(KernelServices kernel) {
        this.kernel = kernel;
        kernel.router().addBlocking(CLOSE, (topic, _) -> closeHere(topic));
    }

    DeleteTopic.Result delete(DeleteTopic request, RequestContext context) throws InterruptedException {
        return kernel.barrier().change(request, () -> deleteAsLeader(request), context);
    }

    private CompletableFuture<DeleteTopic.Result> deleteAsLeader(DeleteTopic request) {
        return kernel.metadata()
                .checkDeletion(request)
                .thenComposeAsync(
                        topic -> kernel.metadata()
                                .deleteTopic(new DeleteTopic(topic.name(), Optional.of(topic.id())), close(topic)),
                        Thread::startVirtualThread)
                .thenApply(_ -> new DeleteTopic.Result());
    }

    /** Asks every broker, because a partition's leader may have just changed or may be a replica that is moving away. */
    private List<Long> close(ClusterImage.Topic topic) {
        if (!kernel.metadata().image().level().includes(FeatureLevel.REMOVALS)) {
            return List.of();
        }
        Map<Integer, Long> ends = new ConcurrentHashMap<>();
        List<BrokerInfo> brokers =
                kernel.directory().brokers().stream().filter(BrokerInfo::alive).toList();
        try {
            ClusterCaller.forEach(brokers, broker -> {
                try {
                    List<Long> reported = CLOSE.ask(
                            topic.id(), call -> kernel.caller().askWhileReachable(broker.id(), call, TIMEOUT));
                    IntStream.range(0, reported.size())
                            .forEach(partition -> ends.merge(partition, reported.get(partition), Math::max));
                } catch (RequestException e) {
                    LOG.log(
                            System.Logger.Level.INFO,
                            "Deleting topic {0} without its end offsets from broker {1}: {2}",
                            topic.name(),
                            broker.id(),
                            e.getMessage());
                }
            });
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return IntStream.range(0, topic.partitionCount())
                .mapToObj(partition -> ends.getOrDefault(partition, 0L))
                .toList();
    }

    private List<Long> closeHere(UUID topic) {
        kernel.hosted().closeToClients(topic, CLOSED_FOR);
        int count = kernel.metadata()
                .image()
                .topic(topic)
                .map(ClusterImage.Topic::partitionCount)
                .orElse(0);
        return IntStream.range(0, count)
                .mapToObj(partition -> kernel.hosted()
                        .find(new ClusterImage.PartitionKey(topic, partition))
                        .filter(hosted -> hosted.replica().fault().isEmpty())
                        .map(hosted -> hosted.replica().log().bounds().endOffset())
                        .orElse(0L))
                .toList();
    }

    private static void writeId(UUID id, DataOutput out) throws IOException {
        out.writeLong(id.getMostSignificantBits());
        out.writeLong(id.getLeastSignificantBits());
    }

    private static void writeEnds(List<Long> ends, DataOutput out) throws IOException {
        out.writeInt(ends.size());
        for (long end : ends) {
            out.writeLong(end);
        }
    }

    private static List<Long> readEnds(DataInput in) throws IOException {
        List<Long> ends = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            ends.add(in.readLong());
        }
        return ends;
    }
}
