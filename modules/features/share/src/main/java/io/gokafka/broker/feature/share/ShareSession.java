package io.gokafka.broker.feature.share;

import io.gokafka.api.request.ShareFetch;
import io.gokafka.api.request.SharedPartition;
import io.gokafka.broker.feature.contract.ShareGroupConfig;
import io.gokafka.broker.thread.WakeUp;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One member's session with this broker: the next epoch, and the partitions to fetch.
 *
 * <p>Threading: thread-safe. {@link ShareSessions} changes the epoch and the partitions under its lock.
 */
final class ShareSession {
    record Id(String group, String member) {}

    /** A partition of the session, and the queue that the session has attached to. */
    static final class Entry {
        private final SharedPartition name;
        private volatile @Nullable CompletableFuture<ShareQueue> queue;
        private volatile long lastTurn;

        Entry(SharedPartition name) {
            this.name = name;
        }

        SharedPartition name() {
            return name;
        }

        Optional<CompletableFuture<ShareQueue>> queue() {
            return Optional.ofNullable(queue);
        }

        void attach(CompletableFuture<ShareQueue> attached) {
            queue = attached;
        }

        /** The partition with the lowest number has waited longest. */
        long lastTurn() {
            return lastTurn;
        }

        void detach() {
            queue = null;
        }
    }

    private final Id id;
    private final String remote;
    private final Supplier<ShareGroupConfig> config;
    private final Map<SharedPartition, Entry> partitions = new LinkedHashMap<>();
    private volatile int nextEpoch = ShareFetch.OPEN;
    private volatile boolean closed;
    private final AtomicReference<@Nullable WakeUp> waiting = new AtomicReference<>();
    private final AtomicLong turns = new AtomicLong();
    private final WorkerPace pace = new WorkerPace();
    private long lastUsed;

    ShareSession(Id id, String remote, Supplier<ShareGroupConfig> config) {
        this.id = id;
        this.remote = remote;
        this.config = config;
    }

    Id id() {
        return id;
    }

    /** The address of the connection that opened the session. */
    String remote() {
        return remote;
    }

    ShareGroupConfig config() {
        return config.get();
    }

    WorkerPace pace() {
        return pace;
    }

    int nextEpoch() {
        return nextEpoch;
    }

    long lastUsed() {
        return lastUsed;
    }

    Map<SharedPartition, Entry> partitions() {
        return partitions;
    }

    /** Records that a partition was the first to fill a response. Those after it only got the remainder, and keep their turns. */
    void giveTurn(Entry entry) {
        entry.lastTurn = turns.incrementAndGet();
    }

    /** Advances the epoch, and ends any waiting fetch because its member has sent a new request. */
    void advance(long nanos) {
        nextEpoch = after(nextEpoch);
        lastUsed = nanos;
        wake();
    }

    private static int after(int epoch) {
        return epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
    }

    /** Whether the request with this epoch is the latest. */
    boolean isLatest(int epoch) {
        return !closed && nextEpoch == after(epoch);
    }

    boolean isClosed() {
        return closed;
    }

    void close() {
        closed = true;
        wake();
    }

    /** Registers the fetch to wake. Any previous one is woken, so that it ends or registers again. */
    void waitOn(WakeUp fetch) {
        WakeUp before = waiting.getAndSet(fetch);
        if (before != null && !before.equals(fetch)) {
            before.wake();
        }
    }

    void wake() {
        WakeUp fetch = waiting.get();
        if (fetch != null) {
            fetch.wake();
        }
    }
}
