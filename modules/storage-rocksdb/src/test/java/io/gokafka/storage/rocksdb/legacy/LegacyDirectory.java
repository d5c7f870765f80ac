package io.gokafka.storage.rocksdb.legacy;

import io.gokafka.api.LogId;
import io.gokafka.api.config.Settings;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.LogBounds;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.LogSegment;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.SalvageListener;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.api.storage.Storage;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.api.storage.TermStart;
import io.gokafka.api.storage.Vote;
import io.gokafka.storage.rocksdb.RocksStorageProvider;
import io.gokafka.storage.rocksdb.common.NativeLibrary;
import io.gokafka.tck.storage.Batches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.DBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** A storage directory for tests, which starts as the one that {@link History} describes. */
record LegacyDirectory(Path path) {
    static final StorageProvider PROVIDER = new RocksStorageProvider();

    /** Everything that a conversion must preserve of a log. */
    record Content(
            LogBounds bounds,
            long previousTerm,
            List<TermStart> terms,
            List<Long> segmentStarts,
            List<ByteBuffer> entries,
            Vote vote,
            Optional<Snapshot> snapshot) {}

    /** A change to the database, whose column families are in the order of {@link LegacyDatabase.Family}. */
    interface Change {
        void apply(RocksDB rocks, List<ColumnFamilyHandle> families) throws RocksDBException;
    }

    static LegacyDirectory unpack(Path path) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(
                Objects.requireNonNull(LegacyDirectory.class.getResourceAsStream("/legacy-layout.zip")))) {
            Files.createDirectories(path.resolve("db"));
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (!entry.isDirectory()) {
                    Files.copy(zip, path.resolve(entry.getName()));
                }
            }
        }
        return new LegacyDirectory(path);
    }

    /** A shared log with the same history. */
    static LegacyDirectory expected(Path path) {
        LegacyDirectory directory = new LegacyDirectory(path);
        try (Storage storage = directory.open()) {
            History.first(storage);
            History.second(storage);
        }
        return directory;
    }

    StorageContext context() {
        return new StorageContext(path, Settings.defaults(), Clock.systemUTC());
    }

    Storage open() {
        return PROVIDER.open(context());
    }

    StorageInspection inspect() {
        return PROVIDER.inspect(context()).orElseThrow();
    }

    Map<LogId, String> convert() {
        return PROVIDER.convert(context(), _ -> {});
    }

    /** The logs that can be opened. */
    Map<LogId, Content> contents() {
        Map<LogId, Content> contents = new TreeMap<>();
        try (Storage storage = open()) {
            for (LogId id : storage.list()) {
                try (ReplicaStore store = storage.open(id, LogConfig.DEFAULT)) {
                    contents.put(id, content(store));
                } catch (CorruptLogException _) {
                    // left out
                }
            }
        }
        return contents;
    }

    private static Content content(ReplicaStore store) {
        PartitionLog log = store.log();
        LogBounds bounds = log.bounds();
        List<ByteBuffer> entries = new ArrayList<>();
        for (long index = bounds.firstIndex(); index <= bounds.lastIndex(); ) {
            for (RecordBatch batch : Batches.in(log.readEntries(index, Long.MAX_VALUE, 1 << 20))) {
                entries.add(batch.buffer());
                index += batch.entries();
            }
        }
        return new Content(
                bounds,
                log.termAt(bounds.firstIndex() - 1),
                log.terms(),
                // Unlike the legacy layout, a shared log starts a segment where it was truncated.
                log.segments().stream()
                        .map(LogSegment::firstIndex)
                        .filter(index -> index < 122)
                        .toList(),
                entries,
                store.votes().load(),
                store.snapshots().load());
    }

    /** The index and offsets of each remaining batch with records, and "gap" for each gap. */
    List<String> salvage(LogId id, boolean quarantined) {
        List<String> found = new ArrayList<>();
        SalvageListener listener = new SalvageListener() {
            @Override
            public boolean entry(OptionalLong index, RecordBatch batch) {
                if (batch.takesOffsets() && !batch.records().isEmpty()) {
                    found.add(index.orElseThrow() + ":" + batch.baseOffset() + "-" + batch.nextOffset());
                }
                return true;
            }

            @Override
            public void gap(String why) {
                found.add("gap");
            }
        };
        try (StorageInspection inspection = inspect()) {
            if (quarantined) {
                inspection.salvageAside(id, listener);
            } else {
                inspection.salvage(id, listener);
            }
        }
        return found;
    }

    List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(path)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> !name.equals("reserve"))
                    .sorted()
                    .toList();
        }
    }

    /** The database file with a suffix. */
    Path file(String suffix) throws IOException {
        try (Stream<Path> files = Files.list(path.resolve("db"))) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .sorted()
                    .findFirst()
                    .orElseThrow();
        }
    }

    void change(Change change) throws RocksDBException {
        NativeLibrary.load();
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        List<ColumnFamilyDescriptor> families = Stream.of("default", "positions", "entries", "snapshots")
                .map(name -> new ColumnFamilyDescriptor(name.getBytes(StandardCharsets.UTF_8)))
                .toList();
        try (DBOptions options = new DBOptions();
                RocksDB rocks = RocksDB.open(options, path.resolve("db").toString(), families, handles)) {
            change.apply(rocks, handles);
            rocks.syncWal();
            handles.forEach(ColumnFamilyHandle::close);
        }
    }

    static void flip(Path file, int position) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[position] ^= 1;
        Files.write(file, bytes);
    }
}
