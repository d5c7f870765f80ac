package io.gokafka.client;

/**
 * Which of a partition's replicas a consumer reads from. All of them return the same records at the same offsets, and only committed ones.
 */
public enum ReadFrom {
    /** The leader, which has every committed record. */
    LEADER,
    /**
     * Any replica, in rotation, which offloads the leader and keeps working while there is none. Followers learn of new records slightly
     * after the leader commits them, so the latest records may arrive late. The consumer moves on from a replica that has nothing new, is
     * unreachable or does not have the partition. Starting offsets are still looked up on the leader.
     */
    ANY_REPLICA
}
