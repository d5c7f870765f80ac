package io.gokafka.broker.request;

import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.hosting.InternalTopic;
import io.gokafka.broker.hosting.InternalTopics;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord.TopicCreated;
import io.gokafka.broker.metadata.control.ClusterMetadata;
import io.gokafka.broker.peer.MetadataLeader;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Creates topics and partitions, and waits until they are usable, meaning that all healthy brokers know their leaders.
 *
 * <p>Threading: thread-safe; calls block.
 */
public final class TopicCreation implements BlockingHandler<CreateTopic, CreateTopic.Result> {
    /** The timeout for callers that can wait as long as it takes: first for a metadata leader, and then for the partition leaders. */
    static final Duration TIMEOUT = Duration.ofSeconds(25);

    private static final Duration USABLE_WITHIN = Duration.ofSeconds(10);

    private final ClusterMetadata metadata;
    private final MetadataLeader leader;
    private final MetadataBarrier barrier;
    private final ClusterDirectory directory;
    private final InternalTopics internalTopics;

    TopicCreation(
            ClusterMetadata metadata,
            MetadataLeader leader,
            MetadataBarrier barrier,
            ClusterDirectory directory,
            InternalTopics internalTopics) {
        this.internalTopics = internalTopics;
        this.metadata = metadata;
        this.leader = leader;
        this.barrier = barrier;
        this.directory = directory;
    }

    @Override
    public CreateTopic.Result answer(CreateTopic request, RequestContext context) throws InterruptedException {
        CreateTopic.Result created = leader.apply(request, () -> createHere(request), context);
        if (request.validateOnly()) {
            return created;
        }
        awaitUsable(request.name(), 1, context, USABLE_WITHIN);
        return metadata.image()
                .topic(request.name())
                .map(topic -> new CreateTopic.Result(directory.describe(topic)))
                .orElse(created);
    }

    /** Creates a topic if it does not exist, taking no longer than roughly {@code atMost}. */
    void ensure(CreateTopic request, RequestContext context, Duration atMost) throws InterruptedException {
        ensure(request, () -> createHere(request), context, atMost);
    }

    /**
     * Creates a feature's internal topic if it does not exist. The metadata leader chooses the partition count.
     *
     * @throws RequestException {@code UNSUPPORTED} if none of this broker's features owns the topic, or the cluster's feature level is too
     *     low
     */
    public void ensureInternal(String name, RequestContext context) throws InterruptedException {
        InternalTopic topic = internalTopics.require(name);
        ensure(
                new CreateTopic(name, 0, 0, Map.of(), false),
                () -> metadata.createInternalTopic(name, topic.partitions(), topic.since(), topic.purpose())
                        .thenApply(this::planned),
                context,
                TIMEOUT);
    }

    private void ensure(
            CreateTopic request,
            Supplier<CompletableFuture<CreateTopic.Result>> here,
            RequestContext context,
            Duration atMost)
            throws InterruptedException {
        Deadline deadline = Deadline.in(atMost);
        try {
            leader.apply(request, here, context, atMost);
        } catch (RequestException e) {
            if (e.code() == ErrorCode.INTERNAL_TOPIC) {
                // The leader mistook this broker for a client, because it does not have the new cluster secret yet.
                throw new RequestException(
                        ErrorCode.UNAVAILABLE,
                        "topic '" + request.name() + "' cannot be created until this broker has caught up with the"
                                + " cluster metadata; try again");
            }
            if (e.code() != ErrorCode.TOPIC_EXISTS) {
                throw e;
            }
        }
        Duration left = deadline.remaining();
        awaitUsable(request.name(), 1, context, left.compareTo(USABLE_WITHIN) < 0 ? left : USABLE_WITHIN);
    }

    /** Adds partitions to a topic. */
    CreatePartitions.Result addPartitions(CreatePartitions request, RequestContext context)
            throws InterruptedException {
        CreatePartitions.Result added = leader.apply(request, () -> metadata.addPartitions(request), context);
        if (!request.validateOnly()) {
            awaitUsable(request.topic(), request.total(), context, USABLE_WITHIN);
        }
        return added;
    }

    private CompletableFuture<CreateTopic.Result> createHere(CreateTopic request) {
        return metadata.createTopic(request).thenApply(this::planned);
    }

    private CreateTopic.Result planned(TopicCreated topic) {
        return new CreateTopic.Result(directory.describe(new ClusterImage.Topic(topic)));
    }

    /** Looks for leaders wherever they appear first: in this broker's own replicas or in the metadata. */
    private void awaitUsable(String name, int partitions, RequestContext context, Duration within)
            throws InterruptedException {
        Deadline deadline = Deadline.in(within);
        if (!metadata.await(image -> has(image, name, partitions), within)) {
            throw new RequestException(
                    ErrorCode.TIMEOUT,
                    "topic '" + name
                            + "' was created or changed, but this broker has not seen the change yet; try again");
        }
        while (!deadline.passed() && !hasLeaders(name)) {
            metadata.await(image -> hasLeaders(name), Duration.ofMillis(20));
        }
        // Other brokers cannot learn of leaders that do not exist, for example if the assigned brokers are down.
        Optional<UUID> led =
                metadata.image().topic(name).filter(directory::isLed).map(ClusterImage.Topic::id);
        barrier.await(context, led.map(Set::of).orElse(Set.of()));
    }

    private static boolean has(ClusterImage image, String name, int partitions) {
        return image.topic(name).filter(t -> t.partitionCount() >= partitions).isPresent();
    }

    private boolean hasLeaders(String name) {
        return metadata.image().topic(name).map(directory::isLed).orElse(true);
    }
}
