package io.gokafka.broker.feature.group.classic;

import io.gokafka.api.request.GroupState;
import java.time.Duration;

/** The phase of a classic group's rebalance. Times come from {@link ClassicClock#in}. */
sealed interface Phase {
    /** The group has no members. */
    record Empty() implements Phase {}

    /**
     * The group was empty, and is waiting for more members to follow the first.
     *
     * @param until when it proceeds, unless more have joined
     * @param delay the length of this wait
     * @param left the maximum remaining delay after this wait
     * @param moreJoined whether a member has joined during this wait
     */
    record Gathering(long until, Duration delay, Duration left, boolean moreJoined) implements Phase {}

    /**
     * The members must rejoin.
     *
     * @param until the deadline for rejoining
     */
    record Preparing(long until) implements Phase {}

    /**
     * A generation has started, and its leader is computing the assignment.
     *
     * @param syncBy the deadline for all members to request their assignments
     */
    record Completing(long syncBy) implements Phase {}

    /**
     * The assignment is complete.
     *
     * @param syncBy the deadline for all members to request their assignments
     */
    record Stable(long syncBy) implements Phase {}

    /** The state that clients and operators see. */
    default GroupState state() {
        return switch (this) {
            case Empty e -> GroupState.EMPTY;
            case Gathering g -> GroupState.PREPARING_REBALANCE;
            case Preparing p -> GroupState.PREPARING_REBALANCE;
            case Completing c -> GroupState.COMPLETING_REBALANCE;
            case Stable s -> GroupState.STABLE;
        };
    }

    /** Whether members are joining and the next generation has not started. */
    default boolean isJoining() {
        return this instanceof Gathering || this instanceof Preparing;
    }
}
