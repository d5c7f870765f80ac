package io.gokafka.broker.feature.tiering.read;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.tier.TieredReads;
import io.gokafka.common.memory.MemoryBudget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Caches parts of objects in memory, and schedules their downloads.
 *
 * <p>A part stays until its reader has finished it or gone away. Otherwise readers would evict each other's parts before any was read.
 * Optional downloads fill at most half of the memory, and read-ahead three quarters. Required downloads start in order. One that has waited
 * for a second also evicts unread parts, and as a last resort the parts of responses that clients are not reading, so slow readers starve
 * nobody.
 *
 * <p>Threading: thread-safe; no method blocks.
 */
final class DownloadCache {
    private static final int MAX_DOWNLOADS = 32;
    private static final int MAX_DOWNLOADS_AHEAD = 24;
    private static final int MAX_WAITING = 20_000;

    /** A reader that is waiting for a download asks again within this time. */
    private static final long READER_GONE = Duration.ofSeconds(4).toNanos();

    /** A consumer may spend this long on one response before its next parts make room for optional downloads. */
    private static final long UNREAD_PROTECTED = Duration.ofMinutes(1).toNanos();

    private static final long AHEAD_PROTECTED = Duration.ofSeconds(15).toNanos();

    /** Kafka's default {@code max.poll.interval.ms}. */
    private static final long UNREAD_KEPT = Duration.ofMinutes(5).toNanos();

    private static final long TIMEOUT = Duration.ofSeconds(1).toNanos();
    private static final long KEPT = Duration.ofSeconds(30).toNanos();
    private static final long RETRY_PAUSE = Duration.ofSeconds(1).toNanos();

    /** Downloads a part. Blocks, and throws {@link RequestException}. */
    interface Download<T> {
        T run() throws InterruptedException;
    }

    /**
     * A part of an object.
     *
     * @param name the cache key
     * @param bytes its size in memory
     * @param hasBatches false for a footer or an index
     */
    record Part<T>(Object name, Class<T> type, long bytes, boolean hasBatches, Download<T> download) {}

    private enum State {
        WAITING,
        DOWNLOADING,
        LOADED,
        FAILED
    }

    private static final class Entry {
        final Part<?> part;
        final Set<Runnable> wakes = new LinkedHashSet<>();
        State state = State.WAITING;

        @Nullable Object value;
        /** Kept during the next download, so that every reader learns the reason. */
        @Nullable RequestException failure;

        long endedAt;
        long askedAt;
        final long firstAskedAt;
        int leases;
        boolean isAsked;
        boolean isFinished;

        Entry(Part<?> part, long now) {
            this.part = part;
            this.askedAt = now;
            this.firstAskedAt = now;
        }
    }

    /** Keeps a part in memory until {@link #close}, or until it is unused and its memory is needed. Not thread-safe. */
    final class Lease<T> implements AutoCloseable {
        private final Entry entry;
        private final Class<T> type;
        private boolean finishes;
        private boolean isClosed;

        private Lease(Entry entry, Class<T> type) {
            this.entry = entry;
            this.type = type;
        }

        /** Empty if the part was evicted. */
        Optional<T> value() {
            synchronized (DownloadCache.this) {
                entry.askedAt = nanos.getAsLong();
                return Optional.ofNullable(entry.value).map(type::cast);
            }
        }

        /** Makes the part the first to be evicted. */
        void finish() {
            finishes = true;
        }

        @Override
        public void close() {
            synchronized (DownloadCache.this) {
                if (!isClosed) {
                    isClosed = true;
                    entry.leases--;
                    entry.isFinished |= finishes;
                    beginWaiting();
                }
            }
        }
    }

    private final MemoryBudget memory;
    private final Executor threads;
    private final LongSupplier nanos;

