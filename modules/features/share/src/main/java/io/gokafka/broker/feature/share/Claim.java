package io.gokafka.broker.feature.share;

import io.gokafka.api.request.ShareFetch.Acquired;
import java.util.ArrayList;
import java.util.List;

/** What one fetch may still acquire of one partition. For one thread. */
final class Claim {
    private final String member;
    private final boolean isExact;
    private final List<Acquired> acquired = new ArrayList<>();
    private long limit;
    private long count;
    private boolean isThrottled;

    /**
     * A claim without records.
     *
     * @param isExact whether the claim ends inside a batch when it has {@code maxRecords}
     */
    Claim(String member, int maxRecords, boolean isExact) {
        this.member = member;
        this.limit = maxRecords;
        this.isExact = isExact;
    }

    String member() {
        return member;
    }

    /** The offsets so far. */
    List<Acquired> acquired() {
        return acquired;
    }

    long count() {
        return count;
    }

    /** The lowest offset that may be added, because an answer's offsets ascend. */
    long nextOffset() {
        return acquired.isEmpty() ? 0 : acquired.getLast().lastOffset() + 1;
    }

    /** How many more offsets are wanted; 0 or more. */
    long wanted() {
        return Math.max(0, limit - count);
    }

    boolean isExact() {
        return isExact || isThrottled;
    }

    /** Whether the claim has a record that has failed often. Such a claim takes no new records. */
    boolean isThrottled() {
        return isThrottled;
    }

    void throttle(long records) {
        isThrottled = true;
        limit = Math.min(limit, records);
    }

    /** Wants no more. */
    void end() {
        throttle(count);
    }

    void add(long first, long last, int deliveryCount) {
        count += last - first + 1;
        long from = first;
        if (!acquired.isEmpty()
                && acquired.getLast().lastOffset() == first - 1
                && acquired.getLast().deliveryCount() == deliveryCount) {
            from = acquired.removeLast().firstOffset();
        }
        acquired.add(new Acquired(from, last, deliveryCount));
    }
}
