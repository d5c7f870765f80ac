package io.gokafka.broker.feature.group;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The commits that belong to transactions and are under way: their coordinators are being asked, or have answered. The end of a transaction voids the
 * permissions for it. Otherwise offsets could be stored after it, and would wait for ever.
 *
 * <p>Threading: safe for use by several threads.
 */
final class Permissions {
    /** The permission for one commit, from before it is asked for until the commit is answered. */
    static final class Permission {
        private final long producerId;
        private final String group;

        /** The number of the last transaction of the producer that has ended meanwhile. */
        private volatile long ended;

        private Permission(long producerId, String group) {
            this.producerId = producerId;
            this.group = group;
        }

        /** Whether a transaction of the producer may have ended since this was asked for, so that one has to ask again. */
        boolean isVoid(long transaction) {
            return transaction <= ended;
        }
    }

    private final Map<Long, Set<Permission>> open = new HashMap<>();

    /** To be called before the coordinator is asked. */
    synchronized Permission ask(long producerId, String group) {
        Permission permission = new Permission(producerId, group);
        open.computeIfAbsent(producerId, _ -> new HashSet<>()).add(permission);
        return permission;
    }

    /** To be called once the commit is answered. */
    synchronized void close(Permission permission) {
        open.computeIfPresent(permission.producerId, (_, all) -> {
            all.remove(permission);
            return all.isEmpty() ? null : all;
        });
    }

    /**
     * Voids what was permitted for a transaction.
     *
     * @param transaction its number; 0 for whichever is open
     * @return the groups of the producer's commits under way: some may have been decided already
     */
    synchronized Set<String> end(long producerId, long transaction) {
        Set<String> groups = new TreeSet<>();
        for (Permission permission : open.getOrDefault(producerId, Set.of())) {
            permission.ended = Math.max(permission.ended, transaction == 0 ? Long.MAX_VALUE : transaction);
            groups.add(permission.group);
        }
        return groups;
    }

    /** Voids all: another replica may have led, and ended transactions, in the meantime. */
    synchronized void voidAll() {
        open.values().forEach(all -> all.forEach(permission -> permission.ended = Long.MAX_VALUE));
    }
}
