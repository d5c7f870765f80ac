package io.gokafka.kit.queue;

import static io.gokafka.api.request.Settlement.Outcome.ACCEPT;
import static io.gokafka.api.request.Settlement.Outcome.RELEASE;
import static io.gokafka.api.request.Settlement.Outcome.RETURN;
import static io.gokafka.kit.queue.Delivery.Outcome.CONFIRMED;
import static io.gokafka.kit.queue.Delivery.Outcome.NO_EFFECT;
import static io.gokafka.kit.queue.Delivery.Outcome.UNKNOWN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.Settlement;
import io.gokafka.kit.queue.QueueHistory.Job;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The rules for sessionless workers, on invented histories. Times are in seconds, and a receipt's lock lasts 10 s. */
class ReceiptRulesTest {
    private static final long SECOND = 1_000_000_000;
    private static final Duration LOCK = Duration.ofSeconds(10);

    private final Map<String, String> group =
            new HashMap<>(Map.of("share.delivery.count.limit", "3", "share.retry.backoff.ms", "2000"));
    private final Set<Allowance> allowances = EnumSet.noneOf(Allowance.class);
    private final List<Job> jobs = new ArrayList<>();
    private final List<Delivery> deliveries = new ArrayList<>();
    private Job job = write();
    private long term = 1;

    @Test
    void aLockKeepsASessionOutAfterALeaderChangeUnlessClocksJump() {
        receive(1, 1);
        term++;
        fetch(2, 11);
        assertBroken();
        deliveries.removeLast();
        fetch(2, 10);
        assertBroken(QueueRule.RECEIPT_LOCK);
        allowances.add(Allowance.CLOCK_JUMPS);
        assertBroken();
    }

    @Test
    void noAllowanceLetsOneLeaderBreakALock() {
        allowances.addAll(EnumSet.allOf(Allowance.class));
        receive(1, 1);
        fetch(2, 5);
        assertBroken(QueueRule.RECEIPT_LOCK, QueueRule.ONE_HOLDER);
    }

    @Test
    void twoReceiptsAreNeverHeldAtOnceButANewLeaderMayForgetASession() {
        fetch(1, 1).lockedUntil(30 * SECOND);
        term++;
        receive(1, 2);
        assertBroken();
        term++;
        receive(1, 2);
        assertBroken(QueueRule.RECEIPT_LOCK);
    }

    @Test
    void onlyAConfirmedExtensionProlongsALockAndNoneShortensIt() {
        Receipt receipt = receive(1, 1);
        term++;
        fetch(2, 12);
        receipt.extended(LOCK, 4 * SECOND, 4 * SECOND, UNKNOWN);
        assertBroken();
        receipt.extended(LOCK, 5 * SECOND, 5 * SECOND, CONFIRMED);
        receipt.extended(Duration.ofSeconds(1), 6 * SECOND, 6 * SECOND, CONFIRMED);
        assertBroken(QueueRule.RECEIPT_LOCK);
    }

    @Test
    void aReceiptIsRejectedOnlyAfterItsLock() {
        settle(receive(1, 1), ACCEPT, 11, NO_EFFECT);
        assertBroken();
        settle(receive(2, 12), ACCEPT, 21, NO_EFFECT);
        assertBroken(QueueRule.RECEIPT_IS_HONORED);
    }

    @Test
    void anAcceptThatIsConfirmedOnARetryIsFinal() {
        Receipt receipt = receive(1, 1);
        settle(receipt, ACCEPT, 2, UNKNOWN);
        term++;
        fetch(2, 20);
        assertBroken();
        settle(receipt, ACCEPT, 3, CONFIRMED);
        assertBroken(QueueRule.NO_RETURN);
    }

    @Test
    void aConfirmedAcceptCanBeRepeatedButNotContradicted() {
        Receipt receipt = receive(1, 1);
        settle(receipt, ACCEPT, 2, CONFIRMED);
        settle(receipt, RELEASE, 3, NO_EFFECT);
        settle(receipt, ACCEPT, 40, UNKNOWN);
        settle(receipt, ACCEPT, 50, CONFIRMED);
        assertBroken();
        settle(receipt, ACCEPT, 60, NO_EFFECT);
        assertBroken(QueueRule.ACCEPT_IS_REPEATABLE);
    }

    @Test
    void aWorkerMayNotContradictAnUnconfirmedSettlement() {
        Receipt receipt = receive(1, 1);
        settle(receipt, ACCEPT, 2, UNKNOWN);
        assertThrows(IllegalStateException.class, () -> settle(receipt, RELEASE, 3, CONFIRMED));
    }

