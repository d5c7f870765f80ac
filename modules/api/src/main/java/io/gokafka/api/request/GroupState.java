package io.gokafka.api.request;

/** The state of a group. */
public enum GroupState {
    /** It has offsets but no members. */
    EMPTY,
    /** Its members are still converging on a new assignment. */
    RECONCILING,
    /** Every member has its target assignment. */
    STABLE,
    /** A classic group is waiting for its members to rejoin. */
    PREPARING_REBALANCE,
    /** A classic group is waiting for its leader's assignment. */
    COMPLETING_REBALANCE
}
