package io.gokafka.raft.replica;

import io.gokafka.api.BrokerId;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Lets the parts of a replica read and change the replica's role. For the group's thread. */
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

    /** The election that this replica organised has failed, or its winner is out of reach. */
    void electionFailed();

    /** Gives up leadership, without a known successor. */
    void stepDown(String reason);

    /** The leader lets the other voters elect a successor, without a write to its own disk. A pending transfer ends with that election. */
    void resign();

    /** A vote for a new term is about to be given. */
    void voteGiven(BrokerId organizer);

    /** The leader is gone. The most preferred other voter starts an election at once, and the remaining voters wait for that election. */
    void leaderGone(BrokerId gone);

    /** Appends, sends and acknowledges what was proposed or received so far. */
    void flush();
}
