package io.gokafka.broker.feature.group;

import static io.gokafka.broker.feature.group.GroupWorld.GROUP;
import static io.gokafka.broker.feature.group.GroupWorld.result;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.config.Settings;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.ShareGroupHeartbeat;
import io.gokafka.broker.feature.group.config.GroupSettings;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Eight members have one partition of {@code jobs} each, and a ninth subscribes to another topic. */
final class StalledPartitionsTest {
    private static final TopicPartition FIRST = new TopicPartition("jobs", 0);

    private final GroupWorld world = new GroupWorld(GroupSettings.from(new Settings(Map.of())));
    private final Map<String, Integer> epochs = new HashMap<>();
    private final Map<String, List<TopicPartition>> assigned = new TreeMap<>();

    @BeforeEach
    void join() {
        world.metadata.create("jobs", 8);
        world.metadata.create("mails", 1);
        List.of("a", "b", "c", "d", "e", "f", "g", "h").forEach(id -> beat(id, Optional.of(List.of("jobs"))));
        beat("bystander", Optional.of(List.of("mails")));
        pass(0);
    }

    @Test
    void fourSubscribersTakeTurnsWhileTheReportsGoOn() {
        assertEquals(List.of("a"), holders());
        report(FIRST);
        assertEquals(List.of("a", "b", "c", "d"), holders());
        pass(5);
        report(FIRST);
        assertEquals(List.of("a", "b", "c", "d"), holders());
        pass(5);
        report(FIRST);
        assertEquals(List.of("a", "e", "f", "g", "h"), holders());
    }

    @Test
    void theUsualAssignmentReturnsAfterTheLastReport() {
        var usual = Map.copyOf(assigned);
        report(FIRST);
        pass(35);
        pass(34);
        assertEquals(List.of("a", "b", "c", "d"), holders());
        pass(1);
        assertEquals(usual, assigned);
    }

    @Test
    void aNewCoordinatorGivesAStalledPartitionOneMemberAgain() {
        report(FIRST);
        world.failOver();
        pass(0);
        assertEquals(1, holders().size());
    }

    @Test
    void partitionsThatDoNotExistAreIgnored() {
        var usual = Map.copyOf(assigned);
        report(new TopicPartition("jobs", 8), new TopicPartition("missing", 0));
        assertEquals(usual, assigned);
    }

    private void report(TopicPartition... partitions) {
        result(world.coordinator().reportStalled(GROUP, List.of(partitions)));
        pass(0);
    }

    private List<String> holders() {
        return assigned.keySet().stream()
                .filter(id -> assigned.getOrDefault(id, List.of()).contains(FIRST))
                .toList();
    }

    /** Each member sends a heartbeat after the time. */
    private void pass(int seconds) {
        world.pass(Duration.ofSeconds(seconds));
        List.copyOf(assigned.keySet()).forEach(id -> beat(id, Optional.empty()));
    }

    private void beat(String id, Optional<List<String>> topics) {
        int epoch = epochs.getOrDefault(id, ShareGroupHeartbeat.JOIN);
        ShareGroupHeartbeat.Result answer = result(world.coordinator()
                .heartbeat(new ShareGroupHeartbeat(GROUP, id, epoch, topics, Optional.empty()), RequestContext.LOCAL));
        epochs.put(id, answer.memberEpoch());
        answer.assignment().ifPresent(partitions -> assigned.put(id, partitions));
    }
}
