package io.gokafka.broker.feature.share;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareFetch;
import io.gokafka.api.request.SharedPartition;
import io.gokafka.broker.feature.contract.ShareGroupConfig;
import io.gokafka.broker.limit.FairShare;
import io.gokafka.broker.limit.Holdings;
import io.gokafka.common.memory.MemoryAccount;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * This broker's share sessions, with Kafka's rules for epochs. The caller supplies the time.
 *
 * <p>Threading: thread-safe.
 */
final class ShareSessions {
    /** The limit for all sessions together. */
    static final int MAX_PARTITIONS = (int) Math.min(200_000, MemoryAccount.HEAP.partOfHeap(2 << 10));

    /** Longer than a fetch can wait. A connectionless transport never reports that a member is gone. */
    static final Duration IDLE = Duration.ofMinutes(2);

    /**
     * A session after a request's changes.
     *
     * @param entries the session's partitions; none when the request has closed the session
     */
    record Step(ShareSession session, List<ShareSession.Entry> entries) {}

    private final int maxSessions;
    private final FairShare fair;
    private final Function<String, Supplier<ShareGroupConfig>> configs;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<ShareSession.Id, ShareSession> sessions = new LinkedHashMap<>();
    private final Holdings sessionsByGroup = new Holdings();
    private final Holdings partitions = new Holdings();

    ShareSessions(int maxSessions, FairShare fair, Function<String, Supplier<ShareGroupConfig>> configs) {
        this.maxSessions = maxSessions;
        this.fair = fair;
        this.configs = configs;
    }

    int count() {
        return (int) sessionsByGroup.total();
    }

    /**
     * Checks and advances a request's epoch, and updates the session's partitions. A rejected request changes nothing.
     *
     * @param remote the client's address
     * @throws RequestException {@code SHARE_SESSION_NOT_FOUND}, {@code INVALID_SHARE_SESSION_EPOCH} or {@code SHARE_SESSION_LIMIT_REACHED}
     */
    Step step(
            ShareSession.Id id,
            int epoch,
            String remote,
            List<SharedPartition> added,
            List<SharedPartition> forgotten,
            long nanos) {
        lock.lock();
        try {
            ShareSession session = epoch == ShareFetch.OPEN ? open(id, remote, added.size()) : find(id, epoch);
            if (epoch == ShareFetch.CLOSE) {
                remove(session);
                return new Step(session, List.of());
            }
            Map<SharedPartition, ShareSession.Entry> entries = session.partitions();
            checkPartitions(
                    id,
                    added.stream().filter(name -> !entries.containsKey(name)).count());
            long before = entries.size();
            added.forEach(name -> entries.computeIfAbsent(name, ShareSession.Entry::new));
            forgotten.forEach(entries::remove);
            partitions.add(id.group(), entries.size() - before);
            session.advance(nanos);
            return new Step(session, List.copyOf(entries.values()));
        } finally {
            lock.unlock();
        }
    }

    /** As in Kafka, the member keeps the records that it holds when a new session replaces its old one. */
    private ShareSession open(ShareSession.Id id, String remote, int added) {
        ShareSession old = sessions.get(id);
        fair.check(id.group(), old == null ? 1 : 0, maxSessions, sessionsByGroup)
                .ifPresent(shortage -> {
                    throw new RequestException(
                            ErrorCode.SHARE_SESSION_LIMIT_REACHED,
                            shortage.describe("share sessions on this broker")
                                    + "; close some consumers or raise group-share-max-sessions");
                });
        checkPartitions(id, added - (old == null ? 0L : old.partitions().size()));
        if (old != null) {
            remove(old);
        }
        ShareSession session = new ShareSession(id, remote, configs.apply(id.group()));
        sessions.put(id, session);
        sessionsByGroup.add(id.group(), 1);
        return session;
    }

    private void checkPartitions(ShareSession.Id id, long added) {
        fair.check(id.group(), added, MAX_PARTITIONS, partitions).ifPresent(shortage -> {
            throw new RequestException(
                    ErrorCode.SHARE_SESSION_LIMIT_REACHED,
                    shortage.describe("share session partitions on this broker") + "; close some consumers");
        });
    }

    private ShareSession find(ShareSession.Id id, int epoch) {
        ShareSession session = sessions.get(id);
        if (session == null) {
            throw new RequestException(
                    ErrorCode.SHARE_SESSION_NOT_FOUND,
                    "this broker has no share session for the member; open one with epoch 0");
        }
        if (epoch != ShareFetch.CLOSE && epoch != session.nextEpoch()) {
            throw new RequestException(
                    ErrorCode.INVALID_SHARE_SESSION_EPOCH,
                    "the share session expects epoch " + session.nextEpoch() + ", not " + epoch
                            + "; open a new one with epoch 0");
        }
        return session;
    }

    private void remove(ShareSession session) {
        sessions.remove(session.id());
        sessionsByGroup.add(session.id().group(), -1);
        partitions.add(session.id().group(), -session.partitions().size());
        session.close();
    }

    Optional<ShareSession> find(ShareSession.Id id) {
        lock.lock();
        try {
            return Optional.ofNullable(sessions.get(id));
        } finally {
            lock.unlock();
        }
    }

    /** Closes a session that this connection opened. Returns false if there is none. */
    boolean closeFrom(ShareSession.Id id, String remote) {
        lock.lock();
        try {
            ShareSession session = sessions.get(id);
            if (session == null || !session.remote().equals(remote)) {
                return false;
            }
            remove(session);
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Closes the sessions that have been idle for {@link #IDLE} beyond the longest lock, so their members hold no records. */
    void expire(long nanos) {
        lock.lock();
        try {
            sessions.values().stream()
                    .filter(session -> nanos - session.lastUsed() > IDLE.toNanos())
                    .filter(session -> nanos - session.lastUsed()
                            > IDLE.plus(LockAllowance.longest(session.config())).toNanos())
                    .toList()
                    .forEach(this::remove);
        } finally {
            lock.unlock();
        }
    }
}
