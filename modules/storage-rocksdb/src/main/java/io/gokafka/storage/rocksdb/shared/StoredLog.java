package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.storage.LogBounds;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The one changing cell of a log, whether the log is open or not. Readers take the view without a lock. The view changes under the lock of the
 * {@link SharedLog}'s appends, except for the durable index.
 */
final class StoredLog {
    private static final long NO_DRAFT = 0;

    /**
     * A log at one moment.
     *
     * @param truncations rises when entries leave the log's end
     * @param place a sync up to this place makes all the entries durable
     */
    record View(LogImage image, LogBounds bounds, long truncations, long place) {}

    /** Held while a thread replaces the layout, the vote or the snapshot. */
    private final ReentrantLock changing = new ReentrantLock();

    private volatile View view;
    private volatile long draft = NO_DRAFT;
    private volatile Optional<LongSupplier> expectedDrops = Optional.empty();

    /** Of a log that is durable. */
    StoredLog(LogImage image) {
        this.view = new View(image, image.layout().bounds(image.layout().lastIndex()), 0, 0);
    }

    View view() {
        return view;
    }

    LogImage image() {
        return view.image();
    }

    <T> T exclusively(Supplier<T> change) {
        changing.lock();
        try {
            return change.get();
        } finally {
            changing.unlock();
        }
    }

    /**
     * Shows the layout of the frame at a place.
     *
     * @param truncates whether entries leave the log's end
     */
    synchronized void publish(LogLayout layout, long place, boolean truncates) {
        long durable = Math.clamp(view.bounds().durableIndex(), layout.firstIndex() - 1, layout.lastIndex());
        view = new View(
                view.image().with(layout), layout.bounds(durable), view.truncations() + (truncates ? 1 : 0), place + 1);
    }

    /** Shows another vote or snapshot. */
    synchronized void publish(UnaryOperator<LogImage> change) {
        view = new View(change.apply(view.image()), view.bounds(), view.truncations(), view.place());
    }

    /** Notes that an earlier view is durable. Returns the durable index; empty when the log was truncated since that view. */
    synchronized OptionalLong synced(View earlier) {
        if (view.truncations() != earlier.truncations()) {
            return OptionalLong.empty();
        }
        if (earlier.bounds().lastIndex() > view.bounds().durableIndex()) {
            view = new View(
                    view.image(),
                    view.image().layout().bounds(earlier.bounds().lastIndex()),
                    view.truncations(),
                    view.place());
        }
        return OptionalLong.of(view.bounds().durableIndex());
    }

    /** The segment that a compaction is writing. That segment is live, although the layout lacks the segment. */
    OptionalLong draft() {
        long number = draft;
        return number == NO_DRAFT ? OptionalLong.empty() : OptionalLong.of(number);
    }

    /** See {@link io.gokafka.api.storage.PartitionLog#expectDrops}; empty until the log is opened. */
    Optional<LongSupplier> expectedDrops() {
        return expectedDrops;
    }

    void expectDrops(LongSupplier expiringBelow) {
        expectedDrops = Optional.of(expiringBelow);
    }

    void beginDraft(long segment) {
        draft = segment;
    }

    void endDraft() {
        draft = NO_DRAFT;
    }
}
