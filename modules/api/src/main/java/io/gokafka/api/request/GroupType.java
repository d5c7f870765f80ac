package io.gokafka.api.request;

/** How the members of a group share its partitions. */
public enum GroupType {
    /**
     * The group leader assigns partitions once all members have joined ({@link JoinGroup}). Groups that only store offsets also have this
     * type.
     */
    CLASSIC,
    /** The coordinator assigns partitions ({@link GroupHeartbeat}, KIP-848). */
    CONSUMER,
    /** Members share partitions and acknowledge records individually ({@link ShareGroupHeartbeat}, KIP-932). */
    SHARE
}
