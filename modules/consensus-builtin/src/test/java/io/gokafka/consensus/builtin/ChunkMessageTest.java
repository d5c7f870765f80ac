package io.gokafka.consensus.builtin;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.raft.builtin.EntryChunk;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jgroups.BytesMessage;
import org.jgroups.Message;
import org.jgroups.util.Util;
import org.junit.jupiter.api.Test;

class ChunkMessageTest {

    @Test
    void aPeerGetsTheBytesOfAnOrdinaryMessage() throws IOException {
        ByteBuffer request = ByteBuffer.wrap(new byte[] {0, 1, 2, 0, 3, 0});
        Message parts = new ChunkMessage(EntryChunk.of(1, 0, List.of(request.slice(1, 2), request.slice(4, 1))));
        Message joined = new BytesMessage(null, new byte[] {1, 2, 3});
        assertArrayEquals(onTheWire(joined), onTheWire(parts));
        assertEquals(joined.size(), parts.size());
    }

    private static byte[] onTheWire(Message message) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Util.writeMessage(message, new DataOutputStream(bytes), false);
        return bytes.toByteArray();
    }
}
