package io.gokafka.broker.hosting;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.TransactionMarker;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.WriteMarkers;
import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.fake.BrokerWorld;
import io.gokafka.broker.feature.transaction.TransactionFeature;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.partition.HostedPartition;
import io.gokafka.broker.partition.read.PartitionReader;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.tck.consensus.Await;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Markers that reach a broker together. */
final class MarkerDeliveryTest {
    private final BrokerWorld world = new BrokerWorld(_ -> List.of(new TransactionFeature(CoordinatorClock.system())));
    private final CountDownLatch turn = new CountDownLatch(1);

    @AfterEach
    void close() {
        world.close();
    }

    /** A partition whose producers are ahead of the marker. */
    private record Busy(HostedPartition partition, CountDownLatch turn) implements HostedPartition {
        @Override
        public TopicPartition name() {
            return partition.name();
        }

        @Override
        public Replica replica() {
            return partition.replica();
        }

        @Override
        public PartitionReader reader() {
            return partition.reader();
        }

        @Override
        public void reconfigure(TopicConfig config) {
            partition.reconfigure(config);
        }

        @Override
        public CompletableFuture<Void> endTransaction(TransactionMarker marker) {
            try {
                turn.await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            return partition.endTransaction(marker);
        }

        @Override
        public void close() {
            partition.close();
        }
    }

    private static WriteMarkers.Marker marker(int partition) {
        return new WriteMarkers.Marker(
                new TopicPartition("t", partition), Optional.empty(), new ProducerIdentity(1, (short) 0), true, 1, 1);
    }

    private long end(int partition) {
        return world.hosted
                .find("t", partition)
                .orElseThrow()
                .replica()
                .highWatermark()
                .offset();
    }

    @Test
    void aBusyPartitionDoesNotHoldUpTheOthers() {
        world.createTopic("t", 2);
        UUID topic = world.metadata.image().topic("t").orElseThrow().id();
        world.hosted.add(
                new PartitionKey(topic, 0), new Busy(world.hosted.find("t", 0).orElseThrow(), turn));

        CompletableFuture<WriteMarkers.Result> answer =
                world.sendAsBroker(new WriteMarkers(List.of(marker(0), marker(1))));

        Await.until("the other one has its marker", () -> end(1) == 1);
        assertFalse(answer.isDone());
        turn.countDown();
        Await.result(answer);
    }
}
