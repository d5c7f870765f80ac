package io.gokafka.broker.feature.balance.plan;

import io.gokafka.api.request.DescribeBalance.Reason;

/** The kinds of load that are spread evenly across brokers. The same searches serve both. */
enum Load {
    REPLICAS {
        @Override
        int holders(Draft partition) {
            return partition.replicas.length;
        }

        @Override
        int[] totals(Board board) {
            return board.replicas;
        }

        @Override
        boolean canShift(Board board, Draft partition, int from, int to) {
            return board.mayMove(partition, from, to) && board.disks.allowsBalance(partition, from, to);
        }

        @Override
        int extraWork(Draft partition, int from, int to) {
            return (partition.had(to) ? 0 : 1) - (partition.had(from) ? 0 : 1);
        }

        @Override
        void shift(Board board, Draft partition, int from, int to) {
            board.move(partition, from, to, Reason.REPLICAS);
        }
    },

    LEADERS {
        @Override
        int holders(Draft partition) {
            return 1;
        }

        @Override
        int[] totals(Board board) {
            return board.leaders;
        }

        @Override
        boolean canShift(Board board, Draft partition, int from, int to) {
            return partition.has(to) && board.isFree(partition);
        }

        @Override
        int extraWork(Draft partition, int from, int to) {
            return (to == partition.before[0] ? 0 : 1) - (from == partition.before[0] ? 0 : 1);
        }

        @Override
        void shift(Board board, Draft partition, int from, int to) {
            board.prefer(partition, to);
        }
    };

    /** How many of a partition's first replicas carry this load. */
    abstract int holders(Draft partition);

    /** Each broker's load across all topics. The board keeps the array up to date. */
    abstract int[] totals(Board board);

    /** Whether a partition's load on one broker can shift to another live broker. */
    abstract boolean canShift(Board board, Draft partition, int from, int to);

    /** What a shift adds to the plan: 1 for a new change, 0 if it retargets a planned change, and -1 if it undoes one. */
    abstract int extraWork(Draft partition, int from, int to);

    abstract void shift(Board board, Draft partition, int from, int to);
}
