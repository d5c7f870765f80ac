package io.gokafka.broker.partition;

/**
 * What the producers of a partition wait for. Its leader sends later, and many at once, what nobody waits for.
 *
 * <p>Threading: safe for use by several threads. A race delays one batch a little, or sends it early.
 */
final class ProducerWaits {
    /** So long a producer with {@code acks=all} is expected to send again. */
    private static final long REMEMBERED_MILLIS = 10_000;

    private volatile boolean forMore;
    private volatile boolean forCommits = true;
    private volatile long forCommitsUntil = Long.MIN_VALUE;

    /**
     * A batch with {@code acks=all} has come.
     *
     * @param needsMore whether more replicas have to have it than a commit needs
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
