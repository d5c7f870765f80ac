package io.gokafka.broker.feature.management.stats;

import io.gokafka.common.memory.MemoryAccount;

/**
 * The heap budget for client statistics, in bytes. A broker's own groups have a separate budget, so that its metrics page does not lose
 * groups as the cluster grows.
 */
record StatsBudget(long heapBytes) {
    static final StatsBudget OF_HEAP = new StatsBudget(MemoryAccount.HEAP.partOfHeap(1));

    long ownGroups() {
        return heapBytes / 16;
    }

    long groupsOfPeer(int brokers) {
        return ownGroups() / Math.max(2, brokers - 1);
    }

    long ownQueues() {
        return heapBytes / 32;
    }

    long queuesOfPeer(int brokers) {
        return ownQueues() / Math.max(2, brokers - 1);
    }

    /** The budget for each broker's list. */
    long transactions(int brokers) {
        return heapBytes / 64 / Math.max(1, brokers);
    }

    long history() {
        return heapBytes / 32;
    }
}
