package io.gokafka.broker.feature.share;

import static io.gokafka.api.request.AcknowledgeType.ACCEPT;
import static io.gokafka.api.request.AcknowledgeType.REJECT;
import static io.gokafka.api.request.AcknowledgeType.RELEASE;
import static io.gokafka.api.request.AcknowledgeType.RENEW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.OffsetGap;
import io.gokafka.api.request.AcknowledgeType;
import io.gokafka.api.request.Acknowledgement;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareFetch.Acquired;
import io.gokafka.api.request.ShareState;
import io.gokafka.api.request.ShareState.Range;
import io.gokafka.api.request.ShareState.Stage;
import io.gokafka.broker.feature.contract.ShareGroupConfig;
import io.gokafka.common.request.WriteShareStates.Write;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The decisions of a share partition, on a log whose batches have ten records. */
final class SharePartitionTest {
    private ShareGroupConfig config = Moments.config(5, 2000, Duration.ZERO, false);
    private int maxRanges = 10_000;
    private long millis;
    private long wallClockAheadMillis;
    private long logEnd = 1000;
    private final StoredShare stored = Moments.emptyState();
    private SharePartition partition = new SharePartition(stored.toState(), List.of(), now());

    @Test
    void aStoredLockLastsNoLongerThanItsLengthWhateverTheClocksSay() {
        Range locked = new Range(0, 0, Stage.AVAILABLE, 1, Long.MAX_VALUE / 2, 1, 5_000, "");
        ShareGroupConfig settings = Moments.config(5, 100, Duration.ZERO, false);
        SharePartition loaded = new SharePartition(
                new ShareState(Moments.KEY, 1, 1, 1, List.of(locked), 0, 0), List.of(), Moments.at(0, settings, 100));
        long end = KeyOrder.CLOCK_MARGIN.toMillis() + 5_000;
        assertTrue(loaded.expire(Moments.at(end - 1, settings, 100)).isEmpty());
        assertEquals(1, loaded.expire(Moments.at(end, settings, 100)).ranges().size());
    }

    @Test
    void aBatchIsAcquiredToItsEndUnlessTheLimitIsExact() {
        assertEquals(List.of(new Acquired(0, 19, 1)), acquire("a", 15, false));
        assertEquals(List.of(new Acquired(20, 34, 1)), acquire("b", 15, true));
        assertEquals(List.of(new Acquired(35, 39, 1)), acquire("a", 1, false));
    }

    @Test
    void onlyTheHolderAcknowledgesAndARefusalChangesNothing() {
        acquire("a", 10, true);
        acquire("b", 10, true);
        assertRefused(ErrorCode.INVALID_RECORD_STATE, "b", new Acknowledgement(0, 0, List.of(ACCEPT)));
        assertRefused(
                ErrorCode.INVALID_RECORD_STATE,
                "a",
                new Acknowledgement(0, 4, List.of(ACCEPT)),
                new Acknowledgement(9, 10, List.of(ACCEPT)));
        assertRefused(ErrorCode.INVALID_RECORD_STATE, "b", new Acknowledgement(10, 20, List.of(ACCEPT)));
        assertEquals(20, partition.locked());
        acknowledge("a", 0, 9, ACCEPT);
        assertRefused(ErrorCode.INVALID_RECORD_STATE, "a", new Acknowledgement(0, 0, List.of(ACCEPT)));
    }

    @Test
    void malformedAcknowledgementsAreRefused() {
        acquire("a", 10, true);
        assertRefused(ErrorCode.INVALID_REQUEST, "a", new Acknowledgement(-1, 0, List.of(ACCEPT)));
        assertRefused(ErrorCode.INVALID_REQUEST, "a", new Acknowledgement(3, 2, List.of(ACCEPT)));
        assertRefused(ErrorCode.INVALID_REQUEST, "a", new Acknowledgement(0, Long.MAX_VALUE, List.of(ACCEPT)));
        assertRefused(ErrorCode.INVALID_REQUEST, "a", new Acknowledgement(0, 2, List.of()));
        assertRefused(ErrorCode.INVALID_REQUEST, "a", new Acknowledgement(0, 2, List.of(ACCEPT, REJECT)));
        assertRefused(
                ErrorCode.INVALID_REQUEST,
                "a",
                new Acknowledgement(0, 2, List.of(ACCEPT)),
                new Acknowledgement(2, 3, List.of(ACCEPT)));
    }

