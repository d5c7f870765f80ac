package io.gokafka.raft.builtin;

import io.gokafka.api.BrokerId;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Lets the parts of a replica read and change the replica's role. Confined to the group's thread. */
interface RoleChanges {
    /** The leader's state; null when this replica does not lead. */
    @Nullable LeaderState leading();

    default boolean leads() {
        return leading() != null;
    }

    default boolean leads(long term) {
        LeaderState now = leading();
        return now != null && now.term() == term;
    }

    /** Runs an action only if this replica leads the given term. */
    default void ifLeading(long term, Consumer<LeaderState> action) {
        LeaderState now = leading();
        if (now != null && now.term() == term) {
            action.accept(now);
        }
    }

    /** The leader of this term, if it is known and can be reached. */
    Optional<BrokerId> liveLeader();

    /** Starts to lead a term to which this replica was elected. */
    void becomeLeader(long term);

    /** Starts to lead a term as its only voter, without an election. */
    void leadAlone(long term);

    /** The leader starts an election at once, and keeps its proposals in case it wins. */
    void beginTerm(BrokerId wished);

    /** The election that this replica coordinated has failed, or its winner is unreachable. */
    void electionFailed();

    /** Gives up leadership, without a known successor. */
    void stepDown(String reason);

    /**
     * Steps down without writing to the local disk, and lets the other voters elect a successor. Their election ends any pending transfer.
     */
    void resign();

    /** Called just before this replica grants a vote for a new term. */
    void voteGiven(BrokerId organizer);

    /** The leader is gone. The most preferred other voter starts an election at once, and the remaining voters wait for that election. */
    void leaderGone(BrokerId gone);

    /** Appends, sends and acknowledges what was proposed or received so far. */
    void flush();
}
