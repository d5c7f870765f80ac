package io.gokafka.raft.builtin;

import io.gokafka.api.BrokerId;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.LogBounds;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.raft.message.RaftMessage;
import java.util.HashMap;
import java.util.Map;

/**
 * Sends the leader's snapshot to replicas whose logs end before the leader's begins, one part per acknowledgement. The replica then gets
 * the log from the leader's first index, so it ends up with all retained data. Confined to the group's thread.
 */
final class SnapshotSender {
    private record Running(RaftMessage.InstallSnapshot.Head head, byte[] state) {}

    private final GroupContext context;
    private final Replicator replicator;
    private final long term;
    private final Map<BrokerId, Running> running = new HashMap<>();

    SnapshotSender(GroupContext context, Replicator replicator, long term) {
        this.context = context;
        this.replicator = replicator;
        this.term = term;
    }

    void start(Progress to) {
        to.reading(true);
        replicator.whileLeading(() -> context.store().snapshots().load(), (leading, loaded) -> {
            to.reading(false);
            if (to.mode() != Progress.Mode.INSTALL || !leading.feeds(to)) {
                return;
            }
            Snapshot snapshot = loaded.orElseThrow(() -> new CorruptLogException("the snapshot is missing"));
            if (snapshot.index() < context.logState().firstIndex() - 1) {
                start(to); // the log start has passed this snapshot meanwhile, which would leave a gap
            } else {
                running.put(to.replica(), new Running(head(snapshot), snapshot.state()));
                send(to, 0);
            }
        });
    }

    /** Drops the rest of the transfer to a replica. */
    void stopped(BrokerId replica) {
        running.remove(replica);
    }

    private RaftMessage.InstallSnapshot.Head head(Snapshot snapshot) {
        LogBounds at = context.logState().bounds();
        return new RaftMessage.InstallSnapshot.Head(
                at.firstIndex(),
                at.startOffset(),
                context.logState().termAt(at.firstIndex() - 1),
                snapshot.index(),
                snapshot.term(),
                snapshot.offset(),
                snapshot.voters(),
                snapshot.state().length);
    }

    void acked(Progress from, RaftMessage.InstallAck ack, long commit) {
        Running to = running.get(from.replica());
        if (to == null || from.mode() != Progress.Mode.INSTALL || from.isStale(ack.seq())) {
            return;
        }
        from.answered();
        if (ack.received() < to.state().length) {
            send(from, ack.received());
        } else {
            running.remove(from.replica());
            from.probeFrom(to.head().firstIndex());
            replicator.feed(from, commit);
        }
    }

    private void send(Progress to, int position) {
        Running part = running.get(to.replica());
        if (part == null) {
            return;
        }
        int size = Math.min(context.settings().maxMessage(), part.state().length - position);
        long seq = replicator.nextSeq();
        to.sentQuestion(seq, context.now());
        context.transport()
                .send(
                        to.replica(),
                        new RaftMessage.InstallSnapshot(term, seq, part.head(), position),
                        part.state(),
                        position,
                        size);
        context.ticker().soon();
    }
}
