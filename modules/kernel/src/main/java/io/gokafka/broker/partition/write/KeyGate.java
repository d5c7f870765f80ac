package io.gokafka.broker.partition.write;

import io.gokafka.api.consensus.Proposal;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.partition.state.KeyTable;
import io.gokafka.broker.partition.state.StateTracker;
import io.gokafka.common.topic.KeyStamp;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongFunction;

/**
 * Proposes a batch with a {@link KeyStamp} unless its key is in the log or in flight. See {@code docs/development/idempotency-keys.md}.
 *
 * <p>Threading: {@link #propose} and {@link #seal} need the {@link PartitionWriter}'s lock, and follow {@link CheckedProposals#beginCheck}.
 * The other methods are thread-safe.
 */
final class KeyGate {
    private record Pending(KeyStamp stamp, Proposal proposal) {}

    private record Seal(int partitions, CompletableFuture<Proposal.Entry> committed) {}

    private final String partition;
    private final StateTracker tracker;
    private final CheckedProposals proposals;
    private final InstantSource clock;

    /** By key ID. Read before the table, so that a batch that commits in between is not missed. */
    private final Map<Long, Pending> inFlight = new ConcurrentHashMap<>();

    /** The last seal that this replica proposed. */
    private Seal seal = new Seal(0, new CompletableFuture<>());

    KeyGate(String partition, StateTracker tracker, CheckedProposals proposals, InstantSource clock) {
        this.partition = partition;
        this.tracker = tracker;
        this.proposals = proposals;
        this.clock = clock;
    }

    /** Whether the same batch is in flight or in the log. */
    boolean isRetry(RecordBatch batch) {
        KeyStamp stamp = KeyStamp.of(batch);
        Pending pending = inFlight.get(stamp.id());
        return pending != null
                ? pending.stamp().equals(stamp)
                : tracker.keys()
                        .find(stamp.id())
                        .filter(stored -> stored.stamp().equals(stamp))
                        .isPresent();
    }

    /**
     * Returns the proposal of the batch or of its original.
     *
     * @param repeated gives the outcome of a batch in the log, from its base offset
     * @throws RequestException {@code PRODUCER_FENCED} if the key was used for another request, or a retriable error
     */
    Proposal propose(RecordBatch batch, LongFunction<Proposal> repeated) {
        KeyStamp stamp = KeyStamp.of(batch);
        Pending pending = inFlight.get(stamp.id());
        if (pending != null && pending.stamp().equals(stamp)) {
            return pending.proposal();
        }
        KeyTable table = tracker.keys();
        Optional<KeyTable.Stored> stored = table.find(stamp.id());
        if (stored.isPresent() && stored.get().stamp().equals(stamp)) {
            return repeated.apply(stored.get().baseOffset());
        }
        // Before the test for reuse, because the same request has another stamp under another partition count.
        if (stamp.partitions() > 0 && stamp.partitions() < Math.max(table.sealedAt(), seal.partitions())) {
            throw new RequestException(
                    ErrorCode.UNAVAILABLE, "partitions were added to the topic during the request; try again");
        }
        if (pending != null || stored.isPresent()) {
            throw new RequestException(
                    ErrorCode.PRODUCER_FENCED, "the idempotency key was already used for different records");
        }
        checkNew(batch, table);
        Pending proposed = new Pending(stamp, proposals.propose(batch));
        inFlight.put(stamp.id(), proposed);
        var _ = proposed.proposal().committed().whenComplete((_, _) -> inFlight.remove(stamp.id(), proposed));
        return proposed.proposal();
    }

    private void checkNew(RecordBatch batch, KeyTable table) {
        long now = clock.millis();
        long tolerance = KeyStamp.CLOCK_TOLERANCE.toMillis();
        if (batch.baseTimestamp() < now - tolerance || batch.baseTimestamp() > now + tolerance) {
            throw new RequestException(
                    ErrorCode.UNAVAILABLE,
                    "the request's time is more than " + KeyStamp.CLOCK_TOLERANCE.toSeconds()
                            + " s from the clock of the leader of " + partition
                            + ", so its idempotency key would not be kept for the right time; try again, and check the brokers' clocks");
        }
        checkComplete(table);
        tracker.admitKey(partition);
    }

    private void checkComplete(KeyTable table) {
        if (!table.isComplete()) {
            throw new RequestException(
                    ErrorCode.OVERLOADED,
                    "the leader of " + partition
                            + " had no memory for some recent idempotency keys, so it accepts no new"
                            + " ones for a few minutes; try again later, and increase GOKAFKA_HEAP on all brokers");
        }
    }

    /** Completes when a seal with at least this partition count is committed. Writes one only the first time. */
    CompletableFuture<Proposal.Entry> seal(int partitions) {
        if (seal.partitions() < partitions || seal.committed().isCompletedExceptionally()) {
            int highest = Math.max(partitions, seal.partitions());
            seal = new Seal(
                    highest,
                    proposals.propose(KeyTable.seal(highest, clock.millis())).committed());
        }
        return seal.committed();
    }

    /** Looks a key up once {@link #seal} has completed. All anchor batches with a lower count precede the seal, so they are committed. */
    KeyStamp.Lookup lookUp(long id, int partitions) {
        KeyTable table = tracker.keys();
        Optional<KeyTable.Stored> stored = table.find(id);
        if (stored.isEmpty()) {
            checkComplete(table);
        }
        return new KeyStamp.Lookup(
                stored.map(found -> found.stamp().partitions()).orElse(0),
                !table.isComplete() || table.hasAnchorsBelow(partitions));
    }
}