    /** In least recently used order. */
    private final Map<Object, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);

    private final Set<Entry> waiting = new LinkedHashSet<>();
    private int downloads;

    /** {@code threads} must run each download on another thread. */
    DownloadCache(MemoryBudget memory, Executor threads, LongSupplier nanos) {
        this.memory = memory;
        this.threads = threads;
        this.nanos = nanos;
    }

    /**
     * The part, if it is in memory. Otherwise starts its download if {@code need} allows, and runs {@code wake} when the caller should ask
     * again.
     *
     * @throws RequestException from the last download, until a later one succeeds
     */
    synchronized <T> Optional<Lease<T>> get(Part<T> part, TieredReads.Need need, Runnable wake) {
        long now = nanos.getAsLong();
        Entry entry = entries.get(part.name());
        if (entry == null && need == TieredReads.Need.OPTIONAL) {
            entry = beginIfSpare(part, capacity() / 2);
        }
        if (entry == null
                ? need != TieredReads.Need.REQUIRED
                : entry.value == null && need == TieredReads.Need.IF_CACHED) {
            return Optional.empty();
        }
        if (entry == null) {
            if (waiting.size() >= MAX_WAITING) {
                throw new RequestException(
                        ErrorCode.OVERLOADED, "too many reads are waiting for the object store; try again later");
            }
            entry = new Entry(part, now);
            entries.put(part.name(), entry);
        }
        entry.askedAt = now;
        entry.isAsked = true;
        entry.isFinished = false;
        if (entry.value != null) {
            entry.leases++;
            return Optional.of(new Lease<>(entry, part.type()));
        }
        entry.wakes.add(wake);
        RequestException failure = entry.failure;
        if (entry.state == State.WAITING || (entry.state == State.FAILED && now - entry.endedAt >= RETRY_PAUSE)) {
            entry.state = State.WAITING;
            waiting.add(entry);
            beginWaiting();
        }
        if (failure != null) {
            throw new RequestException(failure.failure());
        }
        return Optional.empty();
    }

    /** Like {@link #get}, for a part that the caller uses immediately. */
    synchronized <T> Optional<T> value(Part<T> part, TieredReads.Need need, Runnable wake) {
        return get(part, need, wake).flatMap(lease -> {
            try (lease) {
                return lease.value();
            }
        });
    }

    /** Makes a part without a lease the first to be evicted. */
    synchronized void finish(Part<?> part) {
        Entry entry = entries.get(part.name());
        if (entry != null) {
            entry.isFinished = true;
        }
    }

    /**
     * The part, if it is in memory. Otherwise starts its download, provided that a quarter of the memory stays free for waiting readers.
     */
    synchronized <T> Optional<T> ahead(Part<T> part) {
        Entry known = entries.get(part.name());
        if (known != null) {
            known.askedAt = nanos.getAsLong();
            return Optional.ofNullable(known.value).map(part.type()::cast);
        }
        var _ = beginIfSpare(part, capacity() / 4);
        return Optional.empty();
    }

    /** Less than the budget's limit while other budgets are filling the pool. */
    private long capacity() {
        return Math.max(0, memory.used() + memory.available());
    }

    private @Nullable Entry beginIfSpare(Part<?> part, long bytesLeftFree) {
        long now = nanos.getAsLong();
        if (!waiting.isEmpty()
                || downloads >= MAX_DOWNLOADS_AHEAD
                || !makeRoom(part.bytes() + bytesLeftFree, other -> isUnwanted(other, now))) {
            return null;
        }
        Entry entry = new Entry(part, now);
        entries.put(part.name(), entry);
        begin(entry);
        return entry;
    }

    private void beginWaiting() {
        for (Iterator<Entry> first = waiting.iterator(); first.hasNext() && downloads < MAX_DOWNLOADS; ) {
            Entry entry = first.next();
            if (!makeRoomFor(entry)) {
                return;
            }
            first.remove();
            begin(entry);
        }
    }

    private boolean makeRoomFor(Entry required) {
        long now = nanos.getAsLong();
        long bytes = required.part.bytes();
        boolean isOverdue = required.askedAt - required.firstAskedAt >= TIMEOUT;
        return makeRoom(bytes, other -> isUnwanted(other, now))
                || makeRoom(bytes, other -> !other.isAsked)
                || makeRoom(bytes, other -> !other.part.hasBatches() && holdsNoBatches())
                || (isOverdue
                        && makeRoom(
                                bytes,
                                other -> other.leases == 0
                                        && other.part.hasBatches()
                                        && required.askedAt - other.endedAt >= TIMEOUT))
                || (isOverdue && makeRoom(bytes, other -> required.askedAt - other.askedAt >= TIMEOUT))
                || memory.used() == 0;
    }

    /** Batches are soon released anyway, so only in their absence could footers block downloads forever. */
    private boolean holdsNoBatches() {
        return downloads == 0
                && entries.values().stream().noneMatch(each -> each.part.hasBatches() && each.value != null);
    }

    private static boolean isUnwanted(Entry entry, long now) {
        return (entry.isFinished && entry.leases == 0)
                || now - entry.askedAt > (entry.isAsked ? UNREAD_PROTECTED : AHEAD_PROTECTED);
    }

    private static long keptFor(Entry entry) {
        if (entry.state == State.WAITING) {
            return READER_GONE;
        }
        return entry.state == State.LOADED && entry.isAsked && !entry.isFinished ? UNREAD_KEPT : KEPT;
    }

    /** Evicts the oldest eligible parts until this many bytes are free. */
    private boolean makeRoom(long bytes, Predicate<Entry> mayGo) {
        for (Iterator<Entry> oldest = entries.values().iterator(); memory.available() < bytes && oldest.hasNext(); ) {
            Entry entry = oldest.next();
            if (entry.state == State.LOADED && mayGo.test(entry)) {
                entry.value = null;
                oldest.remove();
                memory.release(entry.part.bytes());
            }
        }
        return memory.available() >= bytes;
    }

    private void begin(Entry entry) {
        memory.add(entry.part.bytes());
        entry.state = State.DOWNLOADING;
        downloads++;
        threads.execute(() -> download(entry));
    }

    private void download(Entry entry) {
        Object value = null;
        RequestException failure = new RequestException(
                ErrorCode.UNAVAILABLE, "the download from the object store was canceled; try again");
        try {
            value = entry.part.download().run();
        } catch (RequestException e) {
            failure = e;
        } catch (InterruptedException _) {
            // The broker is shutting down.
        } finally {
            end(entry, value, failure).forEach(Runnable::run);
        }
    }

    private synchronized List<Runnable> end(Entry entry, @Nullable Object value, RequestException otherwise) {
        long now = nanos.getAsLong();
        downloads--;
        entry.value = value;
        entry.state = value == null ? State.FAILED : State.LOADED;
        entry.failure = value == null ? otherwise : null;
        entry.endedAt = now;
        entry.askedAt = now;
        if (value == null) {
            memory.release(entry.part.bytes());
        }
        beginWaiting();
        List<Runnable> wakes = List.copyOf(entry.wakes);
        entry.wakes.clear();
        return wakes;
    }

    /** Evicts what nobody has requested recently, and starts the downloads that then fit. Call about once a second. */
    void expire() {
        dropOld().forEach(Runnable::run);
    }

    private synchronized List<Runnable> dropOld() {
        long now = nanos.getAsLong();
        List<Runnable> wakes = new ArrayList<>();
        for (Iterator<Entry> each = entries.values().iterator(); each.hasNext(); ) {
            Entry entry = each.next();
            long idle = now - entry.askedAt;
            if (entry.state == State.WAITING && idle > TIMEOUT / 2) {
                wakes.addAll(entry.wakes); // a reader that is still waiting asks again, and keeps its place
            }
            if (entry.state != State.DOWNLOADING && entry.leases == 0 && idle > keptFor(entry)) {
                each.remove();
                waiting.remove(entry);
                memory.release(entry.state == State.LOADED ? entry.part.bytes() : 0);
            }
        }
        beginWaiting();
        return wakes;
    }
}
