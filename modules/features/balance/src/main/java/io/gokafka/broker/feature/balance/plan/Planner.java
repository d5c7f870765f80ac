package io.gokafka.broker.feature.balance.plan;

/**
 * Plans rebalancing and repair. Pure: the same layout gives the same plan. It is CPU-bound for a large cluster, so do not call it on a
 * virtual thread.
 *
 * <p>The goals, in order of priority: no replica on a lost broker; the widest spread across racks; no full disk; even replicas within each
 * topic; even replicas overall; even disk usage; even leaders within each topic; even leaders overall. No goal is pursued at the expense of
 * a higher one, and every change advances its own goal, so the plans converge.
 */
public final class Planner {
    /** A later goal can unblock an earlier one. That is rare, and whatever remains after these rounds is left to the next plan. */
    private static final int MAX_ROUNDS = 4;

    private Planner() {}

    /** Replaces the replicas of lost brokers, spread as evenly as possible, and changes nothing else. */
    public static Plan repair(Layout layout) {
        return plan(new Board(layout, false));
    }

    /** Pursues all goals. */
    public static Plan balance(Layout layout) {
        return plan(new Board(layout, true));
    }

    private static Plan plan(Board board) {
        board.topics.forEach(topic -> ReplicaRelocation.replaceLost(board, topic));
        repeat(board, () -> {
            board.topics.forEach(topic -> ReplicaRelocation.spreadOverRacks(board, topic));
            DiskSpread.relieve(board);
            even(board, Load.REPLICAS);
            DiskSpread.swap(board);
        });
        repeat(board, () -> even(board, Load.LEADERS));
        return board.toPlan();
    }

    private static void even(Board board, Load load) {
        board.topics.forEach(topic -> TopicSpread.even(board, load, topic));
        TotalSpread.even(board, load);
    }

    private static void repeat(Board board, Runnable round) {
        long before = -1;
        for (int i = 0; i < MAX_ROUNDS && board.changes() != before; i++) {
            before = board.changes();
            round.run();
        }
    }
}
