package io.gokafka.consensus.jgroups.stack;

import io.gokafka.raft.message.EntryChunk;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jgroups.BytesMessage;

/** Writes a chunk's parts one after the other, so that nobody has to join the parts. The peer reads an ordinary {@link BytesMessage}. Only for sending. */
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