    @Test
    void aReleasedRecordComesAgainOnlyOnceTheReleaseIsStored() {
        logEnd = 10;
        acquire("a", 10, true);
        SharePartition.Change change =
                partition.acknowledge("a", List.of(new Acknowledgement(3, 3, List.of(RELEASE))), now());
        assertEquals(List.of(), acquire("b", 10, true));
        store(change);
        assertEquals(List.of(new Acquired(3, 3, 2)), acquire("b", 10, true));
    }

    @Test
    void ofATimeoutAndAnAcknowledgementOnlyTheFirstWins() {
        acquire("a", 2, true);
        millis += Moments.LOCK.toMillis();
        acknowledge("a", 0, 0, ACCEPT);
        SharePartition.Change expired = partition.expire(now());
        assertEquals(List.of(new Range(1, 1, Stage.AVAILABLE, 1, 0)), expired.ranges());
        assertRefused(ErrorCode.INVALID_RECORD_STATE, "a", new Acknowledgement(1, 1, List.of(ACCEPT)));
    }

    @Test
    void renewingRestartsTheLock() {
        acquire("a", 2, true);
        millis += 20_000;
        acknowledge("a", 0, 0, RENEW);
        millis += 10_000;
        assertEquals(
                List.of(new Range(1, 1, Stage.AVAILABLE, 1, 0)),
                partition.expire(now()).ranges());
        millis += 19_999;
        assertTrue(partition.expire(now()).isEmpty());
        millis += 1;
        assertEquals(
                List.of(new Range(0, 0, Stage.AVAILABLE, 1, 0)),
                partition.expire(now()).ranges());
    }

    @Test
    void aRecordThatCrashesItsWorkerEndsAloneAndItsNeighboursSurvive() {
        logEnd = 100;
        List<Long> sizes = new ArrayList<>();
        for (List<Acquired> got = acquire("a", 500, false); !got.isEmpty(); got = acquire("a", 500, false)) {
            if (got.stream().anyMatch(range -> range.firstOffset() <= 42 && 42 <= range.lastOffset())) {
                sizes.add(partition.locked());
                store(partition.releaseAll("a", now()));
            } else {
                got.forEach(range -> acknowledge("a", range.firstOffset(), range.lastOffset(), ACCEPT));
            }
        }
        assertEquals(List.of(100L, 100L, 100L, 50L, 1L), sizes);
        assertEquals(1, partition.dead());
        assertEquals(100, stored.toState().startOffset());
    }

    @Test
    void thePauseBeforeARetryDoublesAndOutlivesItsLeader() {
        config = Moments.config(5, 2000, Duration.ofSeconds(1), false);
        logEnd = 1;
        for (long pause : List.of(1000L, 2000L, 4000L)) {
            assertEquals(1, acquire("a", 1, true).size());
            acknowledge("a", 0, 0, RELEASE);
            partition = new SharePartition(stored.toState(), List.of(), now());
            millis += pause - 1;
            assertEquals(List.of(), acquire("a", 1, true));
            millis += 1;
        }
        assertEquals(List.of(new Acquired(0, 0, 4)), acquire("a", 1, true));
        assertEquals(3, partition.retried());
    }

    @Test
    void aJumpOfTheWallClockDoesNotChangeAPause() {
        config = Moments.config(5, 2000, Duration.ofSeconds(1), false);
        logEnd = 1;
        acquire("a", 1, true);
        acknowledge("a", 0, 0, RELEASE);
        wallClockAheadMillis = 300_000;
        assertEquals(List.of(), acquire("a", 1, true));
        wallClockAheadMillis = -300_000;
        millis += 1000;
        assertEquals(List.of(new Acquired(0, 0, 2)), acquire("a", 1, true));
    }

