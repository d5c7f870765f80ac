package io.gokafka.transport.kafka.log;

import io.gokafka.api.transport.TopicDirectory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * What one client reads, kept between its requests, so that it need not say it again (KIP-227); and what it was told last, so that
 * it need not be told again. The session also keeps a watch of its partitions, so a request reads only the partitions that have changed.
 *
 * <p>Safe for use by several threads.
 */
final class FetchSession {
    /** A change of rights or racks wakes no partition. So all partitions are read this often. */
    private static final long FULL_READ_NANOS = Duration.ofSeconds(2).toNanos();

    private final int id;
    private final boolean byIds;
    private final SequencedMap<FetchKey, Cached> partitions = new LinkedHashMap<>();
    private final LongSupplier nanos;
    private int epoch = 1;
    private long turns;
    private long fullReadAt;
    private boolean hasErrors;
    private boolean isClosed;
    /** False when the watch was closed while a request had the watch. */
    private boolean wantsWatchBack;

    /** Null while a request has the watch, and when there is none. */
    private @Nullable SessionWatch watch;

    /** What is wanted of a partition, and what was said of it. A lower turn is read earlier. */
    private record Cached(
            FetchWanted wanted, long turn, long highWatermark, long lastStableOffset, long logStartOffset) {
        static Cached of(FetchWanted wanted, long turn, PartitionData told) {
            // After an error there is something to tell next time, whatever it is.
            long highWatermark = told.errorCode() == Errors.NONE.code() ? told.highWatermark() : -1;
            return new Cached(wanted, turn, highWatermark, told.lastStableOffset(), told.logStartOffset());
        }

        boolean isNews(PartitionData data) {
            return data.errorCode() != Errors.NONE.code()
                    || data.records().sizeInBytes() > 0
                    || data.preferredReadReplica() >= 0
                    || data.highWatermark() != highWatermark
                    || data.lastStableOffset() != lastStableOffset
                    || data.logStartOffset() != logStartOffset;
        }
    }

    FetchSession(int id, boolean byIds, List<Fetched> told, LongSupplier nanos) {
        this.id = id;
        this.byIds = byIds;
        this.nanos = nanos;
        this.fullReadAt = nanos.getAsLong();
        told.forEach(fetched ->
                partitions.put(fetched.wanted().key(), Cached.of(fetched.wanted(), turns++, fetched.data())));
    }

    int id() {
        return id;
    }

    synchronized int size() {
        return partitions.size();
    }

    /** Goes on with what the client says has changed. */
    synchronized FetchContext resume(
            int fromEpoch, boolean withIds, List<FetchWanted> changed, List<FetchKey> forgotten) {
        if (fromEpoch != epoch) {
            return new FetchContext.Refused(Errors.INVALID_FETCH_SESSION_EPOCH);
        }
        if (withIds != byIds) {
            return new FetchContext.Refused(Errors.FETCH_SESSION_TOPIC_ID_ERROR);
        }
        changed.forEach(this::want);
        forgotten.forEach(partitions::remove);
        if (partitions.isEmpty()) {
            return new FetchContext.Sessionless(List.of());
        }
        epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
        if (watch != null) {
            watch.note(changed, forgotten);
        }
        return new FetchContext.Incremental(this, epoch);
    }

    /** All partitions, in the order in which they are read. */
    synchronized List<FetchWanted> all() {
        return partitions.values().stream().map(Cached::wanted).toList();
    }

    /** The partitions to read after the watch has returned some, in the same order. */
    synchronized List<FetchWanted> toRead(List<FetchKey> changed) {
        if (nanos.getAsLong() - fullReadAt >= FULL_READ_NANOS) {
            fullReadAt = nanos.getAsLong();
            return all();
        }
        SortedMap<Long, FetchWanted> byTurn = new TreeMap<>();
        for (FetchKey key : changed) {
            Cached cached = partitions.get(key);
            if (cached != null) {
                byTurn.put(cached.turn(), cached.wanted());
            }
        }
        return List.copyOf(byTurn.values());
    }

    /** Lends the watch to a request. Empty after an answer with errors: a watch does not know all reasons for them. */
    synchronized Optional<SessionWatch> takeWatch(TopicDirectory topics) {
        if (hasErrors) {
            closeWatch();
            return Optional.empty();
        }
        wantsWatchBack = !isClosed;
        Optional<SessionWatch> kept = Optional.ofNullable(watch);
        watch = null;
        return kept.or(() -> topics.watch().map(begun -> new SessionWatch(begun, all())));
    }

    /** Takes the watch back, unless the watch has missed a later request, or was closed meanwhile. */
    synchronized void giveBack(SessionWatch lent, int askedEpoch) {
        if (askedEpoch == epoch && wantsWatchBack) {
            watch = lent;
        } else {
            lent.close();
        }
    }

    /** The next request begins a new watch. */
    synchronized void closeWatch() {
        wantsWatchBack = false;
        if (watch != null) {
            watch.close();
            watch = null;
        }
    }

    synchronized void close() {
        isClosed = true;
        closeWatch();
    }

    private void want(FetchWanted wanted) {
        partitions.merge(
                wanted.key(),
                new Cached(wanted, turns++, -1, -1, -1),
                (old, _) -> new Cached(
                        wanted, old.turn(), old.highWatermark(), old.lastStableOffset(), old.logStartOffset()));
    }

    /** Chooses what the client does not know yet. Partitions that had records come last next time, so that none starves. */
    synchronized FetchContext.Selection select(List<Fetched> fetched, int askedEpoch) {
        if (askedEpoch != epoch || partitions.isEmpty()) {
            return new FetchContext.Selection(Errors.INVALID_FETCH_SESSION_EPOCH, FetchContext.NO_SESSION, List.of());
        }
        List<Fetched> news = new ArrayList<>();
        hasErrors = false;
        for (Fetched one : fetched) {
            hasErrors |= one.data().errorCode() != Errors.NONE.code();
            FetchKey key = one.wanted().key();
            Cached cached = partitions.get(key);
            if (cached != null && cached.isNews(one.data())) {
                news.add(one);
                tell(cached, one);
            }
        }
        return new FetchContext.Selection(Errors.NONE, id, news);
    }

    private void tell(Cached cached, Fetched news) {
        if (news.bytes() > 0) {
            partitions.putLast(cached.wanted().key(), Cached.of(cached.wanted(), turns++, news.data()));
        } else {
            partitions.put(cached.wanted().key(), Cached.of(cached.wanted(), cached.turn(), news.data()));
        }
    }

    /** For tests. */
    synchronized Map<FetchKey, FetchWanted> wanted() {
        Map<FetchKey, FetchWanted> wanted = new LinkedHashMap<>();
        partitions.forEach((key, cached) -> wanted.put(key, cached.wanted()));
        return wanted;
    }
}
