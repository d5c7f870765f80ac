package io.gokafka.consensus.jgroups;

import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SlowNetworkTest {
    @Test
    void aLeaderIsElectedWhenVotesTakeLongerThanTheVoteTimeout() {
        try (LossyGroup group = new LossyGroup(1)) {
            group.lossy = false;
            Await.until(
                    "the first three brokers follow one leader, and none is blank",
                    () -> leader(group).isPresent()
                            && group.nodes().stream().limit(3).allMatch(node -> node.replica.hasCaughtUp()));
            LossyGroup.Node first = leader(group).orElseThrow();

            group.latency = Duration.ofMillis(500); // a round trip takes ten vote timeouts
            group.cutOff(Set.of(first.id));

            Await.until(
                    "another broker leads",
                    () -> leader(group)
                            .filter(node -> !node.id.equals(first.id))
                            .isPresent());
        }
    }

    private static Optional<LossyGroup.Node> leader(LossyGroup group) {
        return group.nodes().stream()
                .filter(node -> node.replica.status().isLeader())
                .findFirst();
    }
}
