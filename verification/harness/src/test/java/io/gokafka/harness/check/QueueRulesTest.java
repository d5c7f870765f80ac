package io.gokafka.harness.check;

import static org.apache.kafka.clients.consumer.AcknowledgeType.ACCEPT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.REJECT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RELEASE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.TopicPartition;
import io.gokafka.harness.check.QueueRules.Delivery;
import io.gokafka.harness.check.QueueRules.Job;
import io.gokafka.harness.check.QueueRules.Logged;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class QueueRulesTest {
    private static final TopicPartition JOBS = new TopicPartition("jobs", 0);
    private static final Job JOB = new Job(JOBS, 0, "job");

    /** The leader of term 1 has led until 100 at least. The second record is a dead letter in each history. */
    private static final List<Logged> LOG =
            List.of(new Logged(JOB, 1, 0), new Logged(new Job(JOBS, 1, "later"), 1, 100));

    private static Delivery delivery(Job job, int count, long at) {
        return new Delivery("worker", job, count, at - 10, at, RELEASE, Delivery.UNCONFIRMED);
    }

    private static List<String> alive(Delivery... deliveries) {
        return broken(Set.of("later"), deliveries);
    }

    private static List<String> broken(Set<String> deadLetters, Delivery... deliveries) {
        return new QueueRules(List.of(deliveries), LOG, deadLetters)
                .violations().stream()
                        .map(each -> each.substring(0, each.indexOf(':')))
                        .toList();
    }

    @Test
    void aRecordEndsAcceptedOrAsADeadLetter() {
        Delivery first = delivery(JOB, 1, 20);
        assertEquals(List.of(), alive(first.answered(ACCEPT, Delivery.UNCONFIRMED)));
        assertEquals(List.of(), broken(Set.of("job", "later"), first.answered(REJECT, 30)));
        assertEquals(List.of("a record is neither accepted nor a dead letter"), alive(first));
        assertEquals(
                List.of("an accepted record is a dead letter"),
                broken(Set.of("job", "later"), first.answered(ACCEPT, 30)));
        assertEquals(
                List.of("a rejected record is no dead letter"),
                alive(
                        first.answered(ACCEPT, Delivery.UNCONFIRMED),
                        delivery(JOB, 2, 40).answered(REJECT, 50)));
    }

    @Test
    void onlyAnEarlierFetchMayBringAnAcceptedRecord() {
        Delivery accepted = delivery(JOB, 1, 20).answered(ACCEPT, 30);
        assertEquals(List.of(), alive(accepted, delivery(JOB, 2, 35)));
        assertEquals(
                List.of("a record returns after a confirmed accept or reject"), alive(accepted, delivery(JOB, 2, 45)));
        assertEquals(
                List.of("a record is finished twice"),
                alive(accepted, delivery(JOB, 2, 35).answered(ACCEPT, 40)));
    }

    @Test
    void onlyAnotherLeaderMayRepeatADeliveryCount() {
        Delivery first = delivery(JOB, 1, 20);
        assertEquals(List.of(), alive(first, delivery(JOB, 1, 110).answered(ACCEPT, 120)));
        assertEquals(
                List.of("a record is held by two workers in one term"),
                alive(first, delivery(JOB, 1, 90).answered(ACCEPT, 120)));
    }

    @Test
    void onlyCommittedRecordsAreDeliveredOrDead() {
        assertEquals(
                List.of(
                        "a record is delivered that is aborted or not in the log",
                        "dead letters are no committed records"),
                broken(Set.of("job", "later", "aborted"), delivery(new Job(JOBS, 2, "aborted"), 1, 20)));
    }
}
