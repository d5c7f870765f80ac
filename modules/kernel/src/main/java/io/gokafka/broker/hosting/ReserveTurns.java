package io.gokafka.broker.hosting;

import io.gokafka.broker.partition.FollowerSpace;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Lets the followers of tiered partitions use the rest of this broker's disk reserve, when their partitions cannot commit otherwise. One follower
 * has the turn at a time, because the reserve may be too small for the uncommitted records of all partitions. For one thread.
 */
final class ReserveTurns {
    /** Within this many passes, each leader learns of a full disk and stops taking records. */
    static final int PASSES_A_TURN = 5;

    private Optional<FollowerSpace> current = Optional.empty();
    private int passes;

    /** Ends the turn. The next turn begins after {@link #PASSES_A_TURN} passes. */
    void reset() {
        current.ifPresent(follower -> follower.useRestOfReserve(false));
        current = Optional.empty();
        passes = 0;
    }

    /** @param blocked the followers of the tiered partitions that lack room to commit; all brokers use the same order */
    void pass(Supplier<List<FollowerSpace>> blocked) {
        if (++passes < PASSES_A_TURN) {
            return;
        }
        reset();
        current = blocked.get().stream().filter(FollowerSpace::takeRefusal).findFirst();
        current.ifPresent(follower -> follower.useRestOfReserve(true));
    }
}
