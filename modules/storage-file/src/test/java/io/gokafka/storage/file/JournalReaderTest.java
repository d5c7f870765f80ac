package io.gokafka.storage.file;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.Vote;
import io.gokafka.tck.storage.Batches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads a corrupt journal whose file holds three one-page frames. */
class JournalReaderTest {
    private static final int BATCH = Batches.of(1, "0").remaining();
    private static final int SECTOR = 512;

    @TempDir
    Path root;

    private LogFiles files;
    private List<JournalReader.Damage> damage = List.of();

    @BeforeEach
    void prepare() throws IOException {
        files = new LogFiles(Files.createDirectory(root.resolve("data")));
    }

    /** Syncs batches, each in a frame of its own, and leaves the files as a crash would. */
    private void write(int batches) throws IOException {
        Settings settings = new Settings(Map.of(FileSettings.JOURNAL.name(), "24KiB"));
        StorageContext context = new StorageContext(files.root(), settings, files.clock());
        try (Storage storage = new FileStorageProvider(JournalUse.ALWAYS).open(context)) {
            ReplicaStore store = storage.open(LogFiles.LOG, LogFiles.ONE_SEGMENT);
            for (int i = 0; i < batches; i++) {
                LogFiles.fill(store, 1, 1);
                store.log().sync();
            }
            files = files.copyTo(root.resolve("crashed"));
        }
    }

    private void flipBit(int frame, int at) throws IOException {
        LogFiles.flipBit(JournalFiles.paths(files.root()).getFirst(), frame * JournalFrame.PAGE + at);
    }

    /** The batches that are read. */
    private List<Long> read() throws IOException {
        List<Long> batches = new ArrayList<>();
        damage = new JournalReader().read(files.root(), (_, _, position, _) -> batches.add(position / BATCH));
        return batches;
    }

    @Test
    void whatComesBehindADamagedFrameIsRead() throws IOException {
        write(3);
        assertEquals(List.of(0L, 1L, 2L), read());
        flipBit(1, 50);
        assertEquals(List.of(0L, 2L), read());
        flipBit(0, 50);
        assertEquals(List.of(2L), read());
        flipBit(0, 0); // not even a header is left
        assertEquals(List.of(2L), read());
    }

    @Test
    void nothingOfAnEarlierPassIsReadBehindATornEnd() throws IOException {
        write(5);
        assertEquals(List.of(3L, 4L), read());
        flipBit(1, 50);
        assertEquals(List.of(3L), read());
        assertEquals(List.of(), damage);
        flipBit(0, 50);
        assertEquals(List.of(), read());
        assertEquals(List.of(), damage);
    }

    @Test
    void everyFlippedBitInTheHeaderOfAFrameBeforeTheLastIsFound() throws IOException {
        write(3);
        Path file = JournalFiles.paths(files.root()).getFirst();
        byte[] whole = Files.readAllBytes(file);
        for (int frame = 0; frame < 2; frame++) {
            int start = frame * JournalFrame.PAGE;
            for (int bit = 0; bit < JournalFrame.HEADER * Byte.SIZE; bit++) {
                byte[] flipped = whole.clone();
                flipped[start + bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
                Files.write(file, flipped);
                assertEquals(List.of(1L - frame, 2L), read(), "bit " + bit);
                assertEquals(List.of(new JournalReader.Damage(file, start)), damage, "bit " + bit);
            }
        }
    }

    @Test
    void aGapThatIsLongerThanAnyFrameIsFound() throws IOException {
        write(2);
        Path file = JournalFiles.paths(files.root()).getFirst();
        byte[] whole = Files.readAllBytes(file);
        byte[] withGap = new byte[3 * JournalFrame.LARGEST];
        System.arraycopy(whole, 0, withGap, 0, JournalFrame.PAGE);
        System.arraycopy(whole, JournalFrame.PAGE, withGap, 2 * JournalFrame.LARGEST, JournalFrame.PAGE);
        Files.write(file, withGap);
        assertEquals(List.of(0L, 1L), read());
        assertEquals(List.of(new JournalReader.Damage(file, JournalFrame.PAGE)), damage);
    }

    /** A crash may write the later pages of a new pass's first frame, and not the first page. */
    @Test
    void aFileNamesItsNewPassBeforeFramesOfTheOldOneAreWrittenOver() throws IOException {
        write(3);
        Path path = JournalFiles.paths(files.root()).getFirst();
        long pass = JournalFrame.pass(ByteBuffer.wrap(Files.readAllBytes(path)));
        JournalFile file = new JournalFile(files.root(), path, Files.size(path));
        file.begin(pass + 1);
        file.close();
        flipBit(1, 50);
        assertEquals(List.of(), read());
        assertEquals(List.of(), damage);
    }

    /** A disk writes a sector whole or not at all, but it may write any sectors of a page. */
    @Test
    void aTornBeginningOfANewPassIsNoDamage() throws IOException {
        Path path = JournalFiles.paths(files.root()).getFirst();
        JournalFile file = new JournalFile(files.root(), path, 3 * JournalFrame.PAGE);
        file.begin(1);
        for (int i = 0; i < 3; i++) {
            JournalFrame frame = new JournalFrame(ByteBuffer.allocate(JournalFrame.PAGE));
            while (frame.buffer().position() < 2 * SECTOR) {
                var _ = frame.add(LogFiles.LOG, new JournaledVote(1, new Vote(7, Optional.empty())));
            }
            file.write(frame, Map.of());
        }
        byte[] before = Files.readAllBytes(path);
        file.begin(2);
        file.close();
        byte[] torn = Files.readAllBytes(path);
        System.arraycopy(before, 0, torn, 0, SECTOR);
        Files.write(path, torn);
        assertEquals(List.of(), read(), "the frames have only votes");
        assertEquals(List.of(), damage);
    }
}
