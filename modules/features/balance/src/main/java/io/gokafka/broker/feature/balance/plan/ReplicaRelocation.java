package io.gokafka.broker.feature.balance.plan;

import io.gokafka.api.request.DescribeBalance.Reason;
import java.util.Comparator;
import java.util.List;

/** Finds new brokers for a topic's replicas that are on a lost broker or in a crowded rack. */
final class ReplicaRelocation {
    private final Board board;
    private final List<Draft> topic;
    private int[] counts = {};

    private ReplicaRelocation(Board board, List<Draft> topic) {
        this.board = board;
        this.topic = topic;
    }

    /** A lost replica is replaced even if only a crowded rack has room, since a replica there is better than none. */
    static void replaceLost(Board board, List<Draft> topic) {
        ReplicaRelocation rehoming = new ReplicaRelocation(board, topic);
        for (Draft partition : topic) {
            for (int broker : partition.before) {
                if (board.isLost(broker) && partition.freedom != Layout.Freedom.FIXED) {
                    rehoming.move(partition, broker, Integer.MAX_VALUE, Reason.REPAIR);
                }
            }
        }
    }

    /** Moves a replica to a rack that has at least two fewer of the partition's replicas than its current rack. */
    static void spreadOverRacks(Board board, List<Draft> topic) {
        ReplicaRelocation rehoming = new ReplicaRelocation(board, topic);
        for (Draft partition : topic) {
            boolean mayImprove = board.isFree(partition);
            while (mayImprove) {
                int crowded = rehoming.mostCrowded(partition);
                int inRack = board.inRackOf(partition, crowded);
                mayImprove = inRack > 1 && rehoming.move(partition, crowded, inRack - 2, Reason.RACKS);
            }
        }
    }

    private int mostCrowded(Draft partition) {
        int worst = partition.replicas[0];
        for (int broker : partition.replicas) {
            int more = board.inRackOf(partition, broker) - board.inRackOf(partition, worst);
            if (more > 0 || (more == 0 && count(broker) >= count(worst))) {
                worst = broker;
            }
        }
        return worst;
    }

    /** Returns false if no broker with room is in a rack with at most {@code maxInRack} of the partition's replicas. */
    private boolean move(Draft partition, int from, int maxInRack, Reason why) {
        Comparator<Integer> better = Comparator.<Integer>comparingInt(broker -> board.inRackOf(partition, broker))
                .thenComparing(broker -> !board.disks.fits(partition, broker, Disks.ROOMY))
                .thenComparingInt(this::count)
                .thenComparingInt(broker -> board.replicas[broker]);
        int to = -1;
        for (int broker : board.up) {
            if (!partition.has(broker)
                    && board.inRackOf(partition, broker) <= maxInRack
                    && board.disks.fits(partition, broker, Disks.FULL)
                    && (to < 0 || better.compare(broker, to) < 0)) {
                to = broker;
            }
        }
        if (to >= 0) {
            counts()[from]--;
            counts()[to]++;
            board.move(partition, from, to, why);
        }
        return to >= 0;
    }

    private int count(int broker) {
        return counts()[broker];
    }

    private int[] counts() {
        if (counts.length == 0) {
            counts = TopicSpread.counts(board, Load.REPLICAS, topic);
        }
        return counts;
    }
}
