package io.gokafka.broker.partition;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.ProducerIdentity;
import java.util.LinkedHashMap;
import java.util.Optional;

/**
 * Remembers the idempotent producers that had a batch refused here, and what they have sent since. A producer retries from its oldest
 * unacknowledged batch on. So a batch that begins several attempts in a row is the oldest batch that its producer still has.
 *
 * <p>Threading: safe for use by several threads.
 */
final class RefusedBatches {
    /** A producer that is silent for this time has given up its batches. */
    private static final long GIVEN_UP_MILLIS = 300_000;

    /** Beyond this many producers, the producer that has been silent longest is forgotten. Its attempts are then counted anew. */
    private static final int MOST = ProducerTable.MAX_PRODUCERS;

    /**
     * What is known of a batch whose producer has refused batches.
     *
     * @param attempts how many attempts in a row have begun with the batch; 0 when the latest attempt began with another batch
     * @param followsRefused whether an earlier batch was refused in this term, and was not taken since
     */
    record History(int attempts, boolean followsRefused) {}

    /** One producer's batches, each named by its first sequence number. */
    private static final class Retries {
        private long term;
        private long seenMillis;
        private int earliest;
        private int furthest;
        private int lastArrived;
        private int attemptBegin;
        private int attempts;

        /** The earliest batch that was found invalid, until a batch arrives in its place. */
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

    /** The producer that has been silent longest is first. */
    private LinkedHashMap<ProducerIdentity, Retries> producers = new LinkedHashMap<>();

    private final ProducerBudget budget;
    private boolean isClosed;

    RefusedBatches(ProducerBudget budget) {
        this.budget = budget;
    }

    /** Forgets the producers that have given up. */
    synchronized void expire(long nowMillis) {
        while (!producers.isEmpty() && producers.firstEntry().getValue().isGivenUp(nowMillis)) {
            forget(producers.firstEntry().getKey());
        }
    }

    /** The partition is closed, and counts no more in the budget. */
    synchronized void close() {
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

    /** A batch has arrived in a term; called once for each arrival, before anything can refuse the batch. */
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

    /** A batch was refused, or its outcome is unknown. A second call for the same arrival changes nothing. */
    synchronized void refused(RecordBatch batch, long term, long nowMillis) {
        Retries known = producers.get(producer(batch));
        remember(batch, known == null ? new Retries(batch.baseSequence(), term) : known, nowMillis);
        if (known == null) {
            count(1);
            if (producers.size() > (budget.hasRoomForRetrying() ? MOST : ProducerBudget.FEW_PRODUCERS)) {
                forget(producers.firstEntry().getKey());
            }
        }
    }

    /** A refused batch is invalid, so its producer will not send it again as it is. */
    synchronized void foundInvalid(RecordBatch batch) {
        Retries retries = producers.get(producer(batch));
        int sequence = batch.baseSequence();
        if (retries != null && (retries.invalid == RecordBatch.NO_SEQUENCE || isBefore(sequence, retries.invalid))) {
            retries.invalid = sequence;
        }
    }

    /** Whether a batch lies behind the expected sequence number, and the last batch with that number was invalid. */
    synchronized boolean followsInvalid(RecordBatch batch, int expected) {
        Retries retries = producers.get(producer(batch));
        return retries != null && retries.invalid == expected && isBefore(expected, batch.baseSequence());
    }

    private void remember(RecordBatch batch, Retries retries, long nowMillis) {
        retries.include(batch.baseSequence());
        retries.seenMillis = nowMillis;
        producers.putLast(producer(batch), retries);
    }

    /** A batch is in the log, or on its way there. Its producer is forgotten once no later batch has been refused. */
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
    synchronized Optional<History> history(RecordBatch batch) {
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
