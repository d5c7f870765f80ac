package io.gokafka.broker.feature.management;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DeleteRecords;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.broker.lifecycle.WholeBrokers;
import io.gokafka.tck.consensus.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lag of groups, on a whole broker. */
final class LagTest {
    @Test
    void theConsoleAndTheMetricsCountLagFromTheStartOfTheLog(@TempDir Path folder) {
        try (WholeBrokers broker = new WholeBrokers(folder).startCluster(1)) {
            broker.ask(new CreateTopic("orders", 1, 1, Map.of(), false));
            broker.produce("orders", 0, TestBatches.plain("first", "second", "third"));
            broker.ask(new DeleteRecords("orders", 0, 2, Duration.ofSeconds(20)));
            broker.retry(new FindCoordinator("readers"));
            broker.retry(new CommitOffsets(
                    "readers", Optional.empty(), Map.of(new TopicPartition("orders", 0), CommittedOffset.of(0))));

            String offsets = broker.page("/api/v1/groups/readers/offsets");
            assertTrue(offsets.contains("\"end\":3,\"lag\":1"), offsets);
            String labels = "{consumergroup=\"readers\",topic=\"orders\"} ";
            Await.until("a survey has the group", () -> broker.page("/metrics").contains(labels));
            String metrics = broker.page("/metrics");
            assertTrue(metrics.contains("kafka_consumergroup_lag_sum" + labels + "1\n"), metrics);
            assertTrue(metrics.contains("gokafka_consumergroup_deleted_unread" + labels + "2\n"), metrics);
        }
    }
}
