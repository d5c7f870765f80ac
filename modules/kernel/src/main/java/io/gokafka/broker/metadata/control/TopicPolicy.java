package io.gokafka.broker.metadata.control;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.AlterBrokerConfig;
import io.gokafka.api.request.AlterReplicationFactor;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.ReassignPartition;
import io.gokafka.broker.config.BrokerConfig.TopicDefaults;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord.TopicCreated;
import io.gokafka.broker.metadata.ClusterRecordCodec;
import io.gokafka.broker.metadata.ClusterState;
import io.gokafka.broker.metadata.TopicGuards;
import io.gokafka.broker.metadata.decision.BrokerConfigDecisions;
import io.gokafka.broker.metadata.decision.BulkMoveDecisions;
import io.gokafka.broker.metadata.decision.ClusterDecisions;
import io.gokafka.broker.metadata.decision.ConfigDecisions;
import io.gokafka.broker.metadata.decision.CopyDecisions;
import io.gokafka.broker.metadata.decision.ReassignmentDecisions;
import io.gokafka.broker.metadata.decision.TieringRules;
import io.gokafka.broker.metadata.decision.TopicDecisions;
import io.gokafka.broker.state.Decision;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.state.StateRecord;
import io.gokafka.broker.topic.TopicConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Defines which guards, limits and feature checks apply to each way of creating or changing a topic. Each method returns the decision or
 * throws the first rejection.
 *
 * <p>Threading: decisions run on the state machine's thread and never block.
 */
final class TopicPolicy {
    private final TopicDefaults defaults;
    private final TopicConfig.Retention retention;
    private final Supplier<Set<BrokerId>> reachable;
    private volatile PartitionLimit partitionLimit = PartitionLimit.unbounded();
    private volatile boolean hasObjectStore;

    TopicPolicy(TopicDefaults defaults, TopicConfig.Retention retention, Supplier<Set<BrokerId>> reachable) {
        this.defaults = defaults;
        this.retention = retention;
        this.reachable = reachable;
    }

    void limitPartitions(PartitionLimit limit) {
        partitionLimit = limit;
    }

    void allowTiering() {
        hasObjectStore = true;
    }

    boolean hasObjectStore() {
        return hasObjectStore;
    }

    void checkRoomForReplicas(ClusterImage image, long added) {
        partitionLimit.checkTotal(image, added);
    }

    Decision<TopicCreated> createTopic(ClusterState state, CreateTopic request) {
        TopicGuards.checkCreate(state.view(), request.name());
        Decision<TopicCreated> created = create(state, request);
        ConfigDecisions.checkNewValues(Map.of(), request.configs(), state.view().brokerConfigs(), retention);
        return OperatorPlacements.add(state, request, plans(state).created(withinLimit(state, created)));
    }

    Decision<Boolean> checkCopy(ClusterState state, CreateTopic request) {
        var _ = create(state, request);
        return Decision.unchanged(true);
    }

    Decision<TopicCreated> createCopy(ClusterState state, CreateTopic request, UUID owner, Optional<UUID> sourceTopic) {
        return withinLimit(
                state,
                CopyDecisions.create(state, owner, sourceTopic, plans(state).created(create(state, request))));
    }

    Decision<TopicCreated> createCopyOnFewerBrokers(
            ClusterState state, CreateTopic request, UUID owner, UUID storedTopic, List<Long> storedEnds) {
        int brokers = Math.max(1, TopicDecisions.candidates(state.view()).size());
        CreateTopic possible = new CreateTopic(
                request.name(),
                request.partitions(),
                Math.min(request.replicationFactor(), brokers),
                request.configs(),
                false);
        TopicCreated placed = create(state, possible).answer();
        TopicCreated topic = new TopicCreated(
                placed.name(), placed.id(), request.replicationFactor(), placed.configs(), placed.initialVoters());
        List<StateRecord> records = new ArrayList<>(CopyDecisions.create(
                        state, owner, Optional.of(storedTopic), ClusterDecisions.decision(List.of(topic), topic))
                .records());
        if (state.level().includes(FeatureLevel.REMOVALS)) {
            records.add(
                    ClusterRecordCodec.encode(state.view().usedOffsets().onRestore(topic, storedTopic, storedEnds)));
        }
        return new Decision<>(records, topic);
    }

    Decision<CreatePartitions.Result> addPartitions(ClusterState state, CreatePartitions request) {
        state.view().topic(request.topic()).ifPresent(topic -> TopicGuards.checkAddPartitions(state.view(), topic));
        return OperatorPlacements.add(state, request, grow(state, request));
    }

    Decision<CreatePartitions.Result> growCopy(ClusterState state, UUID topic, int total) {
        return CopyDecisions.grow(state, topic, total, request -> grow(state, request));
    }

    Decision<ReassignPartition.Result> reassign(ClusterState state, ReassignPartition request) {
        return OperatorPlacements.add(
                state, request, plans(state).moved(request, ReassignmentDecisions.reassign(state, request)));
    }

    Decision<AlterReplicationFactor.Result> alterReplicationFactor(ClusterState state, AlterReplicationFactor request) {
        Decision<AlterReplicationFactor.Result> planned = BulkMoveDecisions.alter(state, request, reachable.get());
        partitionLimit.checkMoves(
                state.view(), request.topic(), planned.answer().moves());
        return plans(state).moved(request, planned);
    }

    Decision<AlterBrokerConfig.Result> alterDefaults(ClusterState state, AlterBrokerConfig request) {
        return plans(state).inherited(request, BrokerConfigDecisions.alter(state, request));
    }

    Decision<AlterTopicConfig.Result> alterConfig(ClusterState state, AlterTopicConfig request, long nowMillis) {
        return ConfigDecisions.alter(state, request, retention, nowMillis, hasObjectStore);
    }

    private Decision<TopicCreated> create(ClusterState state, CreateTopic request) {
        Decision<TopicCreated> created = TopicDecisions.create(state, request, reachable.get(), defaults, false);
        TieringRules.checkChange(Map.of(), request.configs(), hasObjectStore);
        return created;
    }

    private Decision<TopicCreated> withinLimit(ClusterState state, Decision<TopicCreated> created) {
        partitionLimit.check(
                state.view(), created.answer().name(), created.answer().initialVoters());
        return created;
    }

    private Decision<CreatePartitions.Result> grow(ClusterState state, CreatePartitions request) {
        Decision<CreatePartitions.Result> placed = TopicDecisions.addPartitions(
                state,
                request,
                reachable.get(),
                added -> partitionLimit.check(state.view(), request.topic(), added.initialVoters()));
        return plans(state).grown(request, placed);
    }

    private PlanChecks plans(ClusterState state) {
        return new PlanChecks(state.view(), retention);
    }
}
