package io.gokafka.consensus.jgroups;

import io.gokafka.api.BrokerId;
import org.jgroups.Address;
import org.jgroups.EmptyMessage;
import org.jgroups.Header;
import org.jgroups.Message;
import org.jgroups.protocols.raft.AppendEntriesRequest;
import org.jgroups.protocols.raft.AppendEntriesResponse;
import org.jgroups.protocols.raft.AppendResult;
import org.jgroups.stack.Protocol;
import org.jspecify.annotations.Nullable;

/**
 * The protocol below the library's protocols: every message of a replica leaves through here.
 *
 * <p>Guard: no message leaves before the term is stored, and no acknowledgement before the log is fsynced. The library leaves that to its
 * {@code Log}, which does not fsync by default. All queued appends share one fsync and one response.
 *
 * <p><b>Threading.</b> For the group's thread.
 */
final class Outbox extends Protocol {
    private record Answer(Address leader, long term, AppendResult result) {}

    private final Group group;
    private final StoreLog store;
    private final Network network;

    /** The pending response to the latest request, or null. It supersedes earlier ones, whose entries that request may have truncated. */
    private @Nullable Answer answer;

    /** The durable index at the last {@link #flush}. */
    private long durableBefore;

    Outbox(Group group, StoreLog store, Network network) {
        this.group = group;
        this.store = store;
        this.network = network;
    }

    @Override
    public @Nullable Object down(Message message) {
        Header header = message.getHeader(GuardedRaft.ID);
        if (header instanceof AppendEntriesResponse) {
            return null; // flush() sends the result, as far as the log is durable
        }
        if (header instanceof AppendEntriesRequest) {
            group.followers().multicast(message);
        } else if (message.getDest() != null) {
            send(message.getDest(), message);
        } else {
            group.otherVoters().forEach(voter -> network.addressOf(voter).ifPresent(to -> send(to, message)));
        }
        return null;
    }

    /** Keeps a follower's result for {@link #flush}. */
    void answer(Address leader, AppendResult result) {
        answer = new Answer(leader, store.currentTerm(), result);
    }

    /**
     * Starts an fsync and responds to the leader. While the log keeps growing, each completed fsync is acknowledged as far as it reached.
     */
    void flush() {
        store.requestSync();
        Answer waiting = answer;
        long durable = store.durable();
        boolean hasSynced = durable > durableBefore;
        durableBefore = durable;
        if (waiting == null) {
            return;
        }
        if (!waiting.result().success() || waiting.result().index() <= durable) {
            answer = null;
            respond(waiting, waiting.result());
        } else if (hasSynced) {
            respond(waiting, new AppendResult(AppendResult.Result.OK, durable));
        }
    }

    private void respond(Answer to, AppendResult result) {
        Message response = new EmptyMessage(to.leader())
                .putHeader(
                        GuardedRaft.ID, new AppendEntriesResponse(to.term(), result.commitIndex(store.commitIndex())));
        network.send(store.isBlank() ? new Note.Uncounted().on(response) : response);
    }

    void send(Address to, Message message) {
        store.storeVote();
        network.send(message.copy(true, true).setDest(to));
    }

    void send(BrokerId to, Note note) {
        network.addressOf(to).ifPresent(address -> send(address, note.on(new EmptyMessage())));
    }
}
