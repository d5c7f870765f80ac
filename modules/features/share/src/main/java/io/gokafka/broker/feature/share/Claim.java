package io.gokafka.broker.feature.share;

import io.gokafka.api.request.ShareFetch.Acquired;
import java.util.ArrayList;
import java.util.List;

/** What one fetch has acquired from one partition, and how much more it may take. Single-threaded. */
final class Claim {
    private final String member;
    private final boolean isExact;
    private final List<Acquired> acquired = new ArrayList<>();
    private long limit;
    private long count;
    private boolean isThrottled;

    /**
     * Creates an empty claim.
     *
     * @param isExact whether the claim stops at {@code maxRecords} even in the middle of a batch
     */
    Claim(String member, int maxRecords, boolean isExact) {
        this.member = member;
        this.limit = maxRecords;
        this.isExact = isExact;
    }

    String member() {
        return member;
    }

    /** The offsets acquired so far. */
    List<Acquired> acquired() {
        return acquired;
    }

    long count() {
        return count;
    }

    /** The lowest offset that may be added, because the offsets in a response must ascend. */
    long nextOffset() {
        return acquired.isEmpty() ? 0 : acquired.getLast().lastOffset() + 1;
    }

    /** How many more offsets the claim can take; never negative. */
    long wanted() {
        return Math.max(0, limit - count);
    }

    boolean isExact() {
        return isExact || isThrottled;
    }

    /** Whether the claim includes a record that has failed repeatedly, in which case it takes no new records. */
    boolean isThrottled() {
        return isThrottled;
    }

    void throttle(long records) {
        isThrottled = true;
        limit = Math.min(limit, records);
    }

    /** Stops the claim from taking more. */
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
