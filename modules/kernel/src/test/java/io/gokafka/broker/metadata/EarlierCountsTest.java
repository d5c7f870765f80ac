package io.gokafka.broker.metadata;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerId;
import io.gokafka.broker.metadata.ClusterImage.Topic;
import io.gokafka.broker.metadata.ClusterRecord.PartitionsAdded;
import io.gokafka.broker.metadata.ClusterRecord.TopicCreated;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class EarlierCountsTest {
    private static final UUID ID = new UUID(1, 2);

    private static List<List<BrokerId>> voters(int partitions, String broker) {
        return Collections.nCopies(partitions, List.of(new BrokerId(broker)));
    }

    @Test
    void aSnapshotKeepsTheCountsThatATopicHad() {
        Topic topic = new Topic(new TopicCreated("orders", ID, 1, Map.of(), voters(2, "a")));
        topic = TopicChanges.add(topic, new PartitionsAdded(ID, 1, voters(1, "b")));
        topic = TopicChanges.add(topic, new PartitionsAdded(ID, 1, voters(4, "c")));
        assertEquals(List.of(2, 3), topic.earlierCounts());

        List<ClusterRecord> records = TopicChanges.of(topic);
        Topic restored = new Topic((TopicCreated) records.getFirst());
        for (ClusterRecord record : records.subList(1, records.size())) {
            restored = TopicChanges.add(restored, (PartitionsAdded) record);
        }
        assertEquals(topic, restored);
    }
}
