package io.gokafka.broker.feature.share;

import io.gokafka.api.request.KeyWaits;
import io.gokafka.api.request.ShareState.Range;
import io.gokafka.broker.feature.share.SharePartition.Moment;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/**
 * Selects and reads the records for a queue's fetches. The default methods suit an unordered queue.
 *
 * <p>Threading: thread-safe, but only one thread at a time may call {@link #acquireSome} or {@link #readAhead}, which are the only methods
 * that block.
 */
interface Dispatcher {
    /** The records that the dispatcher chooses from. */
    GuardedPartition records();

    /** Whether {@link #acquireSome} has something to do. */
    boolean hasWork(Moment now);

    /**
     * Reads the log and adds records to a delivery. Returns whether another round may add more.
     *
     * @param mayExceed whether to accept a first batch larger than {@code maxBytes}
     * @param round the number of earlier calls for this delivery
     */
    boolean acquireSome(Delivery delivery, int maxBytes, boolean mayExceed, int round);

    /** Finishes the unlocked records before the log's start. */
    void skipDeleted(Moment now);

    /** Called when a member fetches. */
    default void fetches(String member, Moment now) {}

    /** Called when a member's session ends. */
    default void left(String member) {}

    /** What must be stored before a worker can rely on its locks on these offsets. */
    List<Range> toStore(Supplier<List<KeyLines.Run>> offsets);

    /** The generation of a job that is neither locked, dead nor finished. */
    default OptionalInt waitingGeneration(long offset) {
        return records().inspect(partition -> partition.waitingGeneration(offset));
    }

    /** Called once a change is durable on a majority. */
    default void stored(SharePartition.Change change) {
        records().update(partition -> partition.stored(change));
    }

    /** Brings {@link #keyWaits} up to date. */
    default void readAhead() {}

    default Optional<KeyWaits> keyWaits() {
        return Optional.empty();
    }

    /** Frees the memory. Idempotent. */
    void close();
}
