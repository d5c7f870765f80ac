package io.gokafka.broker.hosting;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.GroupStatus;
import io.gokafka.api.consensus.Role;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Which followers a leader takes for in sync. */
final class FollowerWatchTest {
    private static final BrokerId SELF = new BrokerId("self");
    private static final BrokerId FAST = new BrokerId("fast");
    private static final BrokerId SLOW = new BrokerId("slow");
    private static final PartitionKey KEY = new PartitionKey(new UUID(1, 2), 0);

    private final FollowerWatch watch = new FollowerWatch();

    private Set<BrokerId> look(int second, long committed, long slowHas) {
        GroupStatus status = new GroupStatus(
                new Role.Leader(1, SELF, 1),
                List.of(SELF, FAST, SLOW),
                committed,
                committed,
                Map.of(FAST, committed, SLOW, slowHas));
        return watch.look(KEY, Optional.of(status), second * 1_000_000_000L);
    }

    @Test
    void oneThatHasNotWhatWasCommittedTenSecondsAgoIsOut() {
        assertEquals(Set.of(), look(0, 100, 90));
        assertEquals(Set.of(), look(9, 200, 99));
        assertEquals(Set.of(SLOW), look(10, 210, 99));
        assertEquals(Set.of(KEY), watch.unsettled());
        assertEquals(Set.of(), look(12, 220, 220));
        assertEquals(Set.of(), watch.unsettled());
    }

    @Test
    void oneThatIsAlwaysALittleBehindIsInSync() {
        for (int second = 0; second < 60; second += 2) {
            assertEquals(Set.of(), look(second, 100L * second, 100L * second - 50));
        }
    }

    @Test
    void whoDoesNotLeadJudgesNobody() {
        look(0, 100, 0);
        GroupStatus follower =
                new GroupStatus(new Role.Follower(2, Optional.of(FAST)), List.of(SELF, FAST, SLOW), 100, 100, Map.of());
        assertEquals(Set.of(), watch.look(KEY, Optional.of(follower), 20_000_000_000L));
        assertEquals(Set.of(), watch.unsettled());
    }
}
