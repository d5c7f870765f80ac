package io.gokafka.broker.feature.backups.create;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.TopicPartition;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class OutagesTest {
    private static final TopicPartition FIRST = new TopicPartition("orders", 0);
    private static final TopicPartition SECOND = new TopicPartition("orders", 1);

    private long now;
    private final Outages outages = new Outages(() -> now);

    private void observeAt(int second, TopicPartition... leaderless) {
        now = Duration.ofSeconds(second).toNanos();
        outages.observe(List.of(leaderless));
    }

    @Test
    void handoversOfOnePartitionAfterAnotherLeaveNothingOut() {
        observeAt(0, FIRST);
        observeAt(10, SECOND);
        observeAt(20, FIRST);
        assertEquals(List.of(FIRST), outages.awaited());
        assertFalse(outages.awaitsFailover());
    }

    @Test
    void onlyThePartitionThatStaysWithoutALeaderIsLeftOut() {
        observeAt(0, FIRST);
        observeAt(10, FIRST);
        assertTrue(outages.awaitsFailover());
        observeAt(16, FIRST, SECOND);
        assertEquals(List.of(SECOND), outages.awaited());
    }
}
