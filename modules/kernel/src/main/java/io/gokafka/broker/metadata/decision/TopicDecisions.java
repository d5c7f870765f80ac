package io.gokafka.broker.metadata.decision;

import static io.gokafka.broker.metadata.decision.ClusterDecisions.decision;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicNames;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.config.BrokerConfig.TopicDefaults;
import io.gokafka.broker.config.TopicKeys;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.ClusterRecord.PartitionsAdded;
import io.gokafka.broker.metadata.ClusterRecord.TopicCreated;
import io.gokafka.broker.metadata.ClusterRecord.TopicDeleted;
import io.gokafka.broker.metadata.ClusterState;
import io.gokafka.broker.metadata.TopicGuards;
import io.gokafka.broker.metadata.TopicIds;
import io.gokafka.broker.metadata.UsedOffsets;
import io.gokafka.broker.state.Decision;
import io.gokafka.broker.topic.TopicSetting;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/** Validates requests to create, grow and delete topics, and turns them into metadata records. */
public final class TopicDecisions {
    private TopicDecisions() {}

    /** Creates a topic with the requested assignment, or else on the brokers with the fewest replicas. */
    public static Decision<TopicCreated> create(
            ClusterState state,
            CreateTopic request,
            Set<BrokerId> reachable,
            TopicDefaults defaults,
            boolean internal) {
        ClusterImage image = state.view();
        checkName(image, request.name(), internal);
        List<List<BrokerId>> replicas = request.assignments().isEmpty()
                ? place(image, request, reachable, defaults)
                : assigned(image, request, reachable);
        int factor = request.assignments().isEmpty()
                ? factor(request, defaults)
                : replicas.getFirst().size();
        ConfigDecisions.check(request.name(), request.configs(), image);
        TopicCreated topic = new TopicCreated(
                request.name(),
                TopicIds.create(request.name()),
                factor,
                TopicSetting.stored(request.configs()),
                replicas);
        return request.validateOnly() ? Decision.unchanged(topic) : decision(List.of(topic), topic);
    }

    private static void checkName(ClusterImage image, String name, boolean internal) {
        TopicNames.problem(name).ifPresent(problem -> {
            throw new RequestException(ErrorCode.INVALID_TOPIC, problem);
        });
        if (!internal && TopicNames.isInternal(name)) {
            throw new RequestException(
                    ErrorCode.INTERNAL_TOPIC,
                    "topic name '" + name + "' is reserved for internal use: choose a different name");
        }
        if (image.topics().containsKey(name)) {
            throw new RequestException(ErrorCode.TOPIC_EXISTS, "topic '" + name + "' already exists");
        }
        String inMetrics = inMetrics(name);
        image.topics().keySet().stream()
                .filter(other -> inMetrics(other).equals(inMetrics))
                .findFirst()
                .ifPresent(other -> {
                    throw new RequestException(
                            ErrorCode.INVALID_TOPIC,
                            "topic '" + name + "' collides with the existing topic '" + other
                                    + "': the names differ only in '.' and '_', which metrics cannot distinguish");
                });
    }

    private static String inMetrics(String topic) {
        return topic.replace('.', '_');
    }

    private static List<List<BrokerId>> place(
            ClusterImage image, CreateTopic request, Set<BrokerId> reachable, TopicDefaults defaults) {
        int partitions = request.partitions() == 0 ? defaults.partitions() : request.partitions();
        checkPartitions(partitions);
        List<BrokerId> candidates = candidates(image);
        int asked = request.replicationFactor();
        if (asked < 0) {
            throw new RequestException(
                    ErrorCode.INVALID_REPLICATION_FACTOR, "the replication factor must be at least 1, not " + asked);
        }
        if (asked > candidates.size()) {
            throw new RequestException(
                    ErrorCode.INVALID_REPLICATION_FACTOR,
                    "replication factor " + asked + " is larger than the number of available brokers ("
                            + candidates.size() + ")");
        }
        return placement(image, reachable, factor(request, defaults)).place(partitions, factor(request, defaults));
    }

    /** The default factor may exceed the number of brokers. The missing replicas are added as more brokers join. */
    private static int factor(CreateTopic request, TopicDefaults defaults) {
        return request.replicationFactor() == 0 ? defaults.replicationFactor() : request.replicationFactor();
    }

    private static void checkPartitions(int partitions) {
        if (partitions < 1 || partitions > TopicKeys.MAX_PARTITIONS) {
            throw new RequestException(
                    ErrorCode.INVALID_PARTITIONS,
                    "the number of partitions must be between 1 and " + TopicKeys.MAX_PARTITIONS + ", not "
                            + partitions);
        }
    }

    /** The members that are not being removed, including those that are down. */
    public static List<BrokerId> candidates(ClusterImage image) {
        return image.brokers().stream()
                .filter(broker -> !broker.draining())
                .map(ClusterRecord.BrokerRegistered::id)
                .toList();
    }

