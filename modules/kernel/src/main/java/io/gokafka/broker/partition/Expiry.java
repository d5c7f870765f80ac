package io.gokafka.broker.partition;

import io.gokafka.api.storage.LogSegment;
import io.gokafka.broker.topic.TopicConfig.Retention;
import java.util.List;

/** What retention wants to delete from a partition at one moment. Immutable. */
public final class Expiry {
    private final List<LogSegment> segments;
    private final Retention limits;
    private final long now;
    private final long expiredBelow;
    private final long forcedBelow;

    /**
     * @param segments as for {@link RetentionRules#start}
     * @param limits the age and size at which even held records are deleted
     * @param now in epoch milliseconds
     */
    Expiry(List<LogSegment> segments, Retention limits, long now, long expiredBelow, long forcedBelow) {
        this.segments = segments;
        this.limits = limits;
        this.now = now;
        this.expiredBelow = expiredBelow;
        this.forcedBelow = forcedBelow;
    }

    /** The offset below which records are past the topic's retention. */
    public long expiredBelow() {
        return expiredBelow;
    }

    /** The offset below which records are deleted whether or not they are held. */
    long forcedBelow() {
        return forcedBelow;
    }

    /** An estimate of the expired bytes that stay if the log is kept from an offset on. It is 0 only if no expired record stays. */
    public long heldBytes(long keptFrom) {
        long from = Math.max(keptFrom, forcedBelow);
        return from >= expiredBelow ? 0 : Math.max(1, bytesFrom(from) - bytesFrom(expiredBelow));
    }

    /** How close the record at an offset is to being deleted despite a hold, by size or by age. It is safe below 1, and 0 without limits. */
    public double usedRatio(long offset) {
        return Math.max(ratio(bytesFrom(offset), limits.maxBytes()), ratio(ageAt(offset), limits.maxAgeMillis()));
    }

    private static double ratio(long used, long limit) {
        return limit == Retention.FOREVER ? 0 : (double) used / Math.max(1, limit);
    }

    private long bytesFrom(long offset) {
        return TierSegments.from(offset, segments).stream()
                .mapToLong(LogSegment::sizeInBytes)
                .sum();
    }

    /** A record is as old as the newest one in its segment. */
    private long ageAt(long offset) {
        return segments.stream()
                .filter(segment -> segment.nextOffset() > offset)
                .findFirst()
                .filter(segment -> segment.maxTimestamp() >= 0)
                .map(segment -> Math.max(0, now - segment.maxTimestamp()))
                .orElse(0L);
    }
}
