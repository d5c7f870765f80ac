package io.gokafka.broker.feature.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.client.Delivery;
import io.gokafka.client.QueueConsumer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The Java client's worker is closed while the worker holds a job. */
@Tag("slow")
final class ClosingWorkerTest extends QueueBrokerFixture {
    private static void twoJobsOfOneKey(String name, String ordering) {
        queue(name, 1, Map.of());
        set(name, "share.ordering.mode", ordering);
        set(name, "share.record.lock.duration.ms", "60000");
        send(name, List.of("a", "a"));
    }

    private static void closeInTheHandler(String name) {
        QueueConsumer worker = worker(name);
        worker.process(_ -> worker.close());
    }

    private static void assertNext(String name, long offset, int count) {
        try (QueueConsumer worker = worker(name)) {
            Delivery delivery = next(worker);
            assertEquals(offset, delivery.record().offset());
            assertEquals(count, delivery.count());
        }
    }

    @Test
    void anOrderedQueueKeepsTheKeyOfAHandlerThatStillWorks() {
        twoJobsOfOneKey("kept", "key");
        closeInTheHandler("kept");
        send("kept", List.of("b"));
        assertNext("kept", 2, 1);
    }

    @Test
    void anUnorderedQueueReleasesTheJobOfAHandlerThatStillWorks() {
        twoJobsOfOneKey("released", "none");
        closeInTheHandler("released");
        assertNext("released", 0, 2);
    }

    @Test
    void anOrderedQueueReleasesAJobWithoutAHandler() {
        twoJobsOfOneKey("abandoned", "key");
        assertNext("abandoned", 0, 1);
        assertNext("abandoned", 0, 2);
    }

    @Test
    void closingWaitsForAHandlerAndSendsItsAcknowledgement() throws InterruptedException {
        twoJobsOfOneKey("finished", "key");
        QueueConsumer worker = worker("finished");
        Thread closing = Thread.ofVirtual().unstarted(worker::close);
        worker.process(_ -> {
            closing.start();
            var _ = worker.receive(LONG); // returns when closing has begun
        });
        assertTrue(closing.join(LONG));
        assertNext("finished", 1, 1);
    }
}
