package io.gokafka.storage.rocksdb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.StorageException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Set;
import java.util.zip.CRC32C;

/**
 * Keeps RocksDB from a record at which its opening would never end. The manifest and the write-ahead log are blocks of records, each with a
 * checksum, a length and a type. A flipped bit or a torn write can give a record a type of recycled files, which we never write. RocksDB
 * 11.8.1 then reads that record again and again, before it looks at the checksum ({@code ReadPhysicalRecord} in {@code db/log_reader.cc}).
 *
 * <p>For a database that is not open.
 */
final class RecordTypes {
    // As in RocksDB's db/log_format.h and util/crc32c.h.
    private static final int BLOCK = 32_768;
    private static final int LENGTH_AT = 4;
    private static final int TYPE_AT = 6;
    private static final int HEADER = 7;
    private static final byte FULL = 1;
    private static final Set<Integer> RECYCLED = Set.of(5, 6, 7, 8, 11, 131);
    private static final int CHECKSUM_MASK = 0xa282ead8;

    private interface Finding {
        void at(Path file, long position) throws IOException;
    }

    private RecordTypes() {}

    /**
     * Before an opening for reading; changes nothing.
     *
     * @throws StorageException when a file cannot be read; a {@link CorruptLogException} when it has such a record
     */
    static void check(Path directory) {
        look(directory, RecordTypes::refuse);
    }

    /**
     * Before a start. Such a record of the write-ahead log gets an ordinary type, so that its checksum decides: the log may be torn there,
     * which is no damage.
     *
     * @throws StorageException when that fails; a {@link CorruptLogException} when the manifest has such a record
     */
    static void mend(Path directory) {
        look(directory, RecordTypes::makeOrdinary);
    }

    private static void look(Path directory, Finding inWal) {
        if (!Files.isRegularFile(directory.resolve("CURRENT"))) {
            return; // RocksDB says what that means
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            String manifest =
                    Files.readString(directory.resolve("CURRENT"), ISO_8859_1).strip();
            for (Path file : files) {
                String name = file.getFileName().toString();
                if (name.equals(manifest)) {
                    walk(file, RecordTypes::refuse);
                } else if (name.matches("[0-9]+\\.log")) {
                    walk(file, inWal);
                }
            }
        } catch (IOException e) {
            throw Faults.ofReading("cannot read the database in " + directory, e);
        } catch (DirectoryIteratorException e) {
            throw Faults.ofReading("cannot list the database in " + directory, Objects.requireNonNull(e.getCause()));
        }
    }

    /** Meets the records that RocksDB meets: those of each block, up to the first that is not whole. */
    private static void walk(Path file, Finding finding) throws IOException {
        byte[] bytes = new byte[BLOCK];
        try (InputStream in = Files.newInputStream(file)) {
            int size = BLOCK;
            for (long start = 0; size == BLOCK; start += BLOCK) {
                size = in.readNBytes(bytes, 0, BLOCK);
                ByteBuffer block = ByteBuffer.wrap(bytes, 0, size).order(ByteOrder.LITTLE_ENDIAN);
                for (int at = 0; at + HEADER <= size; at = next(block, at)) {
                    if (RECYCLED.contains(Byte.toUnsignedInt(block.get(at + TYPE_AT)))) {
                        finding.at(file, start + at);
                        block.put(at + TYPE_AT, FULL);
                    }
                }
            }
        }
    }

    /** Where the record after this one begins; the end of the block when this one is not whole. */
    private static int next(ByteBuffer block, int at) {
        int end = at + HEADER + Short.toUnsignedInt(block.getShort(at + LENGTH_AT));
        if (end > block.limit()) {
            return BLOCK;
        }
        CRC32C checksum = new CRC32C();
        checksum.update(block.slice(at + TYPE_AT, end - at - TYPE_AT));
        return Integer.rotateRight((int) checksum.getValue(), 15) + CHECKSUM_MASK == block.getInt(at) ? end : BLOCK;
    }

    private static void refuse(Path file, long position) {
        throw new CorruptLogException(
                "the record at byte " + position + " of " + file + " has a type that is never written");
    }

    private static void makeOrdinary(Path file, long position) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.wrap(new byte[] {FULL}), position + TYPE_AT);
        }
    }
}
