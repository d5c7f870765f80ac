package io.gokafka.consensus.builtin;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.message.RaftMessage;
import java.nio.ByteBuffer;
import java.util.List;
import org.jgroups.View;

/**
 * The callbacks from a group's protocols to its replica.
 *
 * <p><b>Threading.</b> {@link #received} and {@link #viewChanged} are called by JGroups' threads and only put work into the group's queue.
 * The others are called from {@link GroupProtocol#onView}, on the group's own thread.
 */
public interface GroupPort {
    /** Delivers a message from another replica. */
    void received(BrokerId from, RaftMessage message, ByteBuffer payload);

    /** The reachable replicas changed; the replica calls {@link GroupProtocol#onView} with it later. */
    void viewChanged(View subView);

    /** The current voters. */
    List<BrokerId> voters();

    /** Whether this replica leads. */
    boolean leads();

    /** Tells this replica to coordinate an election now. */
    void startElection();

    /** Reports that this replica can no longer reach a majority of the voters. */
    void majorityLost();
}
