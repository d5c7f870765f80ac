package io.gokafka.storage.file;

import static io.gokafka.fuzz.Bytes.hex;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.record.Compression;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.Vote;
import io.gokafka.fuzz.Bytes;
import io.gokafka.fuzz.Fuzz;
import io.gokafka.fuzz.SampleBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class JournalFuzzTest {
    private static final int LENGTH = 8;

    @Test
    void journalFrame() throws Exception {
        JournalFrame frame = new JournalFrame(ByteBuffer.allocate(JournalFrame.PAGE));
        frame.add(new LogId("orders-0"), new JournaledVote(1, new Vote(3, Optional.of(new BrokerId("a")))));
        byte[] batch = SampleBatches.produced(Compression.NONE).getFirst();
        frame.buffer()
                .putShort((short) 1)
                .put((byte) 'b')
                .putLong(1)
                .putLong(4096)
                .putInt(batch.length)
                .put(batch);
        int length = frame.buffer().position();
        Fuzz.of("journal-frame", JournalFuzzTest::pieces)
                .refusesWith(CorruptLogException.class)
                .samples(List.of(Bytes.of(frame.seal(1).limit(length))))
                .refuses(frame("00")) // cut off
                .refuses(frame("ffff" + "00".repeat(20))) // a name of -1 bytes
                .refuses(frame("0000" + "00".repeat(20))) // no name
                .refuses(frame("000161" + "00".repeat(16) + "00000361")) // more bytes than the frame has
                .refuses(frame("000161" + "00".repeat(8) + "ff".repeat(8) + "00000000")) // at position -1
                .repairsWith(JournalFuzzTest::repairFrame)
                .run();
    }

    private static Optional<List<LogId>> pieces(byte[] bytes) throws IOException {
        ByteBuffer frame = ByteBuffer.wrap(bytes);
        if (bytes.length < JournalFrame.HEADER
                || !JournalFrame.length(frame).equals(Optional.of(bytes.length))
                || !JournalFrame.isUndamaged(frame)) {
            return Optional.empty();
        }
        List<LogId> logs = new ArrayList<>();
        JournalFrame.read(frame, (log, _, position, piece) -> {
            assertTrue(position >= 0 && position + piece.remaining() >= 0, "a piece is outside of any file");
            logs.add(log);
        });
        return Optional.of(logs);
    }

    private static byte[] frame(String pieces) {
        return repairFrame(hex("676b6a31" + "00".repeat(16) + pieces));
    }

    private static byte[] repairFrame(byte[] bytes) {
        if (bytes.length >= JournalFrame.HEADER) {
            ByteBuffer frame = ByteBuffer.wrap(bytes).putInt(LENGTH, bytes.length);
            CRC32C crc = new CRC32C();
            crc.update(bytes, LENGTH, bytes.length - LENGTH);
            frame.putInt(Integer.BYTES, (int) crc.getValue());
        }
        return bytes;
    }
}
