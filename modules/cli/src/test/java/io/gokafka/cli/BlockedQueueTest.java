package io.gokafka.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.DescribeGroup;
import io.gokafka.api.request.DescribeShareOffsets;
import io.gokafka.api.request.GroupState;
import io.gokafka.api.request.GroupType;
import io.gokafka.api.request.QueueFigures;
import io.gokafka.api.request.ShareGroupHeartbeat;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Takes the 10 s that {@code consume --queue} waits. */
@Tag("long")
final class BlockedQueueTest {
    @Test
    void consumeWarnsWhenItEndsBeforeTheQueueIsEmpty() {
        QueueFigures blocked =
                new QueueFigures("w", "jobs", 0, 0, 1, 5, 0, 0, 0, 0, -1, -1, -1, -1, false, Optional.empty());
        FakeCluster cluster = new FakeCluster()
                .withTopic("jobs", 1)
                .answering(
                        DescribeGroup.class,
                        _ -> new DescribeGroup.Result(
                                "w", GroupState.EMPTY, 1, List.of(), GroupType.SHARE, "share", "simple"))
                .answering(DescribeShareOffsets.class, _ -> new DescribeShareOffsets.Result(List.of(blocked), Map.of()))
                .answering(
                        ShareGroupHeartbeat.class,
                        _ -> new ShareGroupHeartbeat.Result(1, Duration.ofSeconds(5), Optional.of(List.of())));
        Shell.Result result = new Shell(cluster).run("consume", "--topic", "jobs", "--queue", "w");
        assertEquals(0, result.code(), result.err());
        assertTrue(result.err().contains("the queue may not be empty"), result.err());
    }
}
