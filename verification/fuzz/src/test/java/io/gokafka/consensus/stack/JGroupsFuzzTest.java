package io.gokafka.consensus.stack;

import static io.gokafka.fuzz.Bytes.hex;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.fuzz.Fuzz;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.util.ExtendedUUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class JGroupsFuzzTest {
    @Test
    void header() throws Exception {
        Fuzz.of("rpc-header", bytes -> {
                    RpcHeader header = new RpcHeader();
                    try {
                        header.readFrom(new DataInputStream(new ByteArrayInputStream(bytes)));
                    } catch (EOFException _) { // of the stream, not of the header
                        return Optional.empty();
                    }
                    return Optional.of(header.encoded());
                })
                .refusesWith(IOException.class)
                .samples(List.of(hex("00000003010203"), hex("00000000")))
                .run();
    }

    /** The input is the value of both keys of a peer's address. */
    @Test
    void address() throws Exception {
        Fuzz.of("peer-address", bytes -> {
                    byte[] value = Arrays.copyOf(bytes, Math.min(bytes.length, 255));
                    ExtendedUUID address =
                            new ExtendedUUID(1, 2).put(RAFT.raft_id_key, value).put("v", value);
                    assertTrue(RaftIds.wireVersionOf(address).orElseThrow() >= 0);
                    return RaftIds.brokerOf(address);
                })
                .asText()
                .samples("1", "node1")
                .refuses("")
                .refuses(hex("c3"))
                .run();
    }
}
