package io.gokafka.kit.queue;

import static io.gokafka.api.request.AcknowledgeType.ACCEPT;
import static io.gokafka.api.request.AcknowledgeType.REJECT;
import static io.gokafka.api.request.AcknowledgeType.RELEASE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.AcknowledgeType;
import io.gokafka.kit.queue.QueueHistory.Counters;
import io.gokafka.kit.queue.QueueHistory.Job;
import io.gokafka.kit.queue.QueueHistory.Letter;
import io.gokafka.kit.queue.QueueHistory.Share;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each rule finds its fault, and allows what a right broker may do. A history has one job. Times are in seconds. */
class QueueCheckerTest {
    private static final String ID = "job";
    private static final long SECOND = 1_000_000_000;

    private final Map<String, String> group = new HashMap<>(Map.of(
            "share.delivery.count.limit",
            "4",
            "share.retry.backoff.ms",
            "5000",
            "share.retry.backoff.max.ms",
            "12000"));
    private final Map<String, String> topic = new HashMap<>();
    private final Set<Allowance> allowances = EnumSet.noneOf(Allowance.class);
    private final List<Delivery> deliveries = new ArrayList<>();
    private final List<Letter> letters = new ArrayList<>();
    private List<Counters> counters = List.of();
    private List<Share> shares = List.of();
    private Job job = Job.stored(ID, 0, 0, 0);
    private String worker = "first";
    private long term = 1;
    private long leaderChanges;

    @Test
    void anAcceptWithoutAnAnswerMayEndAJobButARefusedAcceptDoesNot() {
        useLetters();
        assertBroken(QueueRule.NOTHING_LOST);
        Delivery delivery = deliver(1, 1);
        delivery.acknowledge(ACCEPT, SECOND);
        assertHolds();
        delivery.answered(Delivery.Outcome.NO_EFFECT, SECOND);
        assertBroken(QueueRule.NOTHING_LOST);
    }

    @Test
    void aJobMayGoWithItsTopic() {
        assertBroken(QueueRule.NOTHING_LOST);
        job = new Job(ID, 0, 0, 0, false, false, true);
        assertHolds();
    }

    @Test
    void aDeadJobNeedsItsLetterEvenWhenItsRecordIsRemoved() {
        useLetters();
        removeJob();
        Delivery last = deliver(4, 1);
        confirm(last, REJECT, 2);
        assertBroken(QueueRule.NOTHING_LOST);
        confirm(last, RELEASE, 2);
        assertBroken(QueueRule.NOTHING_LOST);
        letters.add(Letter.withCopyOf(ID));
        assertHolds();
        count(0, 0, 0);
        assertBroken(QueueRule.COUNTERS_MISS_NOTHING);
    }

    @Test
    void deliveriesAndLettersComeFromJobs() {
        confirm(deliver(1, 1), ACCEPT, 2);
        letters.add(Letter.withCopyOf("other"));
        assertBroken(QueueRule.NOTHING_INVENTED);
        letters.clear();
        job = Job.stored(ID, 0, 1, 0);
        assertBroken(QueueRule.NOTHING_INVENTED);
        job = Job.stored("other", 0, 0, 0);
        assertBroken(QueueRule.NOTHING_INVENTED, QueueRule.NOTHING_LOST);
    }

    @Test
    void anAbortedJobIsNeitherDeliveredNorDead() {
        job = new Job(ID, 0, 0, 0, true, false, false);
        assertHolds();
        letters.add(Letter.withCopyOf(ID));
        assertBroken(QueueRule.ABORTED_IS_HIDDEN);
        letters.clear();
        deliver(1, 1);
        assertBroken(QueueRule.ABORTED_IS_HIDDEN);
    }

    @Test
    void aJobWaitsForItsDelay() {
        deliver(1, 1);
        topic.put("delivery.delay.ms", "1000");
        assertHolds();
        topic.put("delivery.delay.ms", "1001");
        assertBroken(QueueRule.NOT_EARLY);
    }

