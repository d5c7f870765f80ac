package io.gokafka.distribution.queues;

import static org.apache.kafka.clients.consumer.AcknowledgeType.ACCEPT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.REJECT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RELEASE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.distribution.queues.Checker.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each rule finds its fault, and allows what a right broker may do. Most histories have one job. */
final class CheckerTest {
    private static final Job.Position POSITION = new Job.Position(new UUID(0, 1), 0, 0);
    private static final int ID = 7;

    private final Settings settings = new Settings("jobs");
    private final List<Attempt> attempts = new ArrayList<>();
    private final List<Letter> letters = new ArrayList<>();
    private List<History.Share> shares = List.of();
    private UUID topicId = POSITION.topicId();
    private boolean aborted;
    private boolean removed;
    private int markers;
    private int dead;
    private int dropped;
    private int expired;
    private int leaderChanges;

    @Test
    void aJobIsLostUnlessItMayHaveBeenAccepted() {
        assertFaults(Fault.LOST);
        deliver(1, ACCEPT, false);
        assertFaults();
    }

    @Test
    void aJobMayGoWithItsTopic() {
        topicId = new UUID(0, 2);
        assertFaults();
    }

    @Test
    void aRejectedJobNeedsItsLetterEvenWhenItsRecordIsRemoved() {
        new DeadLetters(false).configure(settings);
        deliver(1, REJECT, true);
        removed = true;
        assertFaults(Fault.LOST);
        letter(Optional.empty());
        assertFaults();
        dead = 0;
        assertFaults(Fault.COUNT_TOO_LOW);
    }

    @Test
    void aDroppedJobIsCountedOnce() {
        deliver(Attempt.DELIVERY_LIMIT, RELEASE, true);
        dead = 1;
        assertFaults(Fault.COUNT_TOO_LOW);
        dropped = 1;
        assertFaults();
        dropped = 2;
        assertFaults(Fault.COUNT_TOO_HIGH);
    }

    @Test
    void anExpiredJobIsCountedOnceByEachLeaderAtMost() {
        removed = true;
        assertFaults(Fault.COUNT_TOO_LOW);
        expired = 1;
        assertFaults();
        expired = 2;
        assertFaults(Fault.COUNT_TOO_HIGH);
        leaderChanges = 1;
        assertFaults();
    }

    @Test
    void aRemovedMarkerMayExpireButAnAcceptedJobMayNot() {
        deliver(1, ACCEPT, true);
        markers = 1;
        expired = 1;
        assertFaults(Fault.COUNT_TOO_HIGH);
        removed = true;
        assertFaults();
        expired = 2;
        assertFaults(Fault.COUNT_TOO_HIGH);
    }

    @Test
    void aJobThatWasDroppedOrHasExpiredIsInOneOfTheCounts() {
        deliver(1, REJECT, false);
        removed = true;
        assertFaults(Fault.COUNT_TOO_LOW);
        expired = 1;
        assertFaults();
        dropped = 1;
        assertFaults(Fault.COUNT_TOO_HIGH);
    }

    @Test
    void anAbortedJobIsNotDelivered() {
        aborted = true;
        assertFaults();
        deliver(1, RELEASE, false);
        assertFaults(Fault.ABORTED_DELIVERED);
    }

    @Test
    void aJobWaitsForItsDelay() {
        attempts.add(new Attempt(ID, 1, ACCEPT, true, 100, 100));
        settings.topic.put(Settings.DELAY, "100");
        assertFaults();
        settings.topic.put(Settings.DELAY, "101");
        assertFaults(Fault.EARLY);
    }

    @ParameterizedTest
    @CsvSource({"1,ACCEPT,true", "1,RELEASE,true", "2,ACCEPT,false"})
    void onlyAStaleDeliveryMayFollowAConfirmedAccept(int count, AcknowledgeType type, boolean confirmed) {
        deliver(1, ACCEPT, true);
        deliver(1, ACCEPT, false);
        assertFaults();
        deliver(count, type, confirmed);
        assertFaults(Fault.DELIVERED_AFTER_FINISH);
    }

    @Test
    void anUnseenOrAcceptedJobHasNoLetter() {
        letter(Optional.empty());
        assertFaults(Fault.NEEDLESS_LETTER);
        deliver(1, ACCEPT, true);
        assertFaults(Fault.NEEDLESS_LETTER, Fault.COUNT_TOO_HIGH);
    }

    @Test
    void aLetterHasACopyOfItsOwnJobWhenTheGroupAsksForOne() {
        deliver(1, REJECT, true);
        letter(Optional.of(ID));
        assertFaults(Fault.WRONG_COPY);
        new DeadLetters(true).configure(settings);
        assertFaults();
        letter(Optional.empty());
        assertFaults(Fault.WRONG_COPY);
        removed = true;
        assertFaults();
        letter(Optional.of(ID + 1));
        assertFaults(Fault.WRONG_COPY);
    }

    @Test
    void deliveriesAndLettersComeFromJobs() {
        deliver(1, ACCEPT, true);
        letters.add(new Letter(new Job.Position(new UUID(0, 2), 0, 0), Optional.empty(), false));
        assertFaults(Fault.INVENTED);
        letters.clear();
        attempts.add(new Attempt(ID + 1, 1, ACCEPT, true, 0, 0));
        assertFaults(Fault.INVENTED);
    }

    @Test
    void partitionsOfOneLeaderTakeTurns() {
        deliver(1, ACCEPT, true);
        shares = List.of(new History.Share(0, "a", 80), new History.Share(1, "a", 8), new History.Share(2, "b", 5));
        assertFaults();
        shares = List.of(new History.Share(0, "a", 80), new History.Share(1, "a", 7));
        assertFaults(Fault.STARVED);
    }

    private void deliver(int count, AcknowledgeType type, boolean confirmed) {
        long now = attempts.size();
        attempts.add(new Attempt(ID, count, type, confirmed, now, now));
    }

    private void letter(Optional<Integer> copyOf) {
        letters.add(new Letter(POSITION, copyOf, false));
        dead = 1;
    }

    private void assertFaults(Fault... expected) {
        var counts = new History.Counts(0, 1L + markers, dead, dropped, expired, leaderChanges);
        var history = new History(
                settings,
                topicId,
                List.of(new Job(ID, POSITION, aborted, 0)),
                attempts,
                letters,
                removed ? Set.of(ID) : Set.of(),
                Set.of(),
                List.of(counts),
                shares);
        assertEquals(
                Set.of(expected),
                Checker.check(history).stream().map(Checker.Violation::fault).collect(Collectors.toSet()));
    }
}
