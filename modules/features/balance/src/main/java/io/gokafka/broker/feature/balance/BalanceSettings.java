package io.gokafka.broker.feature.balance;

import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import java.time.Duration;
import java.util.List;

/**
 * The rebalancing and repair settings. The metadata leader's values apply.
 *
 * @param delay how long all brokers must have been up before a rebalance is planned
 * @param concurrentMoves the maximum number of concurrent moves to one broker
 * @param repairAfter how long a broker must be down before its partitions are re-replicated
 */
public record BalanceSettings(Duration delay, int concurrentMoves, Duration repairAfter) {
    private static final ConfigKey<Duration> DELAY = ConfigKey.duration(
            "balance-delay",
            "30s",
            Duration.ZERO,
            Duration.ofDays(365),
            "How long the balancer waits after a broker joins or returns, or after a manual reassignment.");

    private static final ConfigKey<Integer> CONCURRENT_MOVES = ConfigKey.integer(
            "balance-concurrent-moves",
            4,
            1,
            1_000,
            "Maximum number of partitions that rebalancing or repair copies to one broker at a time.");

    private static final ConfigKey<Duration> REPAIR_AFTER = ConfigKey.duration(
            "repair-after",
            "15m",
            Duration.ofSeconds(1),
            Duration.ofDays(365),
            "How long a broker must be down before its partitions are re-replicated to other brokers.");

    /** All keys, in the order of the configuration reference. */
    public static final List<ConfigKey<?>> KEYS = List.of(DELAY, CONCURRENT_MOVES, REPAIR_AFTER);

    static BalanceSettings of(Settings settings) {
        return new BalanceSettings(settings.get(DELAY), settings.get(CONCURRENT_MOVES), settings.get(REPAIR_AFTER));
    }
}