    @Test
    void onlyOneLeaderFinishesAJob() {
        confirm(deliver(1, 1), ACCEPT, 5);
        term++;
        Delivery second = deliver(1, 4);
        assertHolds();
        confirm(second, REJECT, 6);
        assertBroken(QueueRule.FINISHED_ONCE);
    }

    @Test
    void noLaterFetchBringsAFinishedJob() {
        allowances.addAll(EnumSet.allOf(Allowance.class));
        confirm(deliver(1, 1), ACCEPT, 2);
        term++;
        deliver(1, 3);
        assertBroken(QueueRule.NO_RETURN);
    }

    @Test
    void anEarlierFetchBringsOnlyAStaleDeliveryOfAFinishedJob() {
        confirm(deliver(2, 1), ACCEPT, 2);
        deliver(1, 0, 3);
        assertHolds();
        Delivery next = deliver(3, 0, 3);
        assertBroken(QueueRule.NO_RETURN);
        allowances.add(Allowance.LATE_ACKNOWLEDGEMENTS);
        assertHolds();
        confirm(next, RELEASE, 4);
        assertBroken(QueueRule.NO_RETURN);
    }

    @Test
    void aLockKeepsOtherWorkersOutForItsTerm() {
        Delivery first = deliver(1, 1);
        first.lockedUntil(11 * SECOND);
        deliver(2, 12);
        assertHolds();
        first.lockedUntil(15 * SECOND);
        assertBroken(QueueRule.ONE_HOLDER);
        first.fetchedInTerm(0);
        assertHolds();
    }

    @Test
    void onlyAnotherLeaderRepeatsADeliveryCount() {
        deliver(1, 1);
        term++;
        deliver(1, 2);
        assertHolds();
        deliver(1, 3);
        assertBroken(QueueRule.DISTINCT_COUNTS);
    }

    @Test
    void noAllowanceLiftsTheDeliveryLimit() {
        allowances.addAll(EnumSet.allOf(Allowance.class));
        deliver(4, 1);
        assertHolds();
        deliver(5, 2);
        assertBroken(QueueRule.DELIVERY_LIMIT);
    }

    @Test
    void theNextLeaderCountsAConfirmedRelease() {
        Delivery first = deliver(1, 1);
        term++;
        deliver(1, 30);
        assertHolds();
        confirm(first, RELEASE, 2);
        assertBroken(QueueRule.RELEASE_IS_COUNTED);
    }

    @ParameterizedTest
    @CsvSource({"1,5", "2,10", "3,12"})
    void theBackoffDoublesUpToItsMaximumAlsoForTheNextLeader(int count, long backoff) {
        confirm(deliver(count, 1), RELEASE, 1);
        deliver(count + 1, 1 + backoff);
        assertHolds();
        term++;
        deliver(count + 1, backoff);
        assertBroken(QueueRule.RETRY_BACKOFF);
        allowances.add(Allowance.CLOCK_JUMPS);
        assertHolds();
    }

    @Test
    void noAllowanceLetsALeaderGiveAReleasedJobToAnotherWorkerEarly() {
        allowances.addAll(EnumSet.allOf(Allowance.class));
        confirm(deliver(1, 1), RELEASE, 2);
        deliver(2, 0, 3);
        assertHolds();
        worker = "second";
        deliver(3, 0, 3);
        assertBroken(QueueRule.RETRY_BACKOFF);
    }

    @Test
    void anUnseenOrAcceptedJobHasNoLetter() {
        useLetters();
        letters.add(Letter.withCopyOf(ID));
        assertBroken(QueueRule.NO_NEEDLESS_LETTER);
        allowances.add(Allowance.LOST_DELIVERIES);
        assertHolds();
        confirm(deliver(1, 1), ACCEPT, 2);
        assertBroken(QueueRule.NO_NEEDLESS_LETTER);
    }

    @Test
    void aLetterHasACopyOfItsOwnJobWhenTheGroupAsksForOne() {
        confirm(deliver(1, 1), REJECT, 2);
        letters.add(Letter.withCopyOf(ID));
        assertBroken(QueueRule.NO_NEEDLESS_LETTER, QueueRule.RIGHT_COPY);
        useLetters();
        assertHolds();
        letters.add(new Letter(ID, Optional.empty()));
        assertBroken(QueueRule.RIGHT_COPY);
        removeJob();
        assertHolds();
        letters.add(new Letter(ID, Optional.of("other")));
        assertBroken(QueueRule.RIGHT_COPY);
    }

