package io.gokafka.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.HostPort;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.request.AcknowledgeType;
import io.gokafka.api.request.Acknowledgement;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.ShareAcknowledge;
import io.gokafka.api.request.ShareFetch;
import io.gokafka.api.request.SharedPartition;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.client.cluster.Backoff;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The answers of a broker are in the hands of the test. */
final class ShareSessionTest {
    private static final TopicPartition JOBS = new TopicPartition("jobs", 0);
    private static final SharedPartition SHARED = new SharedPartition("jobs", 0);
    private static final Duration WAIT = Duration.ofSeconds(1);

    private final ShareSession session = new ShareSession(
            new HostPort("127.0.0.1", 1),
            QueueConfig.of("workers", "jobs"),
            "member",
            new Backoff(WAIT, WAIT, new SplittableRandom(1)),
            0);

    @BeforeEach
    void open() {
        session.want(Set.of(JOBS));
        assertEquals(Duration.ZERO, session.fetch(1, WAIT, 0).maxWait(), "nothing may overtake the opening fetch");
        session.fetched(true);
    }

    private PendingAck add(long offset, AcknowledgeType type) {
        PendingAck ack = new PendingAck(JOBS, offset, type);
        session.add(ack);
        return ack;
    }

    private void answer(Optional<ErrorCode> code) {
        Optional<Failure> failure = code.map(ShareSessionTest::failure);
        session.acknowledged(
                new ShareAcknowledge.Result(WAIT, List.of(new ShareAcknowledge.PartitionResult(SHARED, failure))), 0);
    }

    private static Failure failure(ErrorCode code) {
        return Failure.of(code, "as the test wants");
    }

    private static List<Acknowledgement> ranges(ShareAcknowledge request) {
        return request.partitions().getFirst().acknowledgements();
    }

    private static Receipt.Status status(PendingAck ack) {
        return ack.receipt().orTimeout(30, TimeUnit.SECONDS).join().status();
    }

    @Test
    void neighboursAreJoinedAndRenewalsGoApart() {
        add(7, AcknowledgeType.REJECT);
        add(6, AcknowledgeType.ACCEPT);
        add(5, AcknowledgeType.ACCEPT);
        add(9, AcknowledgeType.RENEW);
        assertEquals(
                List.of(
                        new Acknowledgement(5, 6, List.of(AcknowledgeType.ACCEPT)),
                        new Acknowledgement(7, 7, List.of(AcknowledgeType.REJECT))),
                ranges(session.acknowledge(0)));
        answer(Optional.empty());
        assertEquals(
                List.of(new Acknowledgement(9, 9, List.of(AcknowledgeType.RENEW))), ranges(session.acknowledge(0)));
    }

    @Test
    void oneLockThatHasEndedCostsOnlyItsOwnRecord() {
        List<PendingAck> acks = LongStream.range(0, 9)
                .mapToObj(offset -> add(offset, AcknowledgeType.ACCEPT))
                .toList();
        while (session.hasAcks()) {
            Acknowledgement range = ranges(session.acknowledge(0)).getFirst();
            boolean hasTheLostOne = range.firstOffset() <= 3 && 3 <= range.lastOffset();
            answer(hasTheLostOne ? Optional.of(ErrorCode.INVALID_RECORD_STATE) : Optional.empty());
        }
        acks.forEach(ack ->
                assertEquals(ack.offset() == 3 ? Receipt.Status.REFUSED : Receipt.Status.CONFIRMED, status(ack)));
    }

    @Test
    void noAnswerIsUnknownAndOpensANewSession() {
        PendingAck ack = add(1, AcknowledgeType.ACCEPT);
        session.acknowledge(0);
        session.acknowledgeFailed(failure(ErrorCode.TIMEOUT), 0);
        assertEquals(Receipt.Status.UNKNOWN, status(ack));
        ShareFetch next = session.fetch(1, WAIT, 0);
        assertEquals(ShareFetch.OPEN, next.sessionEpoch());
        assertEquals(SHARED, next.partitions().getFirst().partition());
    }

    @Test
    void aPartitionsFailureSaysWhetherTheAcknowledgementMayHaveHappened() {
        PendingAck doubtful = add(1, AcknowledgeType.ACCEPT);
        session.acknowledge(0);
        answer(Optional.of(ErrorCode.INDETERMINATE));
        PendingAck late = add(2, AcknowledgeType.ACCEPT);
        session.acknowledge(0);
        answer(Optional.of(ErrorCode.NOT_LEADER));
        assertEquals(Receipt.Status.UNKNOWN, status(doubtful));
        assertEquals(Receipt.Status.REFUSED, status(late));
    }

    @Test
    void anAcknowledgementThatOvertakesTheWaitingFetchIsSentAgainWithItsEpoch() {
        assertEquals(1, session.fetch(1, WAIT, 0).sessionEpoch());
        PendingAck ack = add(1, AcknowledgeType.ACCEPT);
        ShareAcknowledge first = session.acknowledge(0);
        session.acknowledgeFailed(failure(ErrorCode.INVALID_SHARE_SESSION_EPOCH), 0);
        assertFalse(session.mustOpen());
        assertTrue(session.isWaiting(WAIT.toNanos()));
        assertEquals(first, session.acknowledge(WAIT.toNanos()));
        answer(Optional.empty());
        assertEquals(Receipt.Status.CONFIRMED, status(ack));
    }

    @Test
    void closingAnswersWhatWasSentAndWhatWasNot() {
        PendingAck sent = add(1, AcknowledgeType.ACCEPT);
        session.acknowledge(0);
        PendingAck unsent = add(2, AcknowledgeType.ACCEPT);
        assertEquals(
                ShareFetch.CLOSE, session.close(failure(ErrorCode.UNAVAILABLE)).sessionEpoch());
        assertEquals(Receipt.Status.UNKNOWN, status(sent));
        assertEquals(Receipt.Status.REFUSED, status(unsent));
    }

    @Test
    void anOffsetWithoutARecordIsAGapAndAnUnreadableOneIsReleased() {
        RecordBatchBuilder builder = new RecordBatchBuilder(64);
        builder.append(1, null, new byte[] {0}, List.of());
        builder.append(1, null, new byte[] {1}, List.of());
        RecordBatch batch = builder.build();
        AcquiredRecords whole = decode(batch.buffer());
        assertEquals(
                List.of(1L),
                whole.records().stream().map(held -> held.record().offset()).toList());
        assertEquals(3, whole.records().getFirst().count());
        assertEquals(
                List.of(AcknowledgeType.GAP),
                whole.others().stream().map(PendingAck::type).toList());

        ByteBuffer damaged = batch.buffer();
        damaged.put(damaged.limit() - 2, (byte) 9);
        assertEquals(
                List.of(AcknowledgeType.RELEASE, AcknowledgeType.RELEASE),
                decode(damaged).others().stream().map(PendingAck::type).toList());
    }

    private AcquiredRecords decode(ByteBuffer batch) {
        List<ShareFetch.Acquired> acquired = List.of(new ShareFetch.Acquired(1, 2, 3));
        return AcquiredRecords.decode(
                new ShareFetch.PartitionResult(
                        SHARED, Optional.empty(), Optional.empty(), LogSlice.of(batch), acquired),
                WAIT,
                session::add);
    }
}
