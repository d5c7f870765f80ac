package io.gokafka.kit.queue;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.AcknowledgeType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** One delivery of a record to a worker of a share group, and what the worker did with the record. For one thread at a time. */
public final class Delivery {
    /** What the worker knows of its acknowledgement. */
    public enum Outcome {
        /** The broker has refused the acknowledgement, or the worker has sent none. */
        NO_EFFECT,
        UNKNOWN,
        CONFIRMED
    }

    /**
     * The fetch that brought a record.
     *
     * @param term the term in which the broker led the partition for the whole fetch; empty when there is no such term, or the worker cannot tell
     * @param sentAt the fetch was not sent earlier
     * @param answeredAt when the worker got the record
     */
    public record Fetch(String worker, TopicPartition partition, OptionalLong term, long sentAt, long answeredAt) {}

    private record Renewal(long sentAt, long confirmedAt) {}

    private Fetch fetch;
    private final long offset;
    private final String job;
    private final int count;
    private long heldUntil;
    private long letGoAt = Long.MAX_VALUE;
    private final List<Renewal> renewals = new ArrayList<>();
    private AcknowledgeType type = AcknowledgeType.RELEASE;
    private Outcome outcome = Outcome.NO_EFFECT;
    private long acknowledgedAt;
    private long answeredAt;
    private Optional<Receipt> receipt = Optional.empty();

    /** A delivery whose lock may have ended already. {@code count} is the delivery count that the broker has told, and {@code job} is the id in the record. */
    public Delivery(Fetch fetch, long offset, String job, int count) {
        this.fetch = fetch;
        this.offset = offset;
        this.job = job;
        this.count = count;
        heldUntil = fetch.sentAt;
    }

    /** Makes this a sessionless delivery, whose requests go to the returned receipt. {@code lock} is what the worker asked for. */
    public Receipt issueReceipt(Duration lock) {
        lockedUntil(fetch.sentAt + lock.toNanos());
        receipt = Optional.of(new Receipt(this));
        return receipt.get();
    }

    /** Notes a term that only the final log has shown. */
    public void fetchedInTerm(long term) {
        fetch = new Fetch(fetch.worker, fetch.partition, OptionalLong.of(term), fetch.sentAt, fetch.answeredAt);
    }

    /** The lock lasts at least until this time, unless the worker gives the lock up. */
    public void lockedUntil(long nanos) {
        heldUntil = nanos;
    }

    /** The worker gives its lock up. */
    public void letGo(long nanos) {
        heldUntil = Math.min(heldUntil, nanos);
        letGoAt = Math.min(letGoAt, nanos);
    }

    /** The broker has confirmed a renewal. For a worker that cannot tell {@link #lockedUntil}. */
    public void renewed(long sentAt, long confirmedAt) {
        renewals.add(new Renewal(sentAt, confirmedAt));
    }

    /** The worker sends an acknowledgement that ends the lock. */
    public void acknowledge(AcknowledgeType as, long nanos) {
        letGo(nanos);
        type = as;
        outcome = Outcome.UNKNOWN;
        acknowledgedAt = nanos;
    }

    /** The acknowledgement has an answer. */
    public void answered(Outcome as, long nanos) {
        outcome = as;
        answeredAt = nanos;
    }

    /** The partition of the record. */
    public TopicPartition partition() {
        return fetch.partition;
    }

    public long offset() {
        return offset;
    }

    public String job() {
        return job;
    }

    /** The acknowledgement; {@code RELEASE} also for a return, or when the worker has sent none. */
    public AcknowledgeType type() {
        return type;
    }

    public Fetch fetch() {
        return fetch;
    }

    public int count() {
        return count;
    }

    Optional<Receipt> receipt() {
        return receipt;
    }

    /** Whether the worker may have given the job back without using up a delivery. */
    boolean mayBeReturned() {
        return outcome != Outcome.NO_EFFECT && receipt.filter(Receipt::isReturn).isPresent();
    }

    long heldUntil() {
        return heldUntil;
    }

    /** The same for a lock that is known to have begun at {@code lockedFrom} or later. */
    long heldUntil(long lockedFrom, Duration lock) {
        long end = lockedFrom + lock.toNanos();
        for (Renewal renewal : renewals) {
            // A later renewal may belong to the worker's next lock of the job.
            if (renewal.confirmedAt < end) {
                end = renewal.sentAt + lock.toNanos();
            }
        }
        return Math.max(heldUntil, Math.min(end, letGoAt));
    }

    long acknowledgedAt() {
        return acknowledgedAt;
    }

    /** When the acknowledgement got its answer. */
    public long answeredAt() {
        return answeredAt;
    }

    /** Whether the broker has confirmed the acknowledgement. */
    public boolean isConfirmed() {
        return outcome == Outcome.CONFIRMED;
    }

    /** Whether the broker has confirmed such an acknowledgement. */
    public boolean isConfirmed(AcknowledgeType as) {
        return mayBe(as) && outcome == Outcome.CONFIRMED;
    }

    boolean mayBe(AcknowledgeType as) {
        return type == as && outcome != Outcome.NO_EFFECT && !mayBeReturned();
    }

    @Override
    public String toString() {
        return "delivery %d of %s-%d@%d to %s (term %d, fetched from %.4f to %.4f s, %s)"
                .formatted(
                        count,
                        fetch.partition.topic(),
                        fetch.partition.partition(),
                        offset,
                        fetch.worker,
                        fetch.term.orElse(-1),
                        fetch.sentAt / 1e9,
                        fetch.answeredAt / 1e9,
                        receipt.map(each -> "held until %.4f s, %s".formatted(heldUntil / 1e9, each))
                                .orElseGet(this::acknowledgement));
    }

    private String acknowledgement() {
        return acknowledgedAt == 0
                ? "not acknowledged"
                : "%s at %.4f s: %s".formatted(type, acknowledgedAt / 1e9, outcome);
    }
}
