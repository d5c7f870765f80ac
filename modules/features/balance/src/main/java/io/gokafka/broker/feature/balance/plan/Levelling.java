package io.gokafka.broker.feature.balance.plan;

import java.util.BitSet;
import java.util.function.IntToLongFunction;
import java.util.function.IntUnaryOperator;

/** Shifts load straight from the broker with the most to the broker with the least, as long as their gap is too wide. */
final class Levelling {
    /** Shifts one unit of load, if possible. */
    interface Shift {
        boolean attempt(int from, int to);
    }

    private Levelling() {}

    /**
     * Ends when no pair of brokers with too wide a gap can shift. Each shift lowers the sum of the squared loads, so the end comes.
     *
     * @param load a broker's load now
     * @param tieBreak of two brokers with the same load, the one with the higher value gives first and takes last; from 0
     * @param tolerance the widest gap that stays; 1 or more
     */
    static void run(Board board, IntUnaryOperator load, int[] tieBreak, int tolerance, Shift shift) {
        IntToLongFunction rank = broker -> ((long) load.applyAsInt(broker) << Integer.SIZE) + tieBreak[broker];
        long before;
        do { // a shift may open a way that was closed earlier in the round
            before = board.changes();
            round(board, load, rank, tolerance, shift);
        } while (board.changes() != before);
    }

    private static void round(Board board, IntUnaryOperator load, IntToLongFunction rank, int tolerance, Shift shift) {
        BitSet exhausted = new BitSet();
        BitSet closed = new BitSet();
        for (int from = highest(board, rank, exhausted); from >= 0; from = highest(board, rank, exhausted)) {
            int ways = from * board.brokerCount();
            int to = -1;
            for (int broker : board.up) {
                if (!closed.get(ways + broker) && (to < 0 || rank.applyAsLong(broker) < rank.applyAsLong(to))) {
                    to = broker;
                }
            }
            if (to < 0 || load.applyAsInt(from) - load.applyAsInt(to) <= tolerance) {
                exhausted.set(from);
            } else if (!shift.attempt(from, to)) {
                closed.set(ways + to);
            }
        }
    }

    /** The broker that is up and has the highest rank; -1 when all are left out. */
    static int highest(Board board, IntToLongFunction rank, BitSet leftOut) {
        int highest = -1;
        for (int broker : board.up) {
            if (!leftOut.get(broker) && (highest < 0 || rank.applyAsLong(broker) > rank.applyAsLong(highest))) {
                highest = broker;
            }
        }
        return highest;
    }
}
