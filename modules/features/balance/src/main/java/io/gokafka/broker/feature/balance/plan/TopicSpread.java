package io.gokafka.broker.feature.balance.plan;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Spreads one topic's replicas or leaders until the brokers differ by at most one, or as far as racks, disks and pins allow.
 *
 * <p>Direct shifts do most of the work. The rest needs chains, such as "A gives to B, and B gives another partition to C". These are the
 * augmenting paths of a flow, so when no chain leads from a broker to one with two fewer, the spread is as even as possible.
 */
final class TopicSpread {
    private static final long MEBIBYTE = 1 << 20;

    private record Hop(Draft partition, int from) {}

    private final Board board;
    private final Load load;
    private final Holdings holdings;
    private final long usualBytes;

    private TopicSpread(Board board, Load load, List<Draft> topic) {
        this.board = board;
        this.load = load;
        this.holdings = new Holdings(board, load, List.of(topic));
        this.usualBytes = topic.stream().mapToLong(partition -> partition.bytes).sum() / topic.size();
    }

    static void even(Board board, Load load, List<Draft> topic) {
        if (topic.size() > 1 && gap(board, counts(board, load, topic)) > 1) {
            TopicSpread spread = new TopicSpread(board, load, topic);
            Leveling.run(board, spread::count, load.totals(board), 1, spread::shift);
            spread.followChains();
        }
    }

    /** The load that a topic puts on each broker. */
    static int[] counts(Board board, Load load, List<Draft> topic) {
        int[] counts = new int[board.brokerCount()];
        for (Draft partition : topic) {
            for (int i = 0; i < load.holders(partition); i++) {
                counts[partition.replicas[i]]++;
            }
        }
        return counts;
    }

    /** The difference between the highest and lowest count among live brokers. */
    static int gap(Board board, int[] counts) {
        int most = 0;
        int least = Integer.MAX_VALUE;
        for (int broker : board.up) {
            most = Math.max(most, counts[broker]);
            least = Math.min(least, counts[broker]);
        }
        return most - least;
    }

    private int count(int broker) {
        return holdings.of(broker).size();
    }

    private boolean shift(int from, int to) {
        Draft partition = choose(from, to);
        if (partition != null) {
            holdings.shift(partition, from, to);
        }
        return partition != null;
    }

    /** A partition of typical size keeps disk usage proportional to the counts. Moving a follower changes no leader. */
    private @Nullable Draft choose(int from, int to) {
        return holdings.choose(from, to, _ -> true, partition -> {
            long quartersOff = 4 * Math.abs(partition.bytes - usualBytes) / (usualBytes + MEBIBYTE);
            return 2 * quartersOff + (partition.replicas[0] == from ? 1 : 0);
        });
    }

    private void followChains() {
        BitSet settled = new BitSet();
        for (int source = highest(settled); source >= 0; source = highest(settled)) {
            followChain(source, settled);
        }
    }

    private int highest(BitSet settled) {
        int[] totals = load.totals(board);
        return Leveling.highest(board, broker -> ((long) count(broker) << Integer.SIZE) + totals[broker], settled);
    }

    /** Finds the shortest chain by breadth-first search. If there is none, no broker that the search reached can give any more. */
    private void followChain(int source, BitSet settled) {
        if (!hasTaker(source, settled)) {
            settled.set(0, board.brokerCount());
            return;
        }
        @Nullable Hop[] hops = new Hop[board.brokerCount()];
        BitSet reached = (BitSet) settled.clone();
        reached.set(source);
        Queue<Integer> queue = new ArrayDeque<>(List.of(source));
        while (!queue.isEmpty()) {
            int from = queue.remove();
            for (int to : board.up) {
                Draft partition = reached.get(to) ? null : choose(from, to);
                if (partition == null) {
                    continue;
                }
                hops[to] = new Hop(partition, from);
                if (count(source) - count(to) > 1) {
                    shiftAlong(hops, source, to);
                    return;
                }
                reached.set(to);
                queue.add(to);
            }
        }
        settled.or(reached);
    }

    private boolean hasTaker(int source, BitSet settled) {
        for (int broker : board.up) {
            if (!settled.get(broker) && count(source) - count(broker) > 1) {
                return true;
            }
        }
        return false;
    }

    private void shiftAlong(@Nullable Hop[] hops, int source, int end) {
        for (int to = end; to != source; ) {
            Hop hop = Objects.requireNonNull(hops[to]);
            holdings.shift(hop.partition(), hop.from(), to);
            to = hop.from();
        }
    }
}
