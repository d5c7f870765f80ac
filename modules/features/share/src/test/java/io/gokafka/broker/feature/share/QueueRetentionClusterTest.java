package io.gokafka.broker.feature.share;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.AlterGroupConfig;
import io.gokafka.api.request.AlterShareOffsets;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.broker.lifecycle.WholeBrokers;
import io.gokafka.tck.consensus.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Retention of a queue's topic on three brokers. The jobs have timestamps that are years old. */
@Tag("slow")
final class QueueRetentionClusterTest {
    private static final String NAME = "mails";

    @ParameterizedTest
    @ValueSource(strings = {"file", "rocksdb"})
    void unfinishedJobsOutliveTheirRetentionAndTheirLeader(String storage, @TempDir Path folder) {
        try (WholeBrokers cluster =
                new WholeBrokers(folder).startCluster(3, "storage=" + storage, "retention-check-interval=100ms")) {
            cluster.retry(new CreateTopic(NAME, 1, 3, Map.of(), false));
            cluster.retry(new FindCoordinator(NAME));
            finishBelow(cluster, 0);
            cluster.retry(
                    new AlterGroupConfig(NAME, List.of(QueueFixture.set("share.queue.topics", NAME)), false, false));
            cluster.produce(NAME, 0, TestBatches.plain("a", "b", "c"));
            finishBelow(cluster, 1);
            awaitHeldFrom(cluster, 1);

            BrokerId leader =
                    cluster.context().kernel().directory().leader(NAME, 0).orElseThrow();
            cluster.running().stream()
                    .filter(broker -> broker.info().id().equals(leader))
                    .findFirst()
                    .orElseThrow()
                    .close();
            awaitHeldFrom(cluster, 1);

            finishBelow(cluster, 3);
            Await.until("the finished jobs are deleted", () -> start(cluster) == 3);
            Await.until("nothing is held", () -> !isHeld(cluster));
        }
    }

    private static void finishBelow(WholeBrokers cluster, long offset) {
        assertEquals(
                Map.of(),
                cluster.retry(new AlterShareOffsets(NAME, Map.of(new TopicPartition(NAME, 0), offset)))
                        .failures());
    }

    private static void awaitHeldFrom(WholeBrokers cluster, long offset) {
        Await.until("the leader has checked retention", () -> isHeld(cluster) && start(cluster) >= offset);
        assertEquals(offset, start(cluster));
    }

    private static boolean isHeld(WholeBrokers cluster) {
        return cluster.running().stream()
                .anyMatch(broker -> WholeBrokers.page(broker, "/metrics")
                        .matches("(?s).*gokafka_queue_retention_held_bytes\\{topic=\"mails\"} [1-9].*"));
    }

    private static long start(WholeBrokers cluster) {
        return cluster.retry(new ListOffsets(NAME, 0, new ListOffsets.Query.Earliest()))
                .offset();
    }
}
