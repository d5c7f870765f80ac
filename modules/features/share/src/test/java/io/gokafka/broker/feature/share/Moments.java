package io.gokafka.broker.feature.share;

import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.ShareState;
import io.gokafka.broker.feature.contract.ShareGroupConfig;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Settings and times for the tests of decisions. */
final class Moments {
    static final Duration LOCK = Duration.ofSeconds(30);
    static final ShareState.Key KEY = new ShareState.Key("workers", new UUID(1, 2), 0);

    private Moments() {}

    static ShareGroupConfig config(int deliveryLimit, int maxLocks, Duration backoff, boolean hasDeadLetterTopic) {
        return config(LOCK, deliveryLimit, maxLocks, backoff, hasDeadLetterTopic);
    }

    static ShareGroupConfig config(
            Duration lock, int deliveryLimit, int maxLocks, Duration backoff, boolean hasDeadLetterTopic) {
        return new ShareGroupConfig(
                Duration.ofSeconds(45),
                Duration.ofSeconds(5),
                lock,
                deliveryLimit,
                maxLocks,
                new ShareGroupConfig.OffsetReset.Earliest(),
                Isolation.READ_UNCOMMITTED,
                true,
                backoff,
                Duration.ofMinutes(5),
                hasDeadLetterTopic ? Optional.of("dlq.jobs") : Optional.empty(),
                false,
                false);
    }

    /** The steady clock overflows during the tests, as {@link System#nanoTime} may. */
    static SharePartition.Moment at(long millis, ShareGroupConfig config, int maxRanges) {
        return new SharePartition.Moment(
                config, Long.MAX_VALUE - 1_000_000_000 + millis * 1_000_000, 1_000_000 + millis, maxRanges);
    }

    static Claim claim(String member, int records, boolean isExact) {
        return new Claim(new Holder.Member(member, false), records, isExact, Long.MAX_VALUE);
    }

    static StoredShare emptyState() {
        return new StoredShare(new ShareState(KEY, 1, 1, 0, List.of(), 0, 0), new StoredShare.Origin(1, 1));
    }
}
