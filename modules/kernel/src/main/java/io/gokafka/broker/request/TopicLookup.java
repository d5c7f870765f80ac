package io.gokafka.broker.request;

import io.gokafka.api.TopicNames;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.hosting.HostedPartitions;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.metadata.UsedOffsets;
import io.gokafka.broker.metadata.control.ClusterMetadata;
import io.gokafka.broker.partition.HostedPartition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Finds the local replica that a request refers to, or reports why there is none.
 *
 * <p>Threading: thread-safe.
 */
final class TopicLookup {
    /** How long a request waits for a partition to be opened. Clients retry after that. */
    private static final Duration OPENING = Duration.ofSeconds(2);

    private final ClusterMetadata metadata;
    private final HostedPartitions hosted;
    private final ClusterDirectory directory;
    private final TopicCreation creation;
    private final MutationCount mutations;
    private final Failures failures;
    private final boolean autoCreate;
    private final LeaderChangeWait leaderChange;
    private final ScheduleTargets scheduleTargets = new ScheduleTargets();

    TopicLookup(
            ClusterMetadata metadata,
            HostedPartitions hosted,
            ClusterDirectory directory,
            TopicCreation creation,
            MutationCount mutations,
            Failures failures,
            boolean autoCreate) {
        this.metadata = metadata;
        this.hosted = hosted;
        this.directory = directory;
        this.creation = creation;
        this.mutations = mutations;
        this.failures = failures;
        this.autoCreate = autoCreate;
        this.leaderChange = new LeaderChangeWait(metadata, hosted);
    }

    /** Returns the local replica, or fails with {@code UNKNOWN_TOPIC}, {@code UNKNOWN_PARTITION} or a redirect to the leader. */
    HostedPartition partition(String name, int partition) {
        return hosted(topicOf(name, partition), partition);
    }

    /** Like {@link #partition(String, int)}, but by topic ID. Fails with {@code UNKNOWN_TOPIC_ID} if the topic no longer exists. */
    HostedPartition partition(UUID id, int partition) {
        ClusterImage.Topic topic = topicOf(id);
        checkNumber(topic, partition);
        return hosted(topic, partition);
    }

    private ClusterImage.Topic topicOf(UUID id) {
        return metadata.image()
                .topic(id)
                .orElseThrow(
                        () -> new RequestException(ErrorCode.UNKNOWN_TOPIC_ID, "topic ID " + id + " does not exist"));
    }

    /** Looks up by topic ID, because a replica of a deleted topic with the same name may still be here. */
    HostedPartition hosted(ClusterImage.Topic topic, int partition) {
        metadata.image().refuseIfNotServed(topic);
        if (hosted.isClosedToClients(topic.id())) {
            throw new RequestException(ErrorCode.NO_LEADER, "topic '" + topic.name() + "' is being deleted");
        }
        return hosted.find(new PartitionKey(topic.id(), partition))
                .orElseThrow(() -> failures.notLeader(directory.leader(topic.name(), partition)));
    }

    /**
     * Like {@link #partition(String, int)}, but waits briefly for a replica that is about to be opened, as after startup, and moves it to
     * the front of the queue. Also waits for {@linkplain LeaderChangeWait a leader change}.
     */
    HostedPartition opened(String name, int partition) throws InterruptedException {
        return opened(topicOf(name, partition), partition);
    }

    /** Like {@link #partition(UUID, int)}, but waits as {@link #opened(String, int)} does. */
    HostedPartition opened(UUID id, int partition) throws InterruptedException {
        ClusterImage.Topic topic = topicOf(id);
        checkNumber(topic, partition);
        return opened(topic, partition);
    }

    private HostedPartition opened(ClusterImage.Topic topic, int partition) throws InterruptedException {
        PartitionKey key = new PartitionKey(topic.id(), partition);
        hosted.await(key, OPENING);
        HostedPartition found = hosted(topic, partition);
        leaderChange.await(key, found.replica());
        return found;
    }

