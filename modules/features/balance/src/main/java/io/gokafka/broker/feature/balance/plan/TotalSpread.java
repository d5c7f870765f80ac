package io.gokafka.broker.feature.balance.plan;

import java.util.Arrays;

/**
 * Spreads replicas or leaders across all topics, without making any topic less even. Otherwise a new broker would get nothing from topics
 * with few partitions.
 */
final class TotalSpread {
    /** A gap of two, or of 5% of the mean, is tolerated. Otherwise almost every topic deletion would move other topics. */
    private static final int MIN_TOLERANCE = 2;

    private static final int TOLERATED_PART = 20;

    private TotalSpread() {}

    static void even(Board board, Load load) {
        int[] totals = load.totals(board);
        double mean =
                Arrays.stream(board.up).map(broker -> totals[broker]).average().orElse(0);
        int tolerance = Math.max(MIN_TOLERANCE, (int) (mean / TOLERATED_PART));
        if (TopicSpread.gap(board, totals) <= tolerance) {
            return;
        }
        Holdings holdings = new Holdings(board, load, board.topics);
        TopicCounts counts = new TopicCounts(board, load);
        Leveling.run(board, broker -> totals[broker], totals, tolerance, (from, to) -> {
            Draft partition = holdings.choose(from, to, each -> counts.staysEven(each, from, to), each -> each.bytes);
            if (partition != null) {
                holdings.shift(partition, from, to);
                counts.shifted(partition, from, to);
            }
            return partition != null;
        });
    }
}
