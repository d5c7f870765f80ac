package io.gokafka.broker.feature.group.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.TopicPartition;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class SimpleAssignorTest {
    private static SortedMap<String, SortedSet<String>> members(int count, String... topics) {
        SortedMap<String, SortedSet<String>> members = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            members.put("m" + i, new TreeSet<>(List.of(topics)));
        }
        return members;
    }

    private static Map<TopicPartition, Long> sharing(Map<String, SortedSet<TopicPartition>> assigned) {
        return assigned.values().stream()
                .flatMap(Set::stream)
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    }

    @Test
    void fiveMembersShareThreePartitionsInPairs() {
        var assigned = SimpleAssignor.assign(members(5, "t"), new TreeMap<>(Map.of("t", 3)), Map.of());
        assertEquals(List.of(2L, 2L, 2L), List.copyOf(sharing(assigned).values()));
        assertEquals(
                List.of(1, 1, 1, 1, 2),
                assigned.values().stream().map(Set::size).sorted().toList());
    }

    @Test
    void everyPartitionAndMemberIsServedEvenlyWhileTheGroupChanges() {
        Random random = new Random(932);
        Map<String, SortedSet<TopicPartition>> assigned = Map.of();
        for (int round = 0; round < 500; round++) {
            int size = 1 + random.nextInt(25);
            var counts = new TreeMap<>(Map.of("a", 1 + random.nextInt(8), "b", 1 + random.nextInt(8)));
            int partitions = counts.values().stream().mapToInt(n -> n).sum();
            assigned = SimpleAssignor.assign(members(size, "a", "b"), counts, assigned);

            IntSummaryStatistics loads =
                    assigned.values().stream().mapToInt(Set::size).summaryStatistics();
            assertTrue(loads.getMin() >= 1 && loads.getMax() - loads.getMin() <= 1, assigned.toString());
            assertEquals(partitions, sharing(assigned).size());
            int most = Math.ceilDiv(size, partitions);
            assertTrue(sharing(assigned).values().stream().allMatch(n -> n <= most), assigned.toString());
        }
    }

    @Test
    void aNewMemberTakesPartitionsAndNoOtherPartitionMoves() {
        var counts = new TreeMap<>(Map.of("t", 12));
        var before = SimpleAssignor.assign(members(3, "t"), counts, Map.of());
        var after = SimpleAssignor.assign(members(4, "t"), counts, before);
        before.forEach((member, had) -> assertTrue(had.containsAll(after.getOrDefault(member, had))));
        assertTrue(after.values().stream().allMatch(has -> has.size() == 3));
    }

    @Test
    void membersWithDifferentTopicsGetOnlyTheirOwn() {
        var members = members(2, "a");
        members.put("other", new TreeSet<>(List.of("b", "missing")));
        var assigned = SimpleAssignor.assign(members, new TreeMap<>(Map.of("a", 1, "b", 2)), Map.of());
        Set<TopicPartition> a = Set.of(new TopicPartition("a", 0));
        assertEquals(
                Map.of("m0", a, "m1", a, "other", Set.of(new TopicPartition("b", 0), new TopicPartition("b", 1))),
                assigned);
    }
}
