package io.gokafka.broker.feature.group;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The transactional offset commits that are being verified with their transaction coordinators, or have just been. The end of a transaction
 * invalidates its verifications. Otherwise offsets could be stored after the marker and stay pending forever.
 *
 * <p>Threading: thread-safe.
 */
final class CommitsInFlight {
    /** One commit, from before its verification until the response to the client. */
    static final class Commit {
        private final long producerId;
        private final String group;

        /** The number of the producer's latest transaction that has ended since the commit began. */
        private volatile long ended;

        private Commit(long producerId, String group) {
            this.producerId = producerId;
            this.group = group;
        }

        /** Whether one of the producer's transactions may have ended since this commit began, in which case it must be verified again. */
        boolean isInvalidated(long transaction) {
            return transaction <= ended;
        }
    }

    private final Map<Long, Set<Commit>> open = new HashMap<>();

    /** Call before querying the transaction coordinator. */
    synchronized Commit begin(long producerId, String group) {
        Commit commit = new Commit(producerId, group);
        open.computeIfAbsent(producerId, _ -> new HashSet<>()).add(commit);
        return commit;
    }

    /** Call after responding to the commit. */
    synchronized void close(Commit commit) {
        open.computeIfPresent(commit.producerId, (_, all) -> {
            all.remove(commit);
            return all.isEmpty() ? null : all;
        });
    }

    /**
     * Invalidates the verifications of a transaction.
     *
     * @param transaction its number, or 0 for whichever is open
     * @return the groups of the producer's in-flight commits, some of which may already be decided
     */
    synchronized Set<String> end(long producerId, long transaction) {
        Set<String> groups = new TreeSet<>();
        for (Commit commit : open.getOrDefault(producerId, Set.of())) {
            commit.ended = Math.max(commit.ended, transaction == 0 ? Long.MAX_VALUE : transaction);
            groups.add(commit.group);
        }
        return groups;
    }

    /** Invalidates all verifications, because another leader may have ended transactions in the meantime. */
    synchronized void invalidateAll() {
        open.values().forEach(all -> all.forEach(commit -> commit.ended = Long.MAX_VALUE));
    }
}
