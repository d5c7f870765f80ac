package io.gokafka.broker.metadata;

import io.gokafka.api.BrokerId;
import io.gokafka.broker.metadata.ClusterImage.Placement;
import io.gokafka.broker.metadata.ClusterImage.Topic;
import io.gokafka.broker.metadata.ClusterRecord.PartitionsAdded;
import io.gokafka.broker.metadata.ClusterRecord.ReplicasAssigned;
import io.gokafka.broker.metadata.ClusterRecord.ReplicasMoved;
import io.gokafka.broker.metadata.ClusterRecord.TopicConfigured;
import io.gokafka.broker.metadata.ClusterRecord.TopicCreated;
import io.gokafka.broker.topic.LoweredDelay;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Applies metadata records to a topic, and converts a topic back into records for a snapshot. Pure. */
final class TopicChanges {
    private TopicChanges() {}

    static Topic add(Topic topic, PartitionsAdded change) {
        TopicCreated old = topic.definition();
        List<List<BrokerId>> voters = new ArrayList<>(old.initialVoters());
        List<Placement> placements = new ArrayList<>(topic.placements());
        for (List<BrokerId> added : change.initialVoters()) {
            voters.add(added);
            placements.add(new Placement(added, change.replicationFactor(), List.of()));
        }
        TopicCreated definition =
                new TopicCreated(old.name(), old.id(), old.replicationFactor(), old.configs(), voters);
        List<Integer> counts = new ArrayList<>(topic.earlierCounts());
        counts.add(topic.partitionCount());
        return new Topic(definition, placements, topic.loweredDelay(), counts);
    }

    static Topic configure(Topic topic, TopicConfigured change) {
        TopicCreated old = topic.definition();
        TopicCreated definition =
                new TopicCreated(old.name(), old.id(), old.replicationFactor(), change.configs(), old.initialVoters());
        return new Topic(definition, topic.placements(), topic.loweredDelay(), topic.earlierCounts());
    }

    static Topic lowerDelay(Topic topic, ClusterRecord.DelayLowered change) {
        return new Topic(
                topic.definition(),
                topic.placements(),
                topic.loweredDelay().then(change.delay()),
                topic.earlierCounts());
    }

    static Topic assign(Topic topic, ReplicasAssigned change) {
        return place(topic, change.partition(), old -> new Placement(change.replicas(), old.factor(), old.from()));
    }

    static Topic move(Topic topic, ReplicasMoved change) {
        return place(
                topic, change.partition(), old -> new Placement(change.replicas(), change.factor(), change.from()));
    }

    /** Returns the topic unchanged if the partition does not exist. */
    private static Topic place(Topic topic, int partition, UnaryOperator<Placement> operation) {
        if (partition < 0 || partition >= topic.partitionCount()) {
            return topic;
        }
        List<Placement> placements = new ArrayList<>(topic.placements());
        placements.set(partition, operation.apply(placements.get(partition)));
        return new Topic(topic.definition(), placements, topic.loweredDelay(), topic.earlierCounts());
    }

    /** A snapshot repeats each addition of partitions, which preserves the earlier counts. */
    private static List<ClusterRecord> creationAndGrowth(Topic topic) {
        TopicCreated now = topic.definition();
        List<Integer> counts = new ArrayList<>(topic.earlierCounts());
        counts.add(topic.partitionCount());
        List<List<BrokerId>> voters = now.initialVoters();
        List<ClusterRecord> records = new ArrayList<>();
        records.add(new TopicCreated(
                now.name(), now.id(), now.replicationFactor(), now.configs(), voters.subList(0, counts.getFirst())));
        for (int i = 1; i < counts.size(); i++) {
            records.add(new PartitionsAdded(
                    now.id(), now.replicationFactor(), voters.subList(counts.get(i - 1), counts.get(i))));
        }
        return records;
    }

    /** The records that rebuild a topic in a snapshot. */
    static List<ClusterRecord> of(Topic topic) {
        List<ClusterRecord> records = creationAndGrowth(topic);
        if (!topic.loweredDelay().equals(LoweredDelay.NEVER)) {
            records.add(new ClusterRecord.DelayLowered(topic.id(), topic.loweredDelay()));
        }
        Topic created = new Topic(topic.definition());
        for (int p = 0; p < topic.partitionCount(); p++) {
            Placement now = topic.placements().get(p);
            if (!now.equals(created.placements().get(p))) {
                records.add(new ReplicasMoved(topic.id(), p, now.replicas(), now.factor(), now.from()));
            }
        }
        return records;
    }
}
