package io.gokafka.broker.feature.balance.plan;

import io.gokafka.api.request.DescribeBalance.Reason;

/** One partition during planning: where its replicas were, and where the plan has put them so far. */
final class Draft {
    final int topic;
    final int number;
    final long bytes;
    final Layout.Freedom freedom;

    /** The preferred leader is first in both arrays. */
    final int[] before;

    final int[] replicas;

    Reason reason = Reason.LEADERS;

    Draft(int topic, int number, int[] before, Layout.Partition partition) {
        this.topic = topic;
        this.number = number;
        this.bytes = partition.bytes();
        this.freedom = partition.freedom();
        this.before = before;
        this.replicas = before.clone();
    }

    boolean has(int broker) {
        return indexOf(replicas, broker) >= 0;
    }

    boolean had(int broker) {
        return indexOf(before, broker) >= 0;
    }

    /** The number of replicas that the plan copies. */
    int copies() {
        int copies = 0;
        for (int broker : replicas) {
            copies += had(broker) ? 0 : 1;
        }
        return copies;
    }

    void replace(int from, int to, Reason why) {
        replicas[indexOf(replicas, from)] = to;
        reason = why.compareTo(reason) < 0 ? why : reason;
    }

    void prefer(int leader) {
        replicas[indexOf(replicas, leader)] = replicas[0];
        replicas[0] = leader;
    }

    private static int indexOf(int[] brokers, int broker) {
        for (int i = 0; i < brokers.length; i++) {
            if (brokers[i] == broker) {
                return i;
            }
        }
        return -1;
    }
}
