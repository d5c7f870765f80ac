package io.gokafka.storage.rocksdb.legacy;

import static io.gokafka.fuzz.Bytes.hex;

import io.gokafka.fuzz.Bytes;
import io.gokafka.fuzz.Fuzz;
import io.gokafka.storage.rocksdb.common.RecordFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the plugin reads of RocksDB's files itself. */
@Tag("long")
class RocksFormatsFuzzTest {
    private static final int HEADER = 7;

    @TempDir
    Path folder;

    @Test
    void manifest() throws Exception {
        // A whole record: comparator, log number, next file number, last sequence, column family.
        byte[] record = repairRecord(hex("00000000" + "0000" + "01" + "0102616202070381010420c80102"));
        Fuzz.of("rocksdb-manifest", bytes -> {
                    ManifestEnd end = new ManifestEnd();
                    RecordFile.read(Files.write(folder.resolve("MANIFEST"), bytes), (_, _) -> {}, end);
                    return Optional.of(end.nextFileNumber()).filter(number -> number > 0);
                })
                .samples(List.of(record, Bytes.join(record, record)))
                .repairsWith(RocksFormatsFuzzTest::repairRecord)
                .inputs(1000)
                .run();
    }

    private static byte[] repairRecord(byte[] bytes) {
        if (bytes.length >= HEADER) {
            int length = Math.min(bytes.length, 32_768) - HEADER;
            CRC32C crc = new CRC32C();
            crc.update(bytes, HEADER - 1, 1 + length);
            ByteBuffer.wrap(bytes)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .putInt(Integer.rotateRight((int) crc.getValue(), 15) + 0xa282ead8)
                    .putShort((short) length);
        }
        return bytes;
    }
}