    /** Uses brokers that are down only when too few are up. A new partition needs a majority of its replicas to get a leader. */
    private static ReplicaPlacement placement(ClusterImage image, Set<BrokerId> reachable, int factor) {
        List<BrokerId> candidates = candidates(image);
        long up = candidates.stream().filter(reachable::contains).count();
        if (2 * up <= Math.min(factor, candidates.size())) {
            throw new RequestException(
                    ErrorCode.UNAVAILABLE,
                    "only " + up + " of " + candidates.size()
                            + " brokers can currently accept partitions, which is not a majority of the replicas; try again");
        }
        return new ReplicaPlacement(image, candidates).preferring(reachable::contains);
    }

    private static List<List<BrokerId>> assigned(ClusterImage image, CreateTopic request, Set<BrokerId> reachable) {
        if (request.partitions() != 0 || request.replicationFactor() != 0) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "the number of partitions and the replication factor cannot be combined with a manual replica assignment");
        }
        checkPartitions(request.assignments().size());
        AssignmentRules.checkNew(
                image, request.assignments(), request.assignments().getFirst().size(), reachable);
        return request.assignments();
    }

    /** Gives a topic more partitions. */
    public static Decision<CreatePartitions.Result> addPartitions(
            ClusterState state,
            CreatePartitions request,
            Set<BrokerId> reachable,
            Consumer<PartitionsAdded> checkRoom) {
        PartitionsAdded change = addition(state.view(), request, reachable);
        checkRoom.accept(change);
        return decision(request.validateOnly() ? List.of() : List.of(change), new CreatePartitions.Result());
    }

    /** Places the partitions that a request adds. */
    private static PartitionsAdded addition(ClusterImage image, CreatePartitions request, Set<BrokerId> reachable) {
        ClusterImage.Topic topic = changeable(image, request.topic());
        int added = request.total() - topic.partitionCount();
        if (added == 0) {
            throw new RequestException(
                    ErrorCode.INVALID_PARTITIONS,
                    "topic '" + topic.name() + "' already has " + count(request.total(), "partition"));
        }
        if (added < 0) {
            throw new RequestException(
                    ErrorCode.INVALID_PARTITIONS,
                    "topic '" + topic.name() + "' currently has " + count(topic.partitionCount(), "partition") + "; "
                            + request.total() + " would not be an increase");
        }
        checkPartitions(request.total());
        return new PartitionsAdded(
                topic.id(), factorOfNew(topic), replicasOfNew(image, topic, request, added, reachable));
    }

    private static String count(int count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    /** New partitions take the first partition's replication factor, or the target of its reassignment if that is higher. */
    private static int factorOfNew(ClusterImage.Topic topic) {
        ClusterImage.Placement first = topic.placements().getFirst();
        return Math.max(first.factor(), first.replicas().size());
    }

    private static List<List<BrokerId>> replicasOfNew(
            ClusterImage image,
            ClusterImage.Topic topic,
            CreatePartitions request,
            int added,
            Set<BrokerId> reachable) {
        if (request.assignments().isEmpty()) {
            return placement(image, reachable, factorOfNew(topic)).of(topic).place(added, factorOfNew(topic));
        }
        if (request.assignments().size() != added) {
            throw AssignmentRules.refused("topic '" + topic.name() + "' would get "
                    + count(added, "more partition") + ", but the request has "
                    + count(request.assignments().size(), "assignment"));
        }
        AssignmentRules.checkNew(image, request.assignments(), topic.replicas(0).size(), reachable);
        return request.assignments();
    }

    /** Deletes a {@linkplain #deletable deletable} topic, and remembers the ends of its partitions. */
    public static Decision<Boolean> delete(ClusterState state, DeleteTopic request, List<Long> ends) {
        ClusterImage.Topic topic = deletable(state, request);
        List<ClusterRecord> changes = new ArrayList<>(UsedOffsets.onDeletion(state.view(), topic, ends));
        changes.add(new TopicDeleted(topic.id()));
        return decision(changes, true);
    }

    /** The topic to delete. Fails if it is protected, or if the request carries the id of an earlier topic with the same name. */
    public static ClusterImage.Topic deletable(ClusterState state, DeleteTopic request) {
        ClusterImage.Topic topic = changeable(state.view(), request.name());
        UUID found = topic.id();
        if (request.id().filter(meant -> !meant.equals(found)).isPresent()) {
            throw new RequestException(
                    ErrorCode.UNKNOWN_TOPIC,
                    "topic '" + request.name() + "' with ID " + request.id().get()
                            + " no longer exists; a different topic now has that name");
        }
        TopicGuards.checkDelete(state.view(), topic);
        DeletionGuards.checkTopic(state.view(), topic);
        return topic;
    }

    /** A topic that clients may change; fails with {@code UNKNOWN_TOPIC} or {@code INTERNAL_TOPIC}. */
    static ClusterImage.Topic changeable(ClusterImage image, String name) {
        if (image.isInternal(name)) {
            throw new RequestException(
                    ErrorCode.INTERNAL_TOPIC, "topic '" + name + "' is internal and cannot be changed or deleted");
        }
        return known(image, name);
    }

    /** A topic; fails with {@code UNKNOWN_TOPIC}. */
    public static ClusterImage.Topic known(ClusterImage image, String name) {
        return image.topic(name)
                .orElseThrow(() -> new RequestException(
                        ErrorCode.UNKNOWN_TOPIC, "topic '" + name + "' does not exist; see 'gokafka topics list'"));
    }
}
