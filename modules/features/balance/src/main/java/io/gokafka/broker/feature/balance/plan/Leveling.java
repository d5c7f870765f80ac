package io.gokafka.broker.feature.balance.plan;

import java.util.BitSet;
import java.util.function.IntToLongFunction;
import java.util.function.IntUnaryOperator;

/** Shifts load directly from the most to the least loaded broker, for as long as their gap is too wide. */
final class Leveling {
    /** Shifts one unit of load, if possible. */
    interface Shift {
        boolean attempt(int from, int to);
    }

    private Leveling() {}

    /**
     * Runs until no pair of brokers with too wide a gap can shift. It terminates because each shift lowers the sum of the squared loads.
     *
     * @param load a broker's current load
     * @param tieBreak among equally loaded brokers, the one with the higher value gives first and takes last; not negative
     * @param tolerance the widest acceptable gap; at least 1
     */
    static void run(Board board, IntUnaryOperator load, int[] tieBreak, int tolerance, Shift shift) {
        IntToLongFunction rank = broker -> ((long) load.applyAsInt(broker) << Integer.SIZE) + tieBreak[broker];
        long before;
        do { // a shift may enable one that was blocked earlier in the round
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

    /** The live broker with the highest rank, or -1 if all are excluded. */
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
