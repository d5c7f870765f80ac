package io.gokafka.broker.partition;

/**
 * Tracks which acknowledgements a partition's producers wait for. The leader delays and groups the replication that nobody waits for.
 *
 * <p>Threading: safe for use by several threads. A race delays one batch a little, or sends it early.
 */
final class ProducerWaits {
    /** For this time after a batch with {@code acks=all}, more such batches are expected. */
    private static final long REMEMBERED_MILLIS = 10_000;

    private volatile boolean forMore;
    private volatile boolean forCommits = true;
    private volatile long forCommitsUntil = Long.MIN_VALUE;

    /**
     * A batch with {@code acks=all} has come.
     *
     * @param needsMore whether the batch needs more replicas than a majority
     */
    void ofAll(boolean needsMore, long nowMillis) {
        forMore = needsMore;
        forCommitsUntil = nowMillis + REMEMBERED_MILLIS;
        forCommits = true;
    }

    /** A batch with {@code acks=all} was refused, because fewer replicas are up than {@code min.insync.replicas}. */
    void ofRefused() {
        forMore = true;
    }

    /** A batch with {@code acks=1} or {@code acks=0} has come. */
    void ofLeaderAtMost(long nowMillis) {
        forCommits = nowMillis < forCommitsUntil;
    }

    boolean forMoreThanMajority() {
        return forMore;
    }

    boolean forCommits() {
        return forCommits;
    }
}
