package io.gokafka.broker.feature.balance.plan;

import java.util.List;

/** The brokers' disks during planning. A fill is the used fraction of a disk, from 0 to 1. */
final class Disks {
    /** Rebalancing fills a disk up to this level, or to that of the disk that the replica leaves. */
    static final double ROOMY = 0.80;

    /** No plan fills a disk beyond this. */
    static final double FULL = 0.90;

    /** Brokers that share a disk report slightly different fills. */
    private static final double SAME = 0.01;

    private final List<Layout.Disk> disks;
    private final long[] incoming;
    private final long[] outgoing;

    Disks(List<Layout.Disk> disks) {
        this.disks = disks;
        this.incoming = new long[disks.size()];
        this.outgoing = new long[disks.size()];
    }

    long total(int broker) {
        return disks.get(broker).total();
    }

    /** The fill after the plan. */
    double fill(int broker) {
        return fill(broker, incoming[broker] - outgoing[broker]);
    }

    private double fill(int broker, long more) {
        Layout.Disk disk = disks.get(broker);
        return disk.total() <= 0 ? 1 : (double) (disk.total() - disk.free() + more) / disk.total();
    }

    /** Whether a disk can take a replica and stay below a limit. Departing replicas free no space, because they may leave last. */
    boolean fits(Draft partition, int broker, double limit) {
        if (partition.had(broker)) { // nothing is copied, but the plan may have moved the replica to make room
            return fill(broker, incoming[broker] - outgoing[broker] + partition.bytes) <= limit;
        }
        Layout.Disk disk = disks.get(broker);
        long more = incoming[broker] + partition.bytes;
        return fill(broker, more) <= limit && disk.free() - more >= 2 * disk.reserve();
    }

    /** Whether a move that evens out counts leaves enough room on the target disk. */
    boolean allowsBalance(Draft partition, int from, int to) {
        return fits(partition, to, Math.clamp(fill(from) + SAME, ROOMY, FULL));
    }

    void move(Draft partition, int from, int to) {
        if (partition.had(from)) {
            outgoing[from] += partition.bytes;
        } else {
            incoming[from] -= partition.bytes;
        }
        if (partition.had(to)) {
            outgoing[to] -= partition.bytes;
        } else {
            incoming[to] += partition.bytes;
        }
    }
}
