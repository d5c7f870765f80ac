package io.gokafka.broker.feature.prefix;

import static io.gokafka.api.request.PrefixLimit.MAX_BYTES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.AlterPrefixLimits;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.metadata.ClusterRecord;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PrefixesTest {
    private static final Prefix SHOP = new Prefix("shop.", Map.of(MAX_BYTES, 100L), 0);
    private static final Prefixes FULL = Prefixes.NONE.with(SHOP.storing(120));
    private static final UUID ID = new UUID(1, 2);
    private static final Map<Prefix, List<ClusterImage.Topic>> TOPICS = Map.of(
            SHOP,
            List.of(new ClusterImage.Topic(new ClusterRecord.TopicCreated(
                    "shop.a", ID, 1, Map.of(), Collections.nCopies(2, List.of(new BrokerId("a")))))));

    private final PartitionSizes sizes = new PartitionSizes();

    @Test
    void theSearchFindsEachPrefixOfAName() {
        Random random = new Random(1);
        Prefixes prefixes = Prefixes.NONE;
        for (int i = 0; i < 300; i++) {
            prefixes = prefixes.with(new Prefix(word(random), SHOP.limits(), 0));
            String topic = word(random) + word(random);
            assertEquals(
                    prefixes.all().stream()
                            .filter(each -> topic.startsWith(each.name()))
                            .toList()
                            .reversed(),
                    prefixes.covering(topic));
        }
    }

    @Test
    void aPartitionWithoutALeaderKeepsItsSize() {
        assertEquals(List.of(), round(Prefixes.NONE.with(SHOP), 0, 60));
        assertEquals(List.of(SHOP.storing(120)), round(Prefixes.NONE.with(SHOP), 1, 60));
        assertEquals(List.of(), round(FULL, 1, 40));
        assertEquals(List.of(SHOP), round(FULL, 1, 39));
    }

    @Test
    void aNewLeaderOpensAPrefixOnlyWhenItKnowsAllSizes() {
        assertEquals(List.of(), round(FULL, 0, 1));
        assertEquals(List.of(SHOP), round(FULL, 1, 1));
    }

    @Test
    void onlyALimitAboveTheUseOpensAPrefix() {
        assertTrue(PrefixDecisions.altered(FULL, bytes("shop.", 120)).isFull());
        assertFalse(PrefixDecisions.altered(FULL, bytes("shop.", 121)).isFull());
    }

    @Test
    void theNumberOfPrefixesIsBounded() {
        Prefixes most = IntStream.range(0, Prefixes.MAX_PREFIXES)
                .mapToObj(i -> new Prefix("p" + i, SHOP.limits(), 0))
                .reduce(Prefixes.NONE, Prefixes::with, (_, last) -> last);

        assertThrows(RequestException.class, () -> PrefixDecisions.altered(most, bytes("new", 1)));
        assertEquals(1, PrefixDecisions.altered(most, bytes("p0", 1)).limit(MAX_BYTES));
    }

    private List<ClusterRecord> round(Prefixes prefixes, int partition, long bytes) {
        return PrefixDecisions.measured(prefixes, sizes.update(TOPICS, Map.of(new PartitionKey(ID, partition), bytes)));
    }

    private static AlterPrefixLimits bytes(String prefix, long limit) {
        return new AlterPrefixLimits(prefix, Map.of(MAX_BYTES, limit), List.of(), false);
    }

    private static String word(Random random) {
        return random.ints(random.nextInt(6), 0, 3).mapToObj(Integer::toString).collect(Collectors.joining());
    }
}
