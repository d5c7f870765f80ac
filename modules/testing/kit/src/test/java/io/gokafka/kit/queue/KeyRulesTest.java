package io.gokafka.kit.queue;

import static io.gokafka.api.request.AcknowledgeType.ACCEPT;
import static io.gokafka.api.request.AcknowledgeType.REJECT;
import static io.gokafka.api.request.AcknowledgeType.RELEASE;
import static io.gokafka.kit.queue.QueueRule.KEY_ORDER;
import static io.gokafka.kit.queue.QueueRule.KEY_OVERLAP;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.AcknowledgeType;
import io.gokafka.kit.queue.QueueHistory.Job;
import io.gokafka.kit.queue.QueueHistory.Letter;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The rules of ordered queues, on invented histories. Times are in seconds, and a lock lasts 30 s. */
class KeyRulesTest {
    private static final long SECOND = 1_000_000_000;
    private static final QueueSettings UNORDERED =
            new QueueSettings(Map.of("errors.deadletterqueue.topic.name", "dlq"), Map.of());

    private final List<Job> jobs = new ArrayList<>();
    private final List<Delivery> deliveries = new ArrayList<>();
    private final List<Letter> letters = new ArrayList<>();
    private final Set<Allowance> allowances = EnumSet.of(Allowance.LOST_DELIVERIES);
    private final Job first = write(0, Optional.of("hot"));
    private final Job second = write(0, Optional.of("hot"));
    private QueueSettings settings = UNORDERED.orderedByKey();

    @Test
    void theNextJobMayArriveBeforeTheAnswerToTheAccept() {
        Delivery delivery = deliver(first, 1, 1, 1);
        delivery.acknowledge(ACCEPT, 2 * SECOND);
        delivery.answered(Delivery.Outcome.CONFIRMED, 9 * SECOND);
        confirm(deliver(second, 1, 0, 3), ACCEPT, 4);
        assertBroken();
        assertEquals(2, check().faultsOfControl().size());
    }

    @Test
    void twoJobsOfOneKeyInOneFetchBreakBothRulesOfAnOrderedQueueOnly() {
        confirm(deliver(first, 1, 1, 1), ACCEPT, 2);
        confirm(deliver(second, 1, 1, 1), ACCEPT, 2);
        assertBroken(KEY_ORDER, KEY_OVERLAP);
        assertEquals(List.of(), check().faultsOfControl());
        settings = UNORDERED;
        assertBroken();
    }

    @Test
    void otherKeysOtherPartitionsAndJobsWithoutAKeyPass() {
        confirm(deliver(first, 1, 1, 1), ACCEPT, 5);
        confirm(deliver(second, 1, 6, 6), ACCEPT, 7);
        for (Job job : List.of(
                write(0, Optional.of("other")),
                write(1, first.key()),
                write(0, Optional.empty()),
                write(0, Optional.empty()))) {
            confirm(deliver(job, 1, 2, 2), ACCEPT, 3);
        }
        assertBroken();
    }

    @Test
    void aReleasedJobStillBlocksItsKeyAlsoBehindAJobThatHasDiedUnseen() {
        confirm(deliver(first, 1, 1, 1), RELEASE, 2);
        die(second);
        confirm(deliver(write(0, first.key()), 1, 3, 3), ACCEPT, 4);
        confirm(deliver(first, 2, 2, 5), REJECT, 6);
        die(first);
        assertBroken(KEY_ORDER);
    }

    @Test
    void aLateAnswerMayBringAnEarlierJobButALaterFetchMayNot() {
        die(first);
        confirm(deliver(second, 1, 40, 40), ACCEPT, 45);
        deliver(first, 1, 1, 42);
        assertBroken();
        deliver(first, 2, 46, 47);
        assertBroken(KEY_ORDER);
    }

    @Test
    void anAcceptWithoutAnAnswerFreesTheKeyFromItsSending() {
        deliver(first, 1, 1, 1).acknowledge(ACCEPT, 50 * SECOND);
        confirm(deliver(second, 1, 40, 40), ACCEPT, 41);
        assertBroken(KEY_ORDER);
        deliver(first, 2, 35, 35).acknowledge(ACCEPT, 36 * SECOND);
        assertBroken();
    }

    @Test
    void aLockLastsUnderTheNextLeaderUnlessClocksJump() {
        confirm(deliver(first, 1, 1, 1), ACCEPT, 20);
        deliver(second, 1, 0, 21).fetchedInTerm(1);
        confirm(deliver(second, 1, 45, 45), ACCEPT, 46);
        deliveries.getLast().fetchedInTerm(2);
        assertBroken(KEY_OVERLAP);
        allowances.add(Allowance.CLOCK_JUMPS);
        assertBroken();
    }

    @Test
    void onlyARenewalWithinTheLockKeepsTheKey() {
        die(first);
        Delivery slow = deliver(first, 1, 1, 1);
        confirm(deliver(second, 1, 0, 40), ACCEPT, 41);
        slow.renewed(20 * SECOND, 35 * SECOND);
        assertBroken();
        slow.renewed(20 * SECOND, 21 * SECOND);
        assertBroken(KEY_OVERLAP);
        slow.letGo(39 * SECOND);
        assertBroken();
    }

    @Test
    void aDeliveredJobCountsAsRemovedOnlyBeforeALaterJobOfACompactedTopic() {
        deliver(first, 1, 1, 1);
        deliver(second, 1, 2, 2);
        JobKeys compacted = new JobKeys(1, 1, true);
        assertEquals(
                List.of(false, true),
                compacted.jobs(List.of(second), deliveries).stream()
                        .map(Job::removed)
                        .toList());
        assertEquals(List.of(first), compacted.jobs(List.of(first), deliveries));
        assertEquals(List.of(second), new JobKeys(1, 1, false).jobs(List.of(second), deliveries));
    }

    @Test
    void onlyASupersededJobOfACompactedTopicMayStayUndelivered() {
        assertEquals(2, check().violations().size());
        allowances.add(Allowance.UNSEEN_JOBS);
        assertEquals(1, check().violations().size());
    }

    private Job write(int partition, Optional<String> key) {
        jobs.add(Job.stored("job" + jobs.size(), partition, jobs.size(), 0).withKey(key));
        return jobs.getLast();
    }

    private void die(Job job) {
        letters.add(new Letter(job.id(), Optional.empty()));
    }

    private Delivery deliver(Job job, int count, long sentAt, long receivedAt) {
        var fetch = new Delivery.Fetch(
                "worker" + deliveries.size(),
                new TopicPartition("jobs", job.partition()),
                OptionalLong.empty(),
                sentAt * SECOND,
                receivedAt * SECOND);
        deliveries.add(new Delivery(fetch, job.offset(), job.id(), count));
        return deliveries.getLast();
    }

    private static void confirm(Delivery delivery, AcknowledgeType type, long at) {
        delivery.acknowledge(type, at * SECOND);
        delivery.answered(Delivery.Outcome.CONFIRMED, at * SECOND);
    }

    private QueueChecker check() {
        return new QueueChecker(
                new QueueHistory(settings, allowances, jobs, deliveries, letters, List.of(), List.of()));
    }

    private void assertBroken(QueueRule... expected) {
        assertEquals(
                Set.of(expected),
                check().violations().stream().map(QueueChecker.Violation::rule).collect(Collectors.toSet()));
    }
}
