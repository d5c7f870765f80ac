package io.gokafka.api.storage.support;

import static io.gokafka.fuzz.Bytes.hex;

import io.gokafka.api.BrokerId;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.api.storage.Vote;
import io.gokafka.common.storage.SnapshotCodec;
import io.gokafka.common.storage.VoteCodec;
import io.gokafka.fuzz.Fuzz;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class StoredValuesFuzzTest {
    private static final BrokerId A = new BrokerId("node1");

    @Test
    void vote() throws Exception {
        Fuzz.of("vote", bytes -> VoteCodec.decode(ByteBuffer.wrap(bytes), "a vote"))
                .refusesWith(CorruptLogException.class)
                .writesWith(VoteCodec::encode)
                .values(List.of(Vote.NONE, new Vote(7, Optional.of(A))))
                .run();
    }

    @Test
    void snapshot() throws Exception {
        Fuzz.of("snapshot", bytes -> SnapshotCodec.decode(ByteBuffer.wrap(bytes), "a snapshot"))
                .refusesWith(CorruptLogException.class)
                .writesWith(SnapshotCodec::encode)
                .values(List.of(new Snapshot(9, 2, 40, List.of(A, new BrokerId("b")), hex("010203"))))
                .refuses(hex("00".repeat(24) + "ffffffff")) // -1 voters
                .refuses(hex("00".repeat(24) + "00000001" + "ff"))
                .run();
    }
}