    @Test
    void aDroppedJobIsCountedOnce() {
        confirm(deliver(4, 1), RELEASE, 2);
        leaderChanges = 1;
        count(1, 0, 0);
        assertBroken(QueueRule.COUNTERS_MISS_NOTHING);
        count(1, 1, 0);
        assertHolds();
        count(2, 2, 0);
        assertBroken(QueueRule.COUNTERS_ADD_NOTHING);
        allowances.add(Allowance.REPEATED_DEATHS);
        assertHolds();
    }

    @Test
    void aRemovedJobAndItsMarkerExpireOnceForEachLeaderAtMost() {
        removeJob();
        count(0, 0, 0);
        assertBroken(QueueRule.COUNTERS_MISS_NOTHING);
        count(0, 0, 2);
        assertHolds();
        count(0, 0, 3);
        assertBroken(QueueRule.COUNTERS_ADD_NOTHING);
        leaderChanges = 1;
        count(0, 0, 4);
        assertHolds();
    }

    @Test
    void aRemovedMarkerMayExpireButAnAcceptedJobMayNot() {
        confirm(deliver(1, 1), ACCEPT, 2);
        count(0, 0, 1);
        assertBroken(QueueRule.COUNTERS_ADD_NOTHING);
        allowances.add(Allowance.REMOVED_MARKERS);
        assertHolds();
        count(0, 0, 2);
        assertBroken(QueueRule.COUNTERS_ADD_NOTHING);
    }

    @Test
    void aJobThatWasDroppedOrHasExpiredIsInOneOfTheCounters() {
        deliver(1, 1).acknowledge(REJECT, SECOND);
        removeJob();
        count(0, 0, 0);
        assertBroken(QueueRule.COUNTERS_MISS_NOTHING);
        count(0, 0, 2);
        assertHolds();
        count(1, 1, 2);
        assertBroken(QueueRule.COUNTERS_ADD_NOTHING);
    }

    @Test
    void partitionsOfOneLeaderTakeTurns() {
        deliver(1, 1);
        shares = List.of(new Share(0, "a", 80), new Share(1, "a", 8), new Share(2, "b", 5));
        assertHolds();
        shares = List.of(new Share(0, "a", 80), new Share(1, "a", 7));
        assertBroken(QueueRule.FAIR_SHARES);
    }

    private Delivery deliver(int count, long at) {
        return deliver(count, at, at);
    }

    private Delivery deliver(int count, long sentAt, long receivedAt) {
        var fetch = new Delivery.Fetch(
                worker, new TopicPartition("jobs", 0), OptionalLong.of(term), sentAt * SECOND, receivedAt * SECOND);
        deliveries.add(new Delivery(fetch, 0, ID, count));
        return deliveries.getLast();
    }

    private static void confirm(Delivery delivery, AcknowledgeType type, long at) {
        delivery.acknowledge(type, at * SECOND);
        delivery.answered(Delivery.Outcome.CONFIRMED, at * SECOND);
    }

    private void useLetters() {
        group.put("errors.deadletterqueue.topic.name", "dlq.jobs");
        group.put("errors.deadletterqueue.copy.record.enable", "true");
    }

    private void removeJob() {
        job = new Job(ID, 0, 0, 0, false, true, false);
    }

    /** The partition has the job and a marker. */
    private void count(long dead, long dropped, long expired) {
        counters = List.of(new Counters(0, 2, dead, dropped, expired, leaderChanges));
    }

    private void assertHolds() {
        assertBroken();
    }

    private void assertBroken(QueueRule... expected) {
        var history = new QueueHistory(
                new QueueSettings(group, topic), allowances, List.of(job), deliveries, letters, counters, shares);
        assertEquals(
                Set.of(expected),
                new QueueChecker(history)
                        .violations().stream().map(QueueChecker.Violation::rule).collect(Collectors.toSet()));
    }
}
