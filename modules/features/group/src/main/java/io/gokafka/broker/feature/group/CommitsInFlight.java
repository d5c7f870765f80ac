package io.gokafka.broker.feature.group;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The transactional offset commits that are in flight: their transaction coordinators are being asked, or have answered. The end of a transaction
 * voids the answers about that transaction. Otherwise offsets could be stored after the marker, and would wait for ever.
 *
 * <p>Threading: safe for use by several threads.
 */
final class CommitsInFlight {
    /** One commit, from before its transaction coordinator is asked until the client is answered. */
    static final class Commit {
        private final long producerId;
        private final String group;

        /** The number of the last transaction of the producer that has ended meanwhile. */
        private volatile long ended;

        private Commit(long producerId, String group) {
            this.producerId = producerId;
            this.group = group;
        }

        /** Whether a transaction of the producer may have ended since this commit began, so that the coordinator has to be asked again. */
        boolean isVoid(long transaction) {
            return transaction <= ended;
        }
    }

    private final Map<Long, Set<Commit>> open = new HashMap<>();

    /** To be called before the coordinator is asked. */
    synchronized Commit begin(long producerId, String group) {
        Commit commit = new Commit(producerId, group);
        open.computeIfAbsent(producerId, _ -> new HashSet<>()).add(commit);
        return commit;
    }

    /** To be called once the commit is answered. */
    synchronized void close(Commit commit) {
        open.computeIfPresent(commit.producerId, (_, all) -> {
            all.remove(commit);
            return all.isEmpty() ? null : all;
        });
    }

    /**
     * Voids the answers about a transaction.
     *
     * @param transaction its number; 0 for whichever is open
     * @return the groups of the producer's commits under way: some may have been decided already
     */
    synchronized Set<String> end(long producerId, long transaction) {
        Set<String> groups = new TreeSet<>();
        for (Commit commit : open.getOrDefault(producerId, Set.of())) {
            commit.ended = Math.max(commit.ended, transaction == 0 ? Long.MAX_VALUE : transaction);
            groups.add(commit.group);
        }
        return groups;
    }

    /** Voids all: another replica may have led, and ended transactions, in the meantime. */
    synchronized void voidAll() {
        open.values().forEach(all -> all.forEach(commit -> commit.ended = Long.MAX_VALUE));
    }
}
