package io.gokafka.transport.kafka.log;

import io.gokafka.common.memory.MemoryAccount;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchMetadata;

/**
 * This broker's fetch session cache, limited by both session count and total partition count. A full cache evicts the least recently used
 * session if it has been idle long enough. Otherwise new clients get no session, and must list all their partitions every time.
 *
 * <p>Thread-safe.
 */
final class FetchSessions {
    /** A partition uses about 150 bytes plus its topic name, and about 450 more while its client is connected. */
    private static final int MAX_PARTITIONS = (int) Math.min(200_000, MemoryAccount.HEAP.partOfHeap(2 << 10));

    private static final long UNUSED_NANOS = Duration.ofMinutes(2).toNanos();

    private final int most;
    private final LongSupplier nanos;
    private final RandomGenerator random;
    private final Map<Integer, Entry> byId = new LinkedHashMap<>(16, 0.75f, true); // least recently used first
    private int partitions;

    /** A session, with the time of its last use and its partition count at that time. */
    private record Entry(FetchSession session, long used, int partitions) {}

    /**
     * @param most the maximum number of sessions; 0 disables them
     * @param nanos a clock like {@link System#nanoTime}
     * @param random generates IDs that do not collide with those from before a broker restart
     */
    FetchSessions(int most, LongSupplier nanos, RandomGenerator random) {
        this.most = most;
        this.nanos = nanos;
        this.random = random;
    }

    /** Resolves a request against its session. */
    FetchContext open(FetchRequestData request, short version) {
        boolean byIds = version >= FetchKey.IDS_SINCE;
        int epoch = request.sessionEpoch();
        if (epoch == FetchMetadata.FINAL_EPOCH || epoch == FetchMetadata.INITIAL_EPOCH) {
            remove(request.sessionId());
            List<FetchWanted> wanted = FetchWanted.all(request);
            return epoch == FetchMetadata.FINAL_EPOCH
                    ? new FetchContext.Sessionless(wanted)
                    : new FetchContext.Full(wanted, byIds, this);
        }
        return resume(request, byIds);
    }

    private FetchContext resume(FetchRequestData request, boolean byIds) {
        Optional<FetchSession> session = find(request.sessionId());
        if (session.isEmpty()) {
            return new FetchContext.Refused(Errors.FETCH_SESSION_ID_NOT_FOUND);
        }
        if (request.topics().stream().anyMatch(topic -> FetchKey.isTooLong(topic.topic()))) {
            return new FetchContext.Refused(Errors.INVALID_TOPIC_EXCEPTION);
        }
        FetchContext context = session.get()
                .resume(request.sessionEpoch(), byIds, FetchWanted.all(request), FetchWanted.forgotten(request));
        if (context instanceof FetchContext.Sessionless) {
            remove(request.sessionId());
        } else if (context instanceof FetchContext.Incremental && !keep(session.get())) {
            return new FetchContext.Refused(Errors.FETCH_SESSION_ID_NOT_FOUND);
        }
        return context;
    }

    /** Called when the session's client has disconnected, since it may never return. */
    void closeWatch(int id) {
        find(id).ifPresent(FetchSession::closeWatch);
    }

    private synchronized Optional<FetchSession> find(int id) {
        return Optional.ofNullable(byId.get(id)).map(Entry::session);
    }

    /** Records a use of the session and its current size. Returns whether there is room for it. */
    private synchronized boolean keep(FetchSession session) {
        Entry entry = byId.get(session.id());
        if (entry == null) {
            return false; // evicted in the meantime
        }
        int size = session.size();
        partitions += size - entry.partitions();
        byId.put(session.id(), new Entry(session, nanos.getAsLong(), size));
        if (partitions > MAX_PARTITIONS) {
            remove(session.id());
            return false;
        }
        return true;
    }

    /** Creates a session from the response being sent to its client. Returns {@link FetchContext#NO_SESSION} if there is no room. */
    synchronized int create(List<Fetched> told, boolean byIds) {
        boolean isTooLong = told.stream()
                .anyMatch(fetched -> FetchKey.isTooLong(fetched.wanted().key().topic()));
        if (told.isEmpty() || isTooLong || told.size() > MAX_PARTITIONS - partitions || !hasRoom()) {
            return FetchContext.NO_SESSION;
        }
        int id = unusedId();
        FetchSession session = new FetchSession(id, byIds, told, nanos);
        byId.put(id, new Entry(session, nanos.getAsLong(), session.size()));
        partitions += session.size();
        return id;
    }

    private boolean hasRoom() {
        if (byId.size() < most) {
            return true;
        }
        Optional<Entry> oldest = byId.values().stream().findFirst();
        if (oldest.isEmpty() || nanos.getAsLong() - oldest.get().used() < UNUSED_NANOS) {
            return false;
        }
        remove(oldest.get().session().id());
        return true;
    }

    private int unusedId() {
        int id = random.nextInt(1, Integer.MAX_VALUE);
        while (byId.containsKey(id)) {
            id = random.nextInt(1, Integer.MAX_VALUE);
        }
        return id;
    }

    private synchronized void remove(int id) {
        Entry removed = byId.remove(id);
        if (removed != null) {
            partitions -= removed.partitions();
            removed.session().close();
        }
    }

    /** For tests and status. */
    synchronized int count() {
        return byId.size();
    }
}
