package io.gokafka.client;

import io.gokafka.api.HostPort;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.PartitionAcknowledgements;
import io.gokafka.api.request.ShareAcknowledge;
import io.gokafka.api.request.ShareFetch;
import io.gokafka.api.request.SharedPartition;
import io.gokafka.client.cluster.Backoff;
import io.gokafka.client.cluster.Outcomes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A member's session with one broker. It builds requests and processes their responses, but does no I/O.
 *
 * <p>A session's requests are numbered, so they are sent one at a time. The exception is an acknowledgement during a long poll, which makes
 * the broker end the poll. If the acknowledgement overtakes the fetch, the broker rejects its number and it is resent.
 *
 * <p>Not thread-safe. Times are from {@link System#nanoTime}.
 */
final class ShareSession {
    private static final long OVERTAKEN_PAUSE_NANOS = Duration.ofMillis(2).toNanos();

    /** The maximum number of attempts for acknowledgements that a broker temporarily rejects. */
    private static final int MAX_ATTEMPTS = 10;

    private enum Fetching {
        NO,
        AT_ONCE,
        WAITING,
        /** A long poll is pending, and an acknowledgement was sent to end it. */
        ENDING
    }

    private final HostPort broker;
    private final QueueConfig config;
    private final String member;
    private final Backoff backoff;
    private final AckQueue acks = new AckQueue();
    private Set<TopicPartition> wanted = Set.of();
    private Set<TopicPartition> sentPartitions = Set.of();
    private int epoch = ShareFetch.OPEN;
    private boolean isBroken;
    private boolean isOpening;
    private Fetching fetching = Fetching.NO;
    private long sentAt;
    private boolean isAcknowledging;
    private boolean overlaps;
    private List<AckQueue.Batch> sent = List.of();
    private int failures;
    private int ackAttempts;
    private long pausedUntil;
    private boolean isDrained;
    private boolean isFetchNext;

    ShareSession(HostPort broker, QueueConfig config, String member, Backoff backoff, long now) {
        this.broker = broker;
        this.config = config;
        this.member = member;
        this.backoff = backoff;
        this.pausedUntil = now;
    }

    HostPort broker() {
        return broker;
    }

    /** Sets the partitions that the next fetch asks for. */
    void want(Set<TopicPartition> partitions) {
        isDrained &= wanted.containsAll(partitions);
        wanted = partitions;
    }

    boolean hasPartitions() {
        return !wanted.isEmpty();
    }

    void add(PendingAck ack) {
        acks.add(ack);
    }

    boolean hasAcks() {
        return isAcknowledging || !acks.isEmpty();
    }

    /** Whether the broker may know the session. */
    boolean isOpen() {
        return epoch != ShareFetch.OPEN;
    }

    /** Whether the last fetch found no records. */
    boolean isDrained() {
        return isDrained;
    }

    void mayHaveRecords() {
        isDrained = false;
    }

    /** Whether the last request was an acknowledgement. */
    boolean isFetchNext() {
        return isFetchNext;
    }

    boolean isBusy() {
        return fetching != Fetching.NO || isAcknowledging;
    }

    /** Whether a new request may be sent. */
    boolean isReady(long now) {
        return !isBusy() && now - pausedUntil >= 0;
    }

    /** Whether a non-waiting fetch has been in flight for less than the given time. */
    boolean isProbing(long now, long nanos) {
        return fetching == Fetching.AT_ONCE && now - sentAt < nanos;
    }

    boolean isOverdue(long now, long nanos) {
        return isBusy() && now - sentAt > nanos;
    }

    /** Whether a long poll is pending, which an acknowledgement may be sent to end. */
    boolean isWaiting(long now) {
        return fetching == Fetching.WAITING && !isAcknowledging && now - pausedUntil >= 0;
    }

    /** Nanoseconds until a pause ends, or {@code Long.MAX_VALUE} without one. */
    long pauseLeft(long now) {
        return pausedUntil - now > 0 ? pausedUntil - now : Long.MAX_VALUE;
    }

    /** Whether a fetch has to open the session before acknowledgements can be sent. */
    boolean mustOpen() {
        return isBroken || !isOpen();
    }

    /** The next fetch. A fetch that opens the session does not wait, so no acknowledgement overtakes it. */
    ShareFetch fetch(int maxRecords, Duration wait, long now) {
        isOpening = mustOpen();
        Set<TopicPartition> known = isOpening ? Set.of() : sentPartitions;
        epoch = isOpening ? ShareFetch.OPEN : epoch;
        isBroken = false;
        Duration maxWait = isOpening ? Duration.ZERO : wait;
        fetching = maxWait.isZero() ? Fetching.AT_ONCE : Fetching.WAITING;
        sentAt = now;
        isFetchNext = false;
        sentPartitions = wanted;
        return new ShareFetch(
                config.group(),
                member,
                nextEpoch(),
                missing(wanted, known).stream()
                        .map(partition -> new PartitionAcknowledgements(partition, List.of()))
                        .toList(),
                missing(known, wanted),
                maxWait,
                config.fetchMaxBytes(),
                maxRecords,
                ShareFetch.AcquireMode.RECORD_LIMIT);
    }

    void fetched(boolean foundRecords) {
        isDrained = !foundRecords;
        fetching = Fetching.NO;
        failures = 0;
    }

    /** Pending acknowledgements are abandoned if not even a new session can be opened. */
    void fetchFailed(Failure why, long now) {
        fetching = Fetching.NO;
        invalidate(now);
        if (isOpening) {
            PendingAck.answer(acks.clear(), PendingAck.refused(why));
        }
    }

    /** The next acknowledgements. The request may be empty, in which case it only ends a long poll. */
    ShareAcknowledge acknowledge(long now) {
        overlaps = fetching == Fetching.WAITING;
        fetching = overlaps ? Fetching.ENDING : fetching;
        sentAt = now;
        isAcknowledging = true;
        isFetchNext = true;
        sent = acks.take();
        return new ShareAcknowledge(
                config.group(),
                member,
                nextEpoch(),
                sent.stream().map(AckQueue.Batch::toRequest).toList());
    }

    void acknowledged(ShareAcknowledge.Result result, long now) {
        if (result.partitions().size() != sent.size()) {
            acknowledgeFailed(
                    Failure.of(ErrorCode.INTERNAL, "the partitions in the response do not match the request"), now);
            return;
        }
        isAcknowledging = false;
        boolean isOverloaded = false;
        for (int i = 0; i < sent.size(); i++) {
            Optional<Failure> failure = result.partitions().get(i).failure();
            isOverloaded |=
                    failure.filter(why -> why.code() == ErrorCode.OVERLOADED).isPresent();
            settle(sent.get(i), failure);
        }
        ackAttempts = isOverloaded ? ackAttempts + 1 : 0;
        pausedUntil = isOverloaded ? now + backoff.nanosAfter(ackAttempts) : now;
    }

    private void settle(AckQueue.Batch batch, Optional<Failure> failure) {
        if (failure.isEmpty()) {
            acks.confirmed(batch);
            PendingAck.answer(batch.acks(), PendingAck.CONFIRMED);
        } else if (failure.get().code() == ErrorCode.INVALID_RECORD_STATE
                && batch.acks().size() > 1) {
            acks.split(batch);
        } else {
            fail(batch, failure.get());
        }
    }

    void acknowledgeFailed(Failure why, long now) {
        isAcknowledging = false;
        if (overlaps && why.code() == ErrorCode.INVALID_SHARE_SESSION_EPOCH) {
            epoch = epoch == 1 ? Integer.MAX_VALUE : epoch - 1;
            fetching = fetching == Fetching.ENDING ? Fetching.WAITING : fetching;
            pausedUntil = now + OVERTAKEN_PAUSE_NANOS;
            sent.forEach(acks::putBack);
            return;
        }
        invalidate(now);
        ackAttempts++;
        sent.forEach(batch -> fail(batch, why));
    }

    private void fail(AckQueue.Batch batch, Failure why) {
        if (Outcomes.mayHaveHappened(why.code())) {
            PendingAck.answer(batch.acks(), PendingAck.unknown(why));
        } else if ((isSessionError(why) || why.code() == ErrorCode.OVERLOADED) && ackAttempts < MAX_ATTEMPTS) {
            acks.putBack(batch);
        } else {
            PendingAck.answer(batch.acks(), PendingAck.refused(why));
        }
    }

    /** Abandons all acknowledgements, and returns the request that closes the session. */
    ShareAcknowledge close(Failure why) {
        PendingAck.answer(acks.clear(), PendingAck.refused(why));
        if (isAcknowledging) {
            sent.forEach(batch -> PendingAck.answer(batch.acks(), PendingAck.unknown(why)));
        }
        return new ShareAcknowledge(config.group(), member, ShareFetch.CLOSE, List.of());
    }

    static boolean isSessionError(Failure why) {
        return why.code() == ErrorCode.SHARE_SESSION_NOT_FOUND || why.code() == ErrorCode.INVALID_SHARE_SESSION_EPOCH;
    }

    /** After a failed request, it is unknown which epoch the broker expects. */
    private void invalidate(long now) {
        isBroken = true;
        pausedUntil = now + backoff.nanosAfter(++failures);
    }

    private int nextEpoch() {
        int current = epoch;
        epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
        return current;
    }

    private static List<SharedPartition> missing(Set<TopicPartition> all, Set<TopicPartition> known) {
        return all.stream()
                .filter(partition -> !known.contains(partition))
                .map(partition -> new SharedPartition(partition.topic(), partition.partition()))
                .toList();
    }
}
