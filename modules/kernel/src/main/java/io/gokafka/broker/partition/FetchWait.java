package io.gokafka.broker.partition;

import io.gokafka.api.consensus.Role;
import io.gokafka.api.request.Isolation;
import io.gokafka.broker.partition.read.PartitionReader;
import io.gokafka.broker.thread.WakeUp;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The long poll of a fetch. Waits until the partitions may have enough new bytes, one of them changes state, or the timeout expires. It
 * counts committed bytes instead of reading the log, and a wake-up only examines the partitions that changed.
 *
 * <p>Threading: for one thread at a time.
 *
 * @param <K> the caller's key for a partition
 */
public final class FetchWait<K> implements AutoCloseable {
    /** A byte count large enough to end any wait, but small enough that sums do not overflow. */
    private static final long ANY = Integer.MAX_VALUE;

    /**
     * A partition's state before the caller read the partition.
     *
     * @param end the offset up to which the reader could read
     * @param bytes a count that grows with the committed bytes
     * @param downloads a count that grows when a download from tiered storage ends
     */
    public record Mark(Role role, boolean takesPart, long bytes, long highWatermark, long end, long downloads) {
        private static Mark of(HostedPartition partition, Isolation isolation) {
            PartitionReader reader = partition.reader();
            Role role = partition.replica().role();
            long bytes = reader.committedBytes();
            // Read the end first: a reader at the high watermark must see a commit between the two reads as growth.
            long end = reader.end(isolation);
            return new Mark(
                    role,
                    partition.replica().takesPart(),
                    bytes,
                    reader.highWatermark(),
                    end,
                    reader.tier().wakeUps());
        }

        /** Whether a transaction or the topic's delay keeps committed records from the reader. */
        private boolean holdsBack() {
            return end < highWatermark;
        }
    }

    /** A reader's position in a partition. */
    private record Position(long offset, Isolation isolation, Mark mark) {
        /**
         * Estimates the new bytes since the mark. Each record counts for at least one byte, because the byte count may have included it before the
         * mark. Records that a transaction or a delay held back count when they become readable.
         */
        long growth(HostedPartition partition) {
            PartitionReader reader = partition.reader();
            if (!partition.replica().role().equals(mark.role)
                    || partition.replica().takesPart() != mark.takesPart
                    || reader.logStartOffset() > offset
                    || (reader.tier().wakeUps() != mark.downloads && reader.isTiered(offset))) {
                return ANY;
            }
            long now = reader.end(isolation);
            if (now == mark.end) {
                return 0;
            }
            return mark.holdsBack() ? ANY : Math.max(reader.committedBytes() - mark.bytes, now - mark.end);
        }
    }

    /** Runs on every change to the partition, on any thread. */
    private final class Watcher implements Runnable {
        private final K key;
        private final HostedPartition partition;
        private final AtomicBoolean isQueued = new AtomicBoolean();
        /** Null once the partition is forgotten. */
        private @Nullable Position position;

        Watcher(K key, HostedPartition partition) {
            this.key = key;
            this.partition = partition;
        }

        @Override
        public void run() {
            if (isQueued.compareAndSet(false, true)) {
                woken.add(this);
                wakeUp.wake();
            }
        }

        void stop() {
            partition.replica().highWatermark().remove(this);
            position = null;
            changing.remove(this);
        }
    }

    private final Map<K, Watcher> watchers = new HashMap<>();
    private final Queue<Watcher> woken = new ConcurrentLinkedQueue<>();
    /** The partitions that were woken since they were marked, or that are holding records back. */
    private final Set<Watcher> changing = new LinkedHashSet<>();

    private volatile WakeUp wakeUp = new WakeUp();
    private BooleanSupplier isAbandoned = () -> false;

    /** Creates a wait that watches no partitions yet. */
    public FetchWait() {}

    /** Starts watching a partition that is read from an offset, discarding its earlier changes. Call this before reading the partition. */
    public Mark watch(K key, HostedPartition partition, long offset, Isolation isolation) {
        Watcher watcher = watchers.get(key);
        if (watcher == null || !watcher.partition.equals(partition)) {
            forget(key);
            watcher = new Watcher(key, partition);
            watchers.put(key, watcher);
            partition.replica().highWatermark().add(watcher);
        }
        Mark mark = Mark.of(partition, isolation);
        watcher.position = new Position(offset, isolation, mark);
        if (mark.holdsBack()) {
            changing.add(watcher);
        } else {
            changing.remove(watcher);
        }
        return mark;
    }

    /** Stops watching a partition. */
    public void forget(K key) {
        Watcher watcher = watchers.remove(key);
        if (watcher != null) {
            watcher.stop();
        }
    }

    /** Visits the partitions that may have changed since they were marked. */
    public void forEachChanged(Consumer<K> action) {
        takeWoken();
        changing.forEach(watcher -> action.accept(watcher.key));
    }

    private void takeWoken() {
        for (Watcher watcher = woken.poll(); watcher != null; watcher = woken.poll()) {
            watcher.isQueued.set(false);
            if (watcher.position != null) {
                changing.add(watcher);
            }
        }
    }

    /** Makes the waits until the next call throw {@link InterruptedException} once a future has completed, on any thread. */
    public void endOn(CompletableFuture<?> abandoned) {
        isAbandoned = abandoned::isDone;
        var _ = abandoned.whenComplete((_, _) -> wakeUp.wake());
    }

    /**
     * Waits for new bytes.
     *
     * @param bytes the number of new bytes since the marks that ends the wait
     * @param deadline a {@link System#nanoTime} value
     * @return false on timeout
     */
    public boolean await(long bytes, long deadline) throws InterruptedException {
        wakeUp = new WakeUp(); // for this thread
        for (long now = System.nanoTime(); deadline - now > 0; now = System.nanoTime()) {
            wakeUp.reset();
            if (isAbandoned.getAsBoolean()) {
                throw new InterruptedException("the fetch was abandoned");
            }
            takeWoken();
            long sleep = deadline - now;
            long growth = 0;
            for (Watcher watcher : changing) {
                sleep = Math.min(sleep, watcher.partition.reader().nanosUntilDue());
                growth += Objects.requireNonNull(watcher.position).growth(watcher.partition);
            }
            if (growth >= bytes) {
                return true;
            }
            var _ = wakeUp.await(now + sleep);
        }
        return false;
    }

    @Override
    public void close() {
        watchers.values().forEach(Watcher::stop);
        watchers.clear();
    }
}
