package io.gokafka.broker.feature.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.WriteMarkers.Marker;
import io.gokafka.tck.consensus.Await;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Markers on their way to a broker whose answers a test decides. */
final class MarkerSenderTest {
    private static final TopicPartition HEALTHY = new TopicPartition("t", 0);
    private static final TopicPartition SICK = new TopicPartition("t", 1);

    /** What was asked of the broker, request by request. */
    private final List<List<TopicPartition>> requests = new CopyOnWriteArrayList<>();

    /** Which broker was asked, request by request. */
    private final List<BrokerId> asked = new CopyOnWriteArrayList<>();

    private final AtomicReference<BrokerId> leader = new AtomicReference<>(new BrokerId("other"));
    private final CountDownLatch mayAnswer = new CountDownLatch(1);
    private final AtomicBoolean isSick = new AtomicBoolean();

    private final MarkerSender sender = new MarkerSender(new MarkerSender.Carrier() {
        @Override
        public Optional<BrokerId> leader(TopicPartition partition) {
            return Optional.of(leader.get());
        }

        @Override
        public List<CompletableFuture<Void>> write(BrokerId broker, List<Marker> markers) throws InterruptedException {
            asked.add(broker);
            requests.add(markers.stream().map(Marker::partition).toList());
            mayAnswer.await();
            return markers.stream().map(marker -> answer(marker)).toList();
        }
    });

    private CompletableFuture<Void> answer(Marker marker) {
        return isSick.get() && marker.partition().equals(SICK)
                ? CompletableFuture.failedFuture(new RequestException(ErrorCode.TIMEOUT, "no majority"))
                : CompletableFuture.completedFuture(null);
    }

    private CompletableFuture<Void> send(TopicPartition partition) {
        Marker marker = new Marker(partition, Optional.empty(), new ProducerIdentity(1, (short) 0), true, 1, 1);
        return sender.send(marker, () -> true, () -> false);
    }

    private void occupyTheBroker() {
        for (int i = 1; i <= 4; i++) {
            int begun = i;
            var _ = send(HEALTHY);
            Await.until("a request is under way", () -> requests.size() == begun);
        }
    }

    @Test
    void whatHasWaitedForABrokerGoesToTheOneThatLeadsByThen() {
        occupyTheBroker();
        CompletableFuture<Void> waiting = send(HEALTHY);
        BrokerId successor = new BrokerId("successor");
        leader.set(successor);
        mayAnswer.countDown();
        Await.result(waiting);
        assertEquals(successor, asked.getLast());
    }

    @Test
    void markersThatWaitForABrokerShareTheNextRequest() {
        occupyTheBroker();
        List<CompletableFuture<Void>> waiting = List.of(send(HEALTHY), send(HEALTHY), send(HEALTHY));
        assertEquals(4, requests.size());
        mayAnswer.countDown();
        waiting.forEach(Await::result);
        assertEquals(7, requests.stream().mapToInt(List::size).sum());
        assertEquals(5, requests.size());
    }

    @Test
    void workersThatAreAnsweredAtOnceFillTheirRequests() {
        occupyTheBroker();
        List<CompletableFuture<Void>> waiting =
                Stream.generate(() -> send(HEALTHY)).limit(21_000).toList();
        mayAnswer.countDown();
        waiting.forEach(Await::result);
        List<Integer> sizes = requests.stream().skip(4).map(List::size).sorted().toList();
        assertEquals(1_000, sizes.getFirst());
        assertEquals(Collections.nCopies(10, 2_000), sizes.subList(1, sizes.size()));
    }

    @Test
    void aPartitionThatCannotTakeMarkersDoesNotHoldUpTheOthers() {
        mayAnswer.countDown();
        isSick.set(true);
        CompletableFuture<Void> sick = send(SICK);
        Await.until("it has failed twice", () -> requests.size() >= 2);
        for (int i = 0; i < 50; i++) {
            var _ = send(SICK);
            Await.result(send(HEALTHY));
        }
        assertFalse(sick.isDone());
        assertFalse(requests.stream().anyMatch(r -> r.contains(SICK) && r.contains(HEALTHY)), "they would wait for it");
        isSick.set(false);
        Await.result(sick);
    }
}
