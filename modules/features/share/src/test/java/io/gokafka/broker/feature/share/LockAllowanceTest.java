package io.gokafka.broker.feature.share;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.broker.feature.contract.ShareGroupConfig;
import io.gokafka.broker.feature.share.LockAllowance.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

/** A paced member has held one record of this partition since time 0, under a 30 s lock. */
final class LockAllowanceTest {
    private static final long NEVER = Long.MAX_VALUE;

    private final ShareGroupConfig config = Moments.config(5, 100, Duration.ZERO, false);
    private final SharePartition partition =
            new SharePartition(Moments.emptyState().toState(), List.of(), at(0));

    LockAllowanceTest() {
        partition.acquire(new Claim(new Holder.Member("ann", true), 1, true, 1), 0, at(0));
    }

    @Test
    void aSingleRecordGetsOneLockAndTimeToAcknowledge() {
        assertEquals(32, secondOfExpiry(_ -> new Workload(1, NEVER)));
    }

    @Test
    void eachRecordFromAnyBrokerAddsALock() {
        assertEquals(92, secondOfExpiry(_ -> new Workload(3, NEVER)));
    }

    @Test
    void theTimeCountsFromTheLastAcknowledgement() {
        assertEquals(
                29 + 62,
                secondOfExpiry(second ->
                        new Workload(2, Duration.ofSeconds(second - 29).toNanos())));
    }

    @Test
    void noLockLastsBeyondFiveMinutes() {
        assertEquals(300, secondOfExpiry(_ -> new Workload(500, 0)));
    }

    private long secondOfExpiry(LongFunction<Workload> workloadAt) {
        long second = 0;
        while (partition.locked() > 0) {
            second++;
            var _ = partition.expire(at(second));
            var _ = LockAllowance.apply(
                    partition, Set.of("ann"), Map.of("ann", workloadAt.apply(second)), new ArrayList<>(), at(second));
        }
        return second;
    }

    private SharePartition.Moment at(long second) {
        return Moments.at(second * 1000, config, 100);
    }
}
