package io.gokafka.harness.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.kit.queue.Delivery;
import io.gokafka.kit.queue.QueueHistory;
import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeliveryTermsTest {
    @ParameterizedTest
    @CsvSource({"90,1", "110,-1"})
    void aTermIsKnownUntilItsLastJobWasSent(long receivedAt, long term) {
        DeliveryTerms terms = new DeliveryTerms();
        terms.appended(QueueHistory.Job.stored("job", 0, 0, 0), 1);
        terms.appended(QueueHistory.Job.stored("later", 0, 1, 100), 1);
        terms.appended(QueueHistory.Job.stored("of the next leader", 0, 2, 200), 2);
        var fetch = new Delivery.Fetch("worker", Queues.JOBS.getFirst(), OptionalLong.empty(), 0, receivedAt);
        Delivery delivery = new Delivery(fetch, 0, "job", 1);
        terms.assign(delivery);
        assertEquals(term, delivery.fetch().term().orElse(-1));
    }
}
