package io.gokafka.broker.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.Metadata;
import io.gokafka.tck.consensus.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
final class TopicDeletionTest {
    @Test
    void noBrokerKnowsATopicOnceItsDeletionIsAnswered(@TempDir Path folder) {
        try (WholeBrokers cluster = new WholeBrokers(folder).startCluster(3)) {
            Metadata describe = new Metadata(List.of("orders"), false, false);
            for (int round = 0; round < 50; round++) {
                cluster.ask(new CreateTopic("orders", 1, 1, Map.of(), false));
                Await.until(
                        "all brokers know the topic",
                        () -> cluster.askAll(describe).stream()
                                .noneMatch(view -> view.topics().isEmpty()));
                // The first broker leads the metadata, and so knows of a change before the others.
                cluster.retry(new DeleteTopic("orders"));
                for (Metadata.Result view : cluster.askAll(describe)) {
                    assertEquals(List.of(), view.topics(), "in round " + round);
                }
            }
        }
    }
}