    @Test
    void aSettlementIsNotConfirmedAfterARedelivery() {
        Receipt receipt = receive(1, 1);
        settle(receipt, RELEASE, 2, CONFIRMED);
        settle(receipt, RELEASE, 3, CONFIRMED);
        receive(2, 5);
        settle(receipt, RELEASE, 6, NO_EFFECT);
        assertBroken();
        settle(receipt, RELEASE, 7, CONFIRMED);
        assertBroken(QueueRule.STALE_RECEIPT);
    }

    @Test
    void onlyAReleaseMayBeRepeatedAfterADeliveryThatANewLeaderHasForgotten() {
        Receipt receipt = receive(1, 1);
        settle(receipt, RELEASE, 2, CONFIRMED);
        fetch(2, 5);
        settle(receipt, RELEASE, 6, CONFIRMED);
        assertBroken();
        settle(receipt, ACCEPT, 7, CONFIRMED);
        assertBroken(QueueRule.STALE_RECEIPT);
    }

    @Test
    void aRejectedReturnMayHaveWorkedOnTheBrokersFirstAttempt() {
        settle(receive(1, 1), RETURN, 2, NO_EFFECT);
        receive(1, 3);
        assertBroken();
    }

    @Test
    void aSettledJobIsNotExtended() {
        Receipt receipt = receive(1, 1);
        settle(receipt, ACCEPT, 2, CONFIRMED);
        receipt.extended(LOCK, 3 * SECOND, 3 * SECOND, CONFIRMED);
        assertBroken(QueueRule.STALE_RECEIPT);
    }

    @Test
    void theNextLeaderCountsAReceiptsDelivery() {
        receive(1, 1);
        term++;
        fetch(1, 20);
        assertBroken(QueueRule.RECEIPT_IS_COUNTED);
    }

    @Test
    void aReturnHasNoBackoffAndDoesNotCountEvenAtTheLimit() {
        settle(receive(3, 1), RETURN, 2, CONFIRMED);
        settle(receive(3, 3), ACCEPT, 4, CONFIRMED);
        assertBroken();
    }

    @Test
    void aReleaseHasABackoff() {
        settle(receive(1, 1), RELEASE, 2, CONFIRMED);
        receive(2, 3);
        assertBroken(QueueRule.RETRY_BACKOFF);
    }

    @Test
    void aJobIsLostUnlessOneOfItsAcceptsMayHaveWorked() {
        group.put("errors.deadletterqueue.topic.name", "dlq");
        settle(receive(1, 1), ACCEPT, 12, NO_EFFECT);
        assertBroken(QueueRule.NOTHING_LOST);
        Receipt second = receive(2, 13);
        settle(second, ACCEPT, 14, UNKNOWN);
        settle(second, ACCEPT, 30, NO_EFFECT);
        assertBroken();
    }

    @Test
    void aKeyIsHeldForTheReceiptsLockAndNotTheQueues() {
        group.put("share.ordering.mode", "key");
        receive(1, 1);
        settle(receive(2, 12), ACCEPT, 15, CONFIRMED);
        job = write();
        receive(1, 16);
        assertBroken();
        deliveries.removeLast();
        receive(1, 14);
        assertBroken(QueueRule.KEY_ORDER, QueueRule.KEY_OVERLAP);
    }

    private Job write() {
        jobs.add(Job.stored("job" + jobs.size(), 0, jobs.size(), 0).withKey(Optional.of("key")));
        return jobs.getLast();
    }

    private Delivery fetch(int count, long at) {
        var fetch = new Delivery.Fetch(
                "worker" + deliveries.size(),
                new TopicPartition("jobs", 0),
                OptionalLong.of(term),
                at * SECOND,
                at * SECOND);
        deliveries.add(new Delivery(fetch, job.offset(), job.id(), count));
        return deliveries.getLast();
    }

    private Receipt receive(int count, long at) {
        return fetch(count, at).issueReceipt(LOCK);
    }

    private static void settle(Receipt receipt, Settlement.Outcome as, long at, Delivery.Outcome outcome) {
        receipt.settled(as, at * SECOND, at * SECOND + 1, outcome);
    }

    private void assertBroken(QueueRule... expected) {
        var history = new QueueHistory(
                new QueueSettings(group, Map.of()), allowances, jobs, deliveries, List.of(), List.of(), List.of());
        assertEquals(
                Set.of(expected),
                new QueueChecker(history)
                        .violations().stream().map(QueueChecker.Violation::rule).collect(Collectors.toSet()));
    }
}
