package io.gokafka.broker.metadata.control;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.ReassignPartition;
import io.gokafka.broker.config.BrokerConfig.TopicDefaults;
import io.gokafka.broker.config.ConsumerTimes;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.ClusterState;
import io.gokafka.broker.metadata.Records;
import io.gokafka.broker.metadata.decision.ClusterDecisions;
import io.gokafka.broker.metadata.decision.DiskRoom;
import io.gokafka.broker.metadata.decision.ReassignmentDecisions;
import io.gokafka.broker.metadata.decision.RemovalDecisions;
import io.gokafka.broker.metadata.decision.TopicDecisions;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.common.request.JoinCluster;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The real metadata and its real decisions, without a log. For tests in other packages. */
public final class MetadataInMemory {
    private static final TopicDefaults DEFAULTS = new TopicDefaults(true, 1, 3, 2, 2, ConsumerTimes.defaults());

    private final ClusterState state = new ClusterState();

    public ClusterImage image() {
        return state.view();
    }

    public void append(List<ClusterRecord> records) {
        Records.replay(state, ClusterDecisions.decision(records, true));
    }

    /** A broker joins that knows levels up to {@code known}. */
    public void join(BrokerId id, FeatureLevel known) {
        int number = state.nextNumber();
        JoinCluster request = new JoinCluster(
                id,
                Records.uuid(number),
                Records.endpoints(number),
                Optional.empty(),
                known.number(),
                Optional.empty(),
                Optional.empty());
        Records.replay(state, ClusterDecisions.join(state, request));
    }

    public void create(CreateTopic request, Set<BrokerId> reachable) {
        Records.replay(
                state,
                OperatorPlacements.add(
                        state, request, TopicDecisions.create(state, request, reachable, DEFAULTS, false)));
    }

    public void reassign(ReassignPartition request) {
        Records.replay(state, OperatorPlacements.add(state, request, ReassignmentDecisions.reassign(state, request)));
    }

    /** Completes the moves whose new replicas are all on reachable brokers. */
    public void completeMoves(Set<BrokerId> reachable) {
        Map<ClusterImage.PartitionKey, List<BrokerId>> voters = new HashMap<>();
        for (ClusterImage.Topic topic : image().topics().values()) {
            for (int p = 0; p < topic.partitionCount(); p++) {
                ClusterImage.Placement now = topic.placements().get(p);
                if (now.replicas().stream()
                        .allMatch(b -> reachable.contains(b) || now.from().contains(b))) {
                    voters.put(new ClusterImage.PartitionKey(topic.id(), p), now.replicas());
                }
            }
        }
        append(ReassignmentDecisions.completed(image(), voters));
    }

    /** Removes a broker as {@code brokers remove} does, with moves that complete at once. */
    public void remove(BrokerId id, Set<BrokerId> reachable) {
        append(RemovalDecisions.drain(image(), id, reachable, new DiskRoom(image(), Map.of())));
        completeMoves(reachable);
        append(RemovalDecisions.complete(image(), id));
    }

    /** Replaces the state by its own snapshot. */
    public void restart() {
        state.restore(state.image());
    }
}