    /** Waits briefly for several partitions to be opened, skipping those that do not exist. */
    void awaitOpened(List<Fetch.Partition> partitions) throws InterruptedException {
        if (hosted.areAllOpen()) {
            return;
        }
        List<PartitionKey> keys = partitions.stream()
                .flatMap(p -> metadata.image().topic(p.topic()).stream()
                        .filter(topic -> p.partition() < topic.partitionCount())
                        .map(topic -> new PartitionKey(topic.id(), p.partition())))
                .toList();
        hosted.await(keys, OPENING);
    }

    /** See {@link LeaderChangeWait#awaitSuccessor}. Skips a partition that has no local replica. */
    void awaitSuccessor(String name, int partition) throws InterruptedException {
        Optional<PartitionKey> key = metadata.image().topic(name).map(topic -> new PartitionKey(topic.id(), partition));
        Optional<HostedPartition> found = key.flatMap(hosted::find);
        if (found.isPresent()) {
            leaderChange.awaitSuccessor(key.orElseThrow(), found.get().replica());
        }
    }

    /** See {@link ScheduleTargets#isolation}. */
    Isolation isolation(String topic, Isolation requested) {
        return scheduleTargets.isolation(metadata.image(), topic, requested);
    }

    UsedOffsets usedOffsets() {
        return metadata.image().usedOffsets();
    }

    /** See {@link ClusterImage#isInternal}. */
    boolean isInternal(String name) {
        return metadata.image().isInternal(name);
    }

    /** The topic of a partition; fails with {@code UNKNOWN_TOPIC} or {@code UNKNOWN_PARTITION}. */
    ClusterImage.Topic topicOf(String name, int partition) {
        ClusterImage.Topic topic = metadata.image().topic(name).orElseThrow(() -> unknown(name));
        checkNumber(topic, partition);
        return topic;
    }

    private static void checkNumber(ClusterImage.Topic topic, int partition) {
        if (partition < 0 || partition >= topic.partitionCount()) {
            throw new RequestException(
                    ErrorCode.UNKNOWN_PARTITION,
                    "partition " + partition + " does not exist; topic '" + topic.name() + "' has "
                            + (topic.partitionCount() == 1
                                    ? "only partition 0"
                                    : "partitions 0 to " + (topic.partitionCount() - 1)));
        }
    }

    /**
     * Returns the topic. If the configuration allows it, creates the topic on first use and waits for it.
     *
     * @param atMost the approximate timeout; if no time is left, a topic that would be created fails with {@code UNAVAILABLE}
     */
    Optional<ClusterImage.Topic> topic(String name, boolean create, RequestContext context, Duration atMost)
            throws InterruptedException {
        Optional<ClusterImage.Topic> known = metadata.image().topic(name);
        if (known.isPresent() || !create || !autoCreate || TopicNames.isInternal(name)) {
            return known;
        }
        TopicNames.problem(name).ifPresent(problem -> {
            throw new RequestException(ErrorCode.INVALID_TOPIC, problem);
        });
        if (!atMost.isPositive()) {
            throw new RequestException(
                    ErrorCode.UNAVAILABLE, "timed out before topic '" + name + "' could be created; try again");
        }
        mutations.countAutomatic(
                context, () -> creation.ensure(new CreateTopic(name, 0, 0, Map.of(), false), context, atMost));
        return metadata.image().topic(name);
    }

    RequestException unknown(String topic) {
        return TopicNames.problem(topic)
                .map(problem -> new RequestException(ErrorCode.INVALID_TOPIC, problem))
                .orElseGet(() -> new RequestException(
                        ErrorCode.UNKNOWN_TOPIC,
                        "topic '" + topic + "' does not exist" + (autoCreate ? "" : ", and auto-create-topics is false")
                                + "; list topics with 'gokafka topics list', or create it with: gokafka topics create "
                                + topic));
    }
}
