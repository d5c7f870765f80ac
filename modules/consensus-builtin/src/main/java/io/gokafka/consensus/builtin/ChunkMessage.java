package io.gokafka.consensus.builtin;

import io.gokafka.raft.builtin.EntryChunk;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jgroups.BytesMessage;

/**
 * A send-only message that writes a chunk's parts in sequence, without first copying them into one buffer. The peer reads an ordinary
 * {@link BytesMessage}.
 */
final class ChunkMessage extends BytesMessage {

    private final EntryChunk chunk;

    ChunkMessage(EntryChunk chunk) {
        this.chunk = chunk;
    }

    @Override
    public boolean hasPayload() {
        return true;
    }

    @Override
    public boolean hasArray() {
        return false;
    }

    @Override
    public int getLength() {
        return chunk.length();
    }

    @Override
    protected int payloadSize() {
        return Integer.BYTES + chunk.length();
    }

    @Override
    public void writePayload(DataOutput out) throws IOException {
        out.writeInt(chunk.length());
        for (ByteBuffer part : chunk.parts()) {
            out.write(part.array(), part.arrayOffset() + part.position(), part.remaining());
        }
    }
}