    @Test
    void noMoreRecordsAreLockedThanTheLimit() {
        config = Moments.config(5, 100, Duration.ZERO, false);
        assertEquals(List.of(new Acquired(0, 99, 1)), acquire("a", 500, false));
        assertEquals(List.of(), acquire("b", 500, false));
        acknowledge("a", 10, 14, ACCEPT);
        assertEquals(List.of(new Acquired(100, 104, 1)), acquire("b", 500, true));
    }

    @Test
    void aMillionRecordsPassOneThatIsStuck() {
        logEnd = 1_000_001;
        acquire("stuck", 1, true);
        for (List<Acquired> got = acquire("a", 1000, true); !got.isEmpty(); got = acquire("a", 1000, true)) {
            acknowledge("a", got.getFirst().firstOffset(), got.getFirst().lastOffset(), ACCEPT);
        }
        assertEquals(1, partition.ranges());
        assertEquals(
                List.of(new Range(0, 0, Stage.AVAILABLE, 0, 0)),
                stored.toState().ranges());
        assertEquals(logEnd, stored.toState().endOffset());
    }

    @Test
    void newRecordsWaitWhileThereAreTooManyRanges() {
        config = Moments.config(5, 2000, Duration.ofSeconds(1), false);
        maxRanges = 3;
        for (int offset = 0; offset < 3; offset++) {
            acquire("a", 1, true);
            acknowledge("a", offset, offset, RELEASE);
        }
        assertEquals(List.of(), acquire("a", 1, true));
        millis += 1000;
        assertEquals(List.of(new Acquired(0, 0, 2)), acquire("a", 1, true));
    }

    @Test
    void recordsThatWereGivenBackDoNotCountAsDelivered() {
        partition.giveBack("a", acquire("a", 10, true));
        assertEquals(List.of(new Acquired(0, 9, 1)), acquire("b", 10, true));
    }

    @Test
    void retentionFinishesAvailableRecordsAndLeavesHeldOnesToTheirMember() {
        acquire("a", 10, true);
        acknowledge("a", 0, 4, RELEASE);
        partition.skipDeleted(20);
        store(partition.expire(now()));
        assertEquals(5, stored.toState().startOffset());
        acknowledge("a", 5, 9, ACCEPT);
        assertEquals(20, stored.toState().startOffset());
    }

    @Test
    void theGapOfARestoreDoesNotCountAsExpired() {
        partition = new SharePartition(stored.toState(), List.of(new OffsetGap(5, 105)), now());
        partition.skipDeleted(110);
        assertEquals(10, partition.expired());
    }

    private List<Acquired> acquire(String member, int records, boolean isExact) {
        Claim claim = Moments.claim(member, records, isExact);
        partition.nextOffset(logEnd, now()).ifPresent(from -> {
            List<SharePartition.Batch> batches = new ArrayList<>();
            for (long first = from - from % 10; first < Math.min(logEnd, from + records + 20); first += 10) {
                batches.add(new SharePartition.Batch(first, Math.min(first + 9, logEnd - 1), true));
            }
            partition.acquire(claim, from, batches, now());
        });
        return claim.acquired();
    }

    private void acknowledge(String member, long first, long last, AcknowledgeType type) {
        store(partition.acknowledge(member, List.of(new Acknowledgement(first, last, List.of(type))), now()));
    }

    private void assertRefused(ErrorCode code, String member, Acknowledgement... given) {
        assertEquals(
                code,
                assertThrows(RequestException.class, () -> partition.acknowledge(member, List.of(given), now()))
                        .code());
    }

    private void store(SharePartition.Change change) {
        stored.merge(new Write(Moments.KEY, 1, 1, change.ranges(), partition.retried(), partition.dead(), 0, 0));
        partition.stored(change);
    }

    private SharePartition.Moment now() {
        SharePartition.Moment steady = Moments.at(millis, config, maxRanges);
        return new SharePartition.Moment(config, steady.nanos(), steady.millis() + wallClockAheadMillis, maxRanges);
    }
}
