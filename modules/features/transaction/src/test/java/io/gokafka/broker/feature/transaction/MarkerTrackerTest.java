package io.gokafka.broker.feature.transaction;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.TransactionState;
import io.gokafka.tck.consensus.Await;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Ends of which a partition does not take note. */
final class MarkerTrackerTest {
    private static final TopicPartition DOWN = new TopicPartition("t", 0);

    private final TestTopics topics = new TestTopics("t");
    private final ScriptedPartitions partitions = new ScriptedPartitions();
    private final MarkerTracker ends = new MarkerTracker(new MarkerSender(partitions), topics, () -> 1);

    @Test
    void whoAsksAgainAndAgainMeanwhileLeavesNothingBehind() {
        partitions.refuse(DOWN);
        TransactionalProducer ending = new TransactionalProducer(
                "payments",
                new ProducerIdentity(1, (short) 0),
                Optional.empty(),
                1_000,
                TransactionState.ABORTING,
                1,
                0,
                new TreeMap<>(Map.of(DOWN, topics.mark("t").orElseThrow())),
                0);
        for (int i = 0; i < 20; i++) {
            Await.result(ends.await(ending, 1_000_000));
        }
        CompletableFuture<Void> told = ends.sendMarkers(ending);
        assertFalse(told.isDone());
        assertTrue(told.getNumberOfDependents() < 5, told::toString);
    }
}
