package io.gokafka.broker.feature.balance.plan;

import io.gokafka.api.request.DescribeBalance.Reason;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Evens out disk usage. Two brokers whose usage differs widely swap a large replica for a small one, so that replica counts stay even and
 * rebalancing has nothing to undo. Only a nearly full disk gives up replicas without a swap.
 */
final class DiskSpread {
    /** Usage may differ by this much. Logs grow and shrink by whole segments, which must not cause moves. */
    static final double WIDEST_GAP = 0.15;

    /** A full disk is emptied down to this usage. It is above {@link Disks#ROOMY}, so rebalancing does not refill the disk. */
    private static final double RELIEVED = 0.85;

    /** A smaller replica is not worth moving. */
    private static final long MIN_BYTES = 1 << 20;

    /** Limits the time for one plan. The next plan continues the work. */
    private static final int MAX_SWAPS = 50;

    private record Swap(Draft large, Draft small) {
        long bytes() {
            return large.bytes - small.bytes;
        }
    }

    private final Board board;
    private final Disks disks;
    private final Holdings holdings;
    private final TopicCounts counts;

    private DiskSpread(Board board) {
        this.board = board;
        this.disks = board.disks;
        this.holdings = new Holdings(board, Load.REPLICAS, board.topics);
        this.counts = new TopicCounts(board, Load.REPLICAS);
    }

    /** Moves the largest replicas off nearly full disks. */
    static void relieve(Board board) {
        for (int broker : byFill(board)) {
            if (board.disks.fill(broker) > Disks.FULL) {
                new DiskSpread(board).relieve(broker);
            }
        }
    }

    /** Swaps replicas until no two disks differ widely, or no swap helps. */
    static void swap(Board board) {
        List<Integer> brokers = byFill(board);
        if (brokers.isEmpty()
                || board.disks.fill(brokers.getLast()) - board.disks.fill(brokers.getFirst()) <= WIDEST_GAP) {
            return;
        }
        DiskSpread spread = new DiskSpread(board);
        int swaps = 0;
        while (swaps < MAX_SWAPS && spread.swapOnce()) {
            swaps++;
        }
    }

    /** The live brokers with known disk usage, emptiest first. */
    private static List<Integer> byFill(Board board) {
        return Arrays.stream(board.up)
                .filter(broker -> board.disks.total(broker) > 0)
                .boxed()
                .sorted(Comparator.comparingDouble(board.disks::fill))
                .toList();
    }

    private void relieve(int full) {
        List<Draft> largestFirst = holdings.of(full).stream()
                .filter(partition -> partition.bytes >= MIN_BYTES)
                .sorted(Comparator.comparingLong(partition -> -partition.bytes))
                .toList();
        for (Draft partition : largestFirst) {
            if (disks.fill(full) <= RELIEVED) {
                return;
            }
            byFill(board).stream()
                    .filter(to -> board.mayMove(partition, full, to) && disks.fits(partition, to, Disks.ROOMY))
                    .findFirst()
                    .ifPresent(to -> move(partition, full, to));
        }
    }

    private boolean swapOnce() {
        List<Integer> brokers = byFill(board);
        for (int fuller : brokers.reversed()) {
            for (int emptier : brokers) {
                if (disks.fill(fuller) - disks.fill(emptier) <= WIDEST_GAP) {
                    break;
                }
                Optional<Swap> swap = bestSwap(fuller, emptier);
                if (swap.isPresent()) {
                    move(swap.get().large(), fuller, emptier);
                    move(swap.get().small(), emptier, fuller);
                    return true;
                }
            }
        }
        return false;
    }

    /** The swap that shifts the most bytes. If it reverses the gap, the new gap is at most half as wide. */
    private Optional<Swap> bestSwap(int fuller, int emptier) {
        Map<Integer, Draft> smallestByTopic = new HashMap<>();
        Draft smallestSpare = null;
        for (Draft small : holdings.of(emptier)) {
            if (board.mayMove(small, emptier, fuller) && disks.fits(small, fuller, Disks.FULL)) {
                smallestByTopic.merge(small.topic, small, DiskSpread::smaller);
                if (counts.staysEven(small, emptier, fuller)) {
                    smallestSpare = smaller(smallestSpare, small);
                }
            }
        }
        double gap = disks.fill(fuller) - disks.fill(emptier);
        double maxBytes = 1.5 * gap / (1.0 / disks.total(fuller) + 1.0 / disks.total(emptier));
        Swap best = null;
        for (Draft large : holdings.of(fuller)) {
            if (!board.mayMove(large, fuller, emptier) || !disks.fits(large, emptier, Disks.ROOMY)) {
                continue;
            }
            Draft small = smallestByTopic.get(large.topic);
            if (smallestSpare != null && counts.staysEven(large, fuller, emptier)) {
                small = smaller(small, smallestSpare);
            }
            Swap swap = small == null ? null : new Swap(large, small);
            if (swap != null && isWorthwhile(swap, maxBytes) && (best == null || swap.bytes() > best.bytes())) {
                best = swap;
            }
        }
        return Optional.ofNullable(best);
    }

    private static boolean isWorthwhile(Swap swap, double maxBytes) {
        return swap.bytes() >= Math.max(MIN_BYTES, swap.small().bytes) && swap.bytes() <= maxBytes;
    }

    private static Draft smaller(@Nullable Draft one, Draft other) {
        return one != null && one.bytes <= other.bytes ? one : other;
    }

    private void move(Draft partition, int from, int to) {
        board.move(partition, from, to, Reason.DISK);
        holdings.shifted(partition, from, to);
        counts.shifted(partition, from, to);
    }
}
