package io.gokafka.broker.feature.share;

import io.gokafka.api.request.ShareFetch.Acquired;
import io.gokafka.broker.feature.contract.ShareGroupConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.LongStream;

/** What one fetch has acquired from one partition, and how much more it may take. Single-threaded. */
final class Claim {
    private final Holder holder;
    private final Duration lock;
    private final List<Acquired> acquired = new ArrayList<>();
    private final Map<Long, Integer> generations = new HashMap<>();
    private final long hardLimit;
    private final boolean isExact;
    private long limit;
    private long count;
    private boolean isThrottled;

    /**
     * Creates an empty claim for a member.
     *
     * @param isExact whether the claim stops at {@code maxRecords} even in the middle of a batch
     * @param hardLimit where it stops in any case
     */
    Claim(Holder.Member member, long maxRecords, boolean isExact, long hardLimit) {
        this(member, Duration.ZERO, Math.min(maxRecords, hardLimit), isExact, hardLimit);
    }

    /** Creates an empty claim for jobs with receipts. */
    Claim(int maxRecords, Duration lock) {
        this(new Holder.ByReceipt(), lock, maxRecords, true, maxRecords);
    }

    private Claim(Holder holder, Duration lock, long limit, boolean isExact, long hardLimit) {
        this.holder = holder;
        this.lock = lock;
        this.limit = limit;
        this.isExact = isExact;
        this.hardLimit = hardLimit;
    }

    Holder holder() {
        return holder;
    }

    /** Empty for a worker without a session. */
    Optional<String> member() {
        return holder instanceof Holder.Member member ? Optional.of(member.id()) : Optional.empty();
    }

    Duration lock(ShareGroupConfig config) {
        return lock.isZero() ? config.recordLockDuration() : lock;
    }

    /** The generation of an acquired offset's receipt. */
    int generationAt(long offset) {
        return Objects.requireNonNull(generations.get(offset));
    }

    void locked(long first, long last, int generation) {
        if (holder instanceof Holder.ByReceipt) {
            LongStream.rangeClosed(first, last).forEach(offset -> generations.put(offset, generation));
        }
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

    /** How many more offsets the claim can take in order to finish a batch. */
    long room() {
        return isExact() ? wanted() : hardLimit - count;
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
