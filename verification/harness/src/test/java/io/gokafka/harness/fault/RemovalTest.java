package io.gokafka.harness.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.Metadata;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RemovalTest {
    private static final BrokerId LOST = new BrokerId("lost");
    private static final BrokerId A = new BrokerId("a");
    private static final BrokerId B = new BrokerId("b");

    private static Metadata.Topic topic(String name, Optional<BrokerId> leader, BrokerId... voters) {
        return new Metadata.Topic(
                name,
                new UUID(1, 2),
                3,
                Map.of(),
                List.of(new Metadata.Partition(0, leader, 1, List.of(voters), List.of())),
                0);
    }

    private static Set<TopicPartition> stuck(Metadata.Topic topic) {
        return Removal.stuck(LOST, Map.of(A, List.of(topic)));
    }

    @Test
    void partitionsOfTopicsThatComeAndGoAreStuckWithoutALeaderWhereTheLostBrokerVotes() {
        assertEquals(Set.of(new TopicPartition("churn-1", 0)), stuck(topic("churn-1", Optional.empty(), LOST, A, B)));
        Stream.of(
                        stuck(topic("churn-1", Optional.empty(), A, B)),
                        stuck(topic("churn-1", Optional.of(A), LOST, A)),
                        stuck(topic("orders", Optional.empty(), LOST, A)))
                .forEach(none -> assertEquals(Set.of(), none));
    }

    @Test
    void whoLeadsIsBelievedAndNobodyWhoSaysThatAnotherDoes() {
        Map<BrokerId, List<Metadata.Topic>> views = new HashMap<>();
        views.put(A, List.of(topic("churn-1", Optional.empty(), LOST, A)));
        views.put(B, List.of(topic("churn-1", Optional.of(A), LOST, A)));
        assertEquals(Set.of(new TopicPartition("churn-1", 0)), Removal.stuck(LOST, views));
        views.put(B, List.of(topic("churn-1", Optional.of(B), LOST, A)));
        assertEquals(Set.of(), Removal.stuck(LOST, views));
    }
}
