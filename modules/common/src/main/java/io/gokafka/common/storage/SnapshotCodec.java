package io.gokafka.common.storage;

import io.gokafka.api.BrokerId;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.Snapshot;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes a snapshot as bytes: index, term, offset, the number of voters, the length and UTF-8 bytes of each voter's name, then the state.
 * The encoding has no checksum.
 */
public final class SnapshotCodec {
    private SnapshotCodec() {}

    /** Encodes a snapshot into a new array. */
    public static byte[] encode(Snapshot snapshot) {
        List<byte[]> names = snapshot.voters().stream()
                .map(voter -> voter.value().getBytes(StandardCharsets.UTF_8))
                .toList();
        int namesSize = names.stream().mapToInt(name -> name.length + 1).sum();
        ByteBuffer out = ByteBuffer.allocate(3 * Long.BYTES + Integer.BYTES + namesSize + snapshot.state().length);
        out.putLong(snapshot.index()).putLong(snapshot.term()).putLong(snapshot.offset());
        out.putInt(names.size());
        names.forEach(name -> out.put((byte) name.length).put(name));
        return out.put(snapshot.state()).array();
    }

    /**
     * Decodes a snapshot.
     *
     * @param bytes all remaining bytes are read
     * @param what what the bytes are supposed to be and where they are, for error messages
     * @throws CorruptLogException if they are not a snapshot
     */
    public static Snapshot decode(ByteBuffer bytes, String what) {
        try {
            long index = bytes.getLong();
            long term = bytes.getLong();
            long offset = bytes.getLong();
            List<BrokerId> voters = new ArrayList<>();
            int count = bytes.getInt();
            if (count < 0) {
                throw new CorruptLogException(what + " is damaged: it has " + count + " voters");
            }
            for (int left = count; left > 0; left--) {
                byte[] name = new byte[Byte.toUnsignedInt(bytes.get())];
                bytes.get(name);
                voters.add(new BrokerId(new String(name, StandardCharsets.UTF_8)));
            }
            byte[] state = new byte[bytes.remaining()];
            bytes.get(state);
            return new Snapshot(index, term, offset, voters, state);
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw new CorruptLogException(what + " is damaged: " + e);
        }
    }
}
