package io.gokafka.broker.feature.share;

import io.gokafka.api.request.KeyWaits;
import io.gokafka.api.request.ShareState.Range;
import io.gokafka.broker.feature.share.SharePartition.Moment;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Chooses and reads the records for a queue's fetches. The defaults are those of a queue without order.
 *
 * <p>Threading: safe for use by several threads, but one thread at a time calls {@link #acquireSome} or {@link #readAhead}. Only those two block.
 */
interface Dispatcher {
    /** The records that the dispatcher chooses from. */
    GuardedPartition records();

    /** Whether {@link #acquireSome} has something to do. */
    boolean hasWork(Moment now);

    /**
     * Reads the log, and adds records to a delivery. Returns whether a further round may add more.
     *
     * @param mayExceed whether a first batch of more than {@code maxBytes} is taken
     * @param round counts the calls for one delivery, from 0
     */
    boolean acquireSome(Delivery delivery, int maxBytes, boolean mayExceed, int round);

    /** Finishes the unlocked records before the log's start. */
    void skipDeleted(Moment now);

    /** A member asks for records. */
    default void fetches(String member, Moment now) {}

    /** A member's session has ended. */
    default void left(String member) {}

    /** What must be stored before a member may rely on its locks among some offsets. */
    default List<Range> toStore(Supplier<List<KeyLines.Run>> offsets) {
        return List.of();
    }

    /** A change is on a majority's disks. */
    default void stored(SharePartition.Change change) {
        records().update(partition -> partition.stored(change));
    }

    /** Brings {@link #keyWaits} up to date. */
    default void readAhead() {}

    default Optional<KeyWaits> keyWaits() {
        return Optional.empty();
    }

    /** Frees the memory. May be called again. */
    default void close() {}
}
