package io.gokafka.broker.feature.balance.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Indexes partitions by the brokers on which they put a {@link Load}. Every shift of these partitions must go through this class. */
final class Holdings {
    /** The number of partitions that a choice compares. More would be slow in large clusters, and hardly better. */
    private static final int COMPARED = 32;

    private final Board board;
    private final Load load;
    private final List<List<Draft>> held = new ArrayList<>();

    Holdings(Board board, Load load, List<List<Draft>> topics) {
        this.board = board;
        this.load = load;
        for (int b = 0; b < board.brokerCount(); b++) {
            held.add(new ArrayList<>());
        }
        topics.forEach(topic -> topic.forEach(this::add));
    }

    private void add(Draft partition) {
        for (int i = 0; i < load.holders(partition); i++) {
            held.get(partition.replicas[i]).add(partition);
        }
    }

    List<Draft> of(int broker) {
        return held.get(broker);
    }

    /**
     * The partition to shift between two brokers: the one with the least extra work, then the lowest cost. Null if none can shift. The
     * search starts with the most recent arrivals, because shifting them is no extra work.
     */
    @Nullable Draft choose(int from, int to, Predicate<Draft> isWanted, ToLongFunction<Draft> cost) {
        Draft best = null;
        int minWork = Integer.MAX_VALUE;
        long lowestCost = Long.MAX_VALUE;
        List<Draft> partitions = held.get(from);
        for (int i = partitions.size() - 1, compared = 0; i >= 0 && compared < COMPARED; i--) {
            Draft partition = partitions.get(i);
            if (load.canShift(board, partition, from, to) && isWanted.test(partition)) {
                compared++;
                int work = load.extraWork(partition, from, to);
                long itsCost = cost.applyAsLong(partition);
                if (work < minWork || (work == minWork && itsCost < lowestCost)) {
                    best = partition;
                    minWork = work;
                    lowestCost = itsCost;
                }
            }
        }
        return best;
    }

    void shift(Draft partition, int from, int to) {
        load.shift(board, partition, from, to);
        shifted(partition, from, to);
    }

    /** Records a shift that the caller has made on the board. */
    void shifted(Draft partition, int from, int to) {
        List<Draft> source = held.get(from);
        source.remove(source.lastIndexOf(partition));
        held.get(to).add(partition);
    }
}
