package io.gokafka.simulation.check;

import static io.gokafka.api.request.AcknowledgeType.ACCEPT;
import static io.gokafka.api.request.AcknowledgeType.REJECT;
import static io.gokafka.api.request.AcknowledgeType.RELEASE;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.AcknowledgeType;
import io.gokafka.simulation.invariant.Violation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Each history is right at first, and then breaks one rule. Times are in seconds; a lock lasts for 10 s, and a retry pause for 5 s. */
class QueueRulesTest {
    private static final TopicPartition JOBS = new TopicPartition("jobs", 0);
    private static final Stored JOB = new Stored(7, "job");
    private static final long SECOND = 1_000_000_000;

    private final List<Delivery> deliveries = new ArrayList<>();
    private final Set<String> deadLetters = new HashSet<>();

    private Delivery deliver(Stored record, long term, int count, long at) {
        Delivery delivery = new Delivery(
                new Delivery.Fetch("w" + deliveries.size(), JOBS, OptionalLong.of(term), at * SECOND, at * SECOND + 1),
                record,
                count);
        delivery.lockedUntil((at + 10) * SECOND);
        deliveries.add(delivery);
        return delivery;
    }

    private static void confirm(Delivery delivery, AcknowledgeType type, long at) {
        delivery.acknowledge(type, at * SECOND);
        delivery.answered(Delivery.Outcome.CONFIRMED, at * SECOND + 1);
    }

    private void check() {
        new QueueRules(3, Duration.ofSeconds(5)).check(deliveries, Map.of(JOBS, List.of(JOB)), deadLetters);
    }

    private void assertBroken(String rule) {
        String message =
                String.valueOf(assertThrows(Violation.class, this::check).getMessage());
        assertTrue(message.startsWith(rule), message);
    }

    @Test
    void anAcceptWithoutAnAnswerMayEndARecordButARefusedAcceptDoesNot() {
        Delivery delivery = deliver(JOB, 1, 1, 1);
        delivery.acknowledge(ACCEPT, 2 * SECOND);
        check();
        delivery.answered(Delivery.Outcome.NO_EFFECT, 3 * SECOND);
        assertBroken("a record is neither accepted nor a dead letter");
    }

    @Test
    void anAcceptedRecordIsNeitherFetchedLaterNorFinishedAgain() {
        confirm(deliver(JOB, 1, 1, 1), ACCEPT, 5);
        Delivery ofAnotherLeader = deliver(JOB, 2, 1, 4);
        check();
        var _ = deliver(JOB, 3, 1, 6);
        assertBroken("a record returns after a confirmed accept");
        confirm(ofAnotherLeader, ACCEPT, 6);
        assertBroken("a record is finished twice");
    }

    @Test
    void aLockKeepsOtherWorkersOutForItsTerm() {
        Delivery first = deliver(JOB, 1, 1, 1);
        confirm(deliver(JOB, 1, 2, 12), ACCEPT, 13);
        check();
        first.lockedUntil(15 * SECOND);
        assertBroken("a record is held by two workers");
    }

    @Test
    void eachDeliveryOfATermHasItsOwnCountUpToTheLimit() {
        deadLetters.add(JOB.value());
        var _ = deliver(JOB, 1, 3, 1);
        check();
        var _ = deliver(JOB, 1, 3, 20);
        assertBroken("a delivery count is given twice");
        deliveries.set(1, deliver(JOB, 1, 4, 20));
        assertBroken("a record is delivered more often than the limit");
    }

    @Test
    void aConfirmedReleaseIsCountedAndPausesTheRecordAlsoForTheNextLeader() {
        deadLetters.add(JOB.value());
        confirm(deliver(JOB, 1, 1, 1), RELEASE, 2);
        var _ = deliver(JOB, 2, 2, 7);
        check();
        var _ = deliver(JOB, 3, 2, 6);
        assertBroken("a released record comes before its pause ends");
        deliveries.set(2, deliver(JOB, 3, 1, 30));
        assertBroken("a confirmed release is not counted");
    }

    @Test
    void deadLettersAreTheRejectedRecordsAndNoAcceptedOnes() {
        Delivery delivery = deliver(JOB, 1, 1, 1);
        confirm(delivery, REJECT, 2);
        assertBroken("a rejected record is no dead letter");
        deadLetters.add(JOB.value());
        check();
        confirm(delivery, ACCEPT, 2);
        assertBroken("an accepted record is a dead letter");
    }

    @Test
    void onlyCommittedRecordsAreDeliveredOrDead() {
        confirm(deliver(JOB, 1, 1, 1), ACCEPT, 2);
        check();
        deadLetters.add("aborted");
        assertBroken("dead letters are no committed records");
        var _ = deliver(new Stored(8, "aborted"), 1, 1, 1);
        assertBroken("a record is delivered that is aborted");
    }
}
