package io.gokafka.broker.hosting;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerId;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.Leader;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.metadata.ClusterImage.Placement;
import io.gokafka.broker.metadata.ClusterImage.Topic;
import io.gokafka.broker.metadata.ClusterRecord.TopicCreated;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a host of partitions looks at: what has changed, and nothing when nothing has. */
final class AgendaTest {
    private static final BrokerId SELF = new BrokerId("self");
    private static final BrokerId OTHER = new BrokerId("other");

    private final Agenda agenda = new Agenda();
    private final Topic orders = topic("orders", 3);
    private final Topic payments = topic("payments", 2);

    private static Topic topic(String name, int partitions) {
        return new Topic(
                new TopicCreated(name, UUID.randomUUID(), 1, Map.of(), Collections.nCopies(partitions, List.of(SELF))));
    }

    private static ClusterImage image(Map<PartitionKey, Leader> leaders, Topic... topics) {
        Map<String, Topic> byName = new TreeMap<>();
        Stream.of(topics).forEach(topic -> byName.put(topic.name(), topic));
        return new ClusterImage(
                List.of(), byName, Stream.of(topics).collect(Collectors.toMap(Topic::id, Topic::name)), leaders, 0);
    }

    private static PartitionKey key(Topic topic, int partition) {
        return new PartitionKey(topic.id(), partition);
    }

    private Set<PartitionKey> next(ClusterImage image, boolean all) {
        return Set.copyOf(agenda.next(image, all));
    }

    @Test
    void itIsWhatHasChangedInTheMetadata() {
        ClusterImage first = image(Map.of(), orders, payments);
        assertEquals(5, next(first, false).size());
        assertEquals(Set.of(), next(first, true));

        List<Placement> placements = new ArrayList<>(orders.placements());
        placements.set(1, new Placement(List.of(OTHER), 1, List.of()));
        Topic moved = new Topic(orders.definition(), placements);
        assertEquals(Set.of(key(orders, 1)), next(image(Map.of(), moved, payments), false));

        Map<PartitionKey, Leader> leaders = Map.of(key(orders, 2), new Leader(SELF, 1));
        assertEquals(Set.of(key(orders, 2)), next(image(leaders, moved, payments), false));
        assertEquals(Set.of(key(payments, 0), key(payments, 1)), next(image(leaders, moved), false));
    }

    @Test
    void aTopicThatWasCreatedAnewIsAnotherOne() {
        next(image(Map.of(), payments), false);
        Topic anew = topic("payments", 1);
        assertEquals(Set.of(key(payments, 0), key(payments, 1), key(anew, 0)), next(image(Map.of(), anew), false));
    }

    @Test
    void whatIsNotSettledIsLookedAtNowAndThen() {
        ClusterImage image = image(Map.of(), orders);
        next(image, false);
        agenda.again(key(orders, 0));
        agenda.touch(key(orders, 1));
        assertEquals(Set.of(key(orders, 1)), next(image, false));
        assertEquals(Set.of(key(orders, 0)), next(image, true));
        assertEquals(Set.of(), next(image, true));
    }
}
