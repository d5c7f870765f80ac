package io.gokafka.broker.partition.write;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.broker.partition.state.ProducerBudget;
import io.gokafka.broker.partition.state.ProducerTable;
import java.util.LinkedHashMap;
import java.util.Optional;

/**
 * Tracks the idempotent producers that had a batch rejected here, and what they have sent since. A producer always retries starting from
 * its oldest unacknowledged batch, so a batch that starts several consecutive attempts is the oldest one it still has.
 *
 * <p>Threading: safe for use by several threads.
 */
public final class RefusedBatches {
    /** A producer that is idle for this long is assumed to have given up on its batches. */
    private static final long GIVEN_UP_MILLIS = 300_000;

    /** Beyond this many producers, the least recently active is evicted, and its attempt count starts over. */
    private static final int MAX_BATCHES = ProducerTable.USUAL_PRODUCERS;

    /**
     * The retry history of a batch whose producer has had batches rejected.
     *
     * @param attempts how many consecutive attempts started with this batch; 0 if the latest attempt started with another
     * @param followsRefused whether an earlier batch was rejected in this term and has not been accepted since
     */
    record History(int attempts, boolean followsRefused) {}

    /** One producer's retry state. Batches are identified by their base sequence number. */
    private static final class Retries {
        private long term;
        private long seenMillis;

        /** The oldest batch seen in this term that has not been accepted yet. */
        private int earliest;

        /** The newest batch seen. Once it is accepted, the producer is no longer tracked. */
        private int furthest;

        private int lastArrived;

        /** The first batch of the current attempt. A new attempt starts whenever the sequence number fails to advance. */
        private int attemptBegin;

        /** How many consecutive attempts started with {@link #attemptBegin}. Restarts in a new term and when a batch is accepted. */
        private int attempts;

        /** The earliest batch that was found invalid, until another batch with its sequence number arrives. */
        private int invalid = RecordBatch.NO_SEQUENCE;

        Retries(int sequence, long term) {
            furthest = sequence;
            countAnew(sequence, term);
        }

        void countAnew(int sequence, long newTerm) {
            term = newTerm;
            earliest = sequence;
            lastArrived = sequence;
            attemptBegin = sequence;
            attempts = 1;
            invalid = RecordBatch.NO_SEQUENCE;
        }

        void arrived(int sequence) {
            if (sequence == invalid) {
                invalid = RecordBatch.NO_SEQUENCE;
            }
            if (!isBefore(lastArrived, sequence)) {
                attempts = sequence == attemptBegin ? attempts + 1 : 1;
                attemptBegin = sequence;
            }
            lastArrived = sequence;
        }

        void include(int sequence) {
            earliest = isBefore(sequence, earliest) ? sequence : earliest;
            furthest = isBefore(furthest, sequence) ? sequence : furthest;
        }

        /** A clock that was put back as far counts too. A slightly earlier time is normal: threads read the clock before they get the lock. */
        boolean isGivenUp(long now) {
            return Math.abs(now - seenMillis) > GIVEN_UP_MILLIS;
        }
    }

    /** Least recently active first. */
    private LinkedHashMap<ProducerIdentity, Retries> producers = new LinkedHashMap<>();

    private final ProducerBudget budget;
    private boolean isClosed;

    public RefusedBatches(ProducerBudget budget) {
        this.budget = budget;
    }

    /** Forgets the producers that have given up. */
    public synchronized void expire(long nowMillis) {
        while (!producers.isEmpty() && producers.firstEntry().getValue().isGivenUp(nowMillis)) {
            forget(producers.firstEntry().getKey());
        }
    }

    /** Releases this partition's share of the budget. */
    public synchronized void close() {
        count(-producers.size());
        isClosed = true;
    }

    private void forget(ProducerIdentity producer) {
        producers.remove(producer);
        count(-1);
        if (producers.isEmpty()) {
            producers = new LinkedHashMap<>(); // a map never shrinks its array
        }
    }

    private void count(int change) {
        if (!isClosed) {
            budget.addRetrying(change);
        }
    }

    /** Records the arrival of a batch. Called once per arrival, before anything can reject it. */
    synchronized void arrived(RecordBatch batch, long term, long nowMillis) {
        expire(nowMillis);
        Retries retries = producers.isEmpty() ? null : producers.get(producer(batch));
        if (retries == null) {
            return;
        }
        if (retries.term == term) {
            retries.arrived(batch.baseSequence());
        } else {
            retries.countAnew(batch.baseSequence(), term); // another leader may have taken the refused batches
        }
        remember(batch, retries, nowMillis);
    }

    /** A batch was rejected, or its outcome is unknown. A second call for the same arrival changes nothing. */
    public synchronized void refused(RecordBatch batch, long term, long nowMillis) {
        Retries known = producers.get(producer(batch));
        remember(batch, known == null ? new Retries(batch.baseSequence(), term) : known, nowMillis);
        if (known == null) {
            count(1);
            if (producers.size() > (budget.hasRoomForRetrying() ? MAX_BATCHES : ProducerBudget.FEW_PRODUCERS)) {
                forget(producers.firstEntry().getKey());
            }
        }
    }

    /** Records that a rejected batch is invalid, so its producer will not resend it unchanged. */
    synchronized void foundInvalid(RecordBatch batch) {
        Retries retries = producers.get(producer(batch));
        int sequence = batch.baseSequence();
        if (retries != null && (retries.invalid == RecordBatch.NO_SEQUENCE || isBefore(sequence, retries.invalid))) {
            retries.invalid = sequence;
        }
    }

    /** Whether a batch comes after the expected sequence number, and the last batch with that number was invalid. */
    synchronized boolean followsInvalid(RecordBatch batch, int expected) {
        Retries retries = producers.get(producer(batch));
        return retries != null && retries.invalid == expected && isBefore(expected, batch.baseSequence());
    }

    private void remember(RecordBatch batch, Retries retries, long nowMillis) {
        retries.include(batch.baseSequence());
        retries.seenMillis = nowMillis;
        producers.putLast(producer(batch), retries);
    }

    /** A batch is in the log, or on its way there. Its producer is forgotten once no later batch has been rejected. */
    synchronized void taken(RecordBatch batch) {
        Retries retries = producers.isEmpty() ? null : producers.get(producer(batch));
        if (retries == null) {
            return;
        }
        int next = RecordBatch.addSequence(batch.lastSequence(), 1);
        if (isBefore(retries.furthest, next)) {
            forget(producer(batch));
        } else {
            retries.earliest = next;
            retries.attempts = 0;
        }
    }

    /** Empty when no batch of the producer waits for a retry. */
    public synchronized Optional<History> history(RecordBatch batch) {
        int sequence = batch.baseSequence();
        return Optional.ofNullable(producers.get(producer(batch)))
                .map(retries -> new History(
                        retries.attemptBegin == sequence ? retries.attempts : 0, isBefore(retries.earliest, sequence)));
    }

    /** Compares sequence numbers, which wrap to 0 after the highest. */
    static boolean isBefore(int sequence, int other) {
        int distance = (other - sequence) & Integer.MAX_VALUE;
        return distance != 0 && distance < 1 << 30;
    }

    private static ProducerIdentity producer(RecordBatch batch) {
        return new ProducerIdentity(batch.producerId(), batch.producerEpoch());
    }
}
