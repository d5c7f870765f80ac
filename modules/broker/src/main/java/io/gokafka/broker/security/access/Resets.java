package io.gokafka.broker.security.access;

import io.gokafka.api.request.RequestContext;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Tells an operator's reset of offsets from the commits of a consumer that assigns its own partitions. The requests are the same. But a
 * consumer goes on committing over one connection, so only a connection's first commits for a group count as resets.
 *
 * <p>Threading: safe for use by several threads.
 */
final class Resets {
    private static final int FIRST_COMMITS = 100;
    private static final int MOST = 20_000;

    /** By connection and the hash of the group, which may have a long name. The entry that was used longest ago is first. */
    private final SequencedMap<String, Integer> commits = new LinkedHashMap<>(16, 0.75f, true);

    /** Counts a commit that has no member, and tells whether it may be a reset. */
    synchronized boolean mayBeReset(RequestContext client, String group) {
        int count = commits.merge(
                client.remote() + " " + group.hashCode(), 1, (before, _) -> Math.min(before, FIRST_COMMITS) + 1);
        if (commits.size() > MOST) {
            commits.pollFirstEntry();
        }
        return count <= FIRST_COMMITS;
    }
}
