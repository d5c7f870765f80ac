package io.gokafka.raft.builtin;

import io.gokafka.api.storage.Snapshot;
import io.gokafka.raft.message.RaftMessage;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Collects the parts of a leader's snapshot. Confined to the group's thread. */
final class SnapshotReceiver {
    /** Identifies the snapshot being received. A different head, or a part at position 0, restarts the transfer. */
    private RaftMessage.InstallSnapshot.@Nullable Head head;

    /** The parts so far. Released when the snapshot is complete. */
    private ByteArrayOutputStream state = new ByteArrayOutputStream();

    /** The number of bytes received, which is the position that the next part must have. */
    private int received;

    /** Bytes of the state that have arrived. */
    int received() {
        return received;
    }

    /** Adds a part, and returns the snapshot after the last part. A part at an unexpected position is ignored. */
    Optional<Snapshot> take(RaftMessage.InstallSnapshot install, ByteBuffer payload) {
        if (!install.head().equals(head) || install.position() == 0) {
            head = install.head();
            state.reset();
            received = 0;
        }
        if (install.position() != received) {
            return Optional.empty();
        }
        byte[] part = new byte[payload.remaining()];
        payload.get(part);
        state.writeBytes(part);
        received = state.size();
        RaftMessage.InstallSnapshot.Head h = install.head();
        if (received < h.total()) {
            return Optional.empty();
        }
        byte[] whole = state.toByteArray();
        state = new ByteArrayOutputStream();
        return Optional.of(new Snapshot(h.index(), h.snapshotTerm(), h.offset(), h.voters(), whole));
    }
}
