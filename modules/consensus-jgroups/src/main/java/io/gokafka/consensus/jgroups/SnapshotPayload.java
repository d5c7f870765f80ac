package io.gokafka.consensus.jgroups;

import io.gokafka.api.storage.Snapshot;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jgroups.BytesMessage;
import org.jgroups.Message;
import org.jgroups.protocols.raft.InstallSnapshotRequest;

/**
 * The payload of the library's {@link InstallSnapshotRequest}. The header identifies the entry just before the leader's log start. The
 * snapshot itself may be at a later index, because a follower needs all retained records, even those that the snapshot covers.
 *
 * @param startOffset the first offset of the leader's log
 */
record SnapshotPayload(long startOffset, Snapshot snapshot) {
    Message toMessage() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(snapshot.state().length + 256);
        DataOutputStream out = new DataOutputStream(bytes);
        try {
            out.writeLong(startOffset);
            out.writeLong(snapshot.index());
            out.writeLong(snapshot.term());
            out.writeLong(snapshot.offset());
            Note.writeBrokers(out, snapshot.voters());
            out.write(snapshot.state());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new BytesMessage(null, bytes.toByteArray());
    }

    static SnapshotPayload of(Message message) {
        DataInputStream in = new DataInputStream(
                new ByteArrayInputStream(message.getArray(), message.getOffset(), message.getLength()));
        try {
            return new SnapshotPayload(
                    in.readLong(),
                    new Snapshot(in.readLong(), in.readLong(), in.readLong(), Note.readBrokers(in), in.readAllBytes()));
        } catch (IOException e) {
            throw new UncheckedIOException("the leader's snapshot is incomplete", e);
        }
    }
}
