package io.gokafka.storage.rocksdb.legacy;

import io.gokafka.api.LogId;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.StorageException;
import io.gokafka.common.file.FileDescriptors;
import io.gokafka.storage.rocksdb.common.Cursor;
import io.gokafka.storage.rocksdb.common.Faults;
import io.gokafka.storage.rocksdb.common.NativeCalls;
import io.gokafka.storage.rocksdb.common.NativeLibrary;
import io.gokafka.storage.rocksdb.common.RocksSettings;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WALRecoveryMode;

/** A legacy database, opened read-only. Its write-ahead log is replayed into memory. Not thread-safe. */
final class LegacyDatabase implements AutoCloseable {
    private static final int FORMAT = 2;
    private static final byte[] FORMAT_KEY = {'F'};
    private static final byte NAME = 'L';

    /** The column families. On disk, their names are lowercase. */
    enum Family {
        DEFAULT,
        POSITIONS,
        ENTRIES,
        SNAPSHOTS;

        /** In the order in which they are opened. */
        static final List<Family> ALL = List.of(values());
    }

    private final DBOptions options;
    private final ColumnFamilyOptions familyOptions = new ColumnFamilyOptions();
    private final List<ColumnFamilyHandle> handles = new ArrayList<>();
    private final Map<LogId, Integer> numbers = new TreeMap<>();
    private @Nullable RocksDB rocks;

    private LegacyDatabase(RocksSettings settings) {
        // Detects a missing or truncated write-ahead log file. The Java API has no setter for this option.
        Properties verifyWals = new Properties();
        verifyWals.setProperty("track_and_verify_wals_in_manifest", "true");
        options = DBOptions.getDBOptionsFromProps(verifyWals)
                // Stops at a torn write. RocksDB cannot tell that from corruption, so checkSynced does.
                .setWalRecoveryMode(WALRecoveryMode.PointInTimeRecovery)
                .setMaxOpenFiles(FileDescriptors.forStorage(settings.maxOpenFiles()));
    }

    /**
     * Opens the database in a storage directory, without changing anything.
     *
     * @throws CorruptLogException if corruption could affect any of the logs
     */
    static LegacyDatabase open(Path directory, RocksSettings settings) {
        Path db = directory.resolve(LayoutFiles.DATABASE);
        boolean skipsSequences = OpeningCheck.beforeReading(db);
        NativeLibrary.load();
        LegacyDatabase database = new LegacyDatabase(settings);
        try {
            return NativeCalls.callApart(
                    () -> database.load(db, directory.resolve(LayoutFiles.SYNCED), skipsSequences));
        } catch (RocksDBException e) {
            database.close();
            throw Faults.ofOpening("cannot read the database in " + db, e);
        } catch (RuntimeException e) {
            database.close();
            throw e;
        }
    }

    private LegacyDatabase load(Path db, Path synced, boolean skipsSequences) throws RocksDBException {
        List<ColumnFamilyDescriptor> families = Family.ALL.stream()
                .map(family -> family.name().toLowerCase(Locale.ROOT).getBytes(StandardCharsets.UTF_8))
                .map(name -> new ColumnFamilyDescriptor(name, familyOptions))
                .toList();
        rocks = RocksDB.openReadOnly(options, db.toString(), families, handles);
        OpeningCheck.checkFiles(db, rocks.getLiveFiles(false).files, skipsSequences);
        OpeningCheck.checkSynced(synced, sequence());
        byte[] format = get(Family.DEFAULT, FORMAT_KEY);
        if (format != null && ByteBuffer.wrap(format).getInt() != FORMAT) {
            throw new StorageException("the database in " + db + " uses format "
                    + ByteBuffer.wrap(format).getInt() + ", but this version of the plugin reads format " + FORMAT);
        }
        forEach(
                new byte[] {NAME},
                (name, number) -> numbers.put(
                        new LogId(StandardCharsets.UTF_8.decode(name).toString()), number.getInt()));
        return this;
    }

    /** The stored names of all logs, including the {@linkplain KeptLogs quarantined} ones, in order. */
    Set<LogId> names() {
        return numbers.keySet();
    }

    /** Loads a log's metadata. Throws {@link CorruptLogException} if it is corrupt. */
    LegacyLog log(LogId name) {
        Integer number = numbers.get(name);
        if (number == null) {
            throw new StorageException("log " + name + " does not exist");
        }
        return new LegacyLog(this, name, number);
    }

    /** The sequence number of the last write, which identifies the database's contents. */
    long sequence() {
        return rocks().getLatestSequenceNumber();
    }

    byte @Nullable [] get(Family family, byte[] key) {
        try {
            return rocks().get(handle(family), key);
        } catch (RocksDBException e) {
            throw Faults.of("cannot read the database", e);
        }
    }

    /** Visits the keys of the default family that start with a prefix, passing the rest of each key and its value. */
    void forEach(byte[] prefix, BiConsumer<ByteBuffer, ByteBuffer> visitor) {
        try (Cursor cursor = cursor(Family.DEFAULT)) {
            for (cursor.seek(prefix); cursor.isThere() && startsWith(cursor.key(), prefix); cursor.next()) {
                visitor.accept(ByteBuffer.wrap(cursor.key()).position(prefix.length), ByteBuffer.wrap(cursor.value()));
            }
        }
    }

    /** The value of the last key at or before {@code key}, if it starts with the prefix. */
    Optional<ByteBuffer> floor(Family family, byte[] key, byte[] prefix) {
        try (Cursor cursor = cursor(family)) {
            cursor.seekBack(key);
            return cursor.isThere() && startsWith(cursor.key(), prefix)
                    ? Optional.of(ByteBuffer.wrap(cursor.value()))
                    : Optional.empty();
        }
    }

    private static boolean startsWith(byte[] key, byte[] prefix) {
        return key.length >= prefix.length && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
    }

    private Cursor cursor(Family family) {
        return new Cursor(rocks().newIterator(handle(family)), () -> {});
    }

    /** Reads all tables. Throws {@link CorruptLogException} if a checksum does not match. */
    void verifyTables() {
        try {
            rocks().verifyChecksum();
        } catch (RocksDBException e) {
            throw Faults.of("a database table is damaged", e);
        }
    }

    private ColumnFamilyHandle handle(Family family) {
        return handles.get(Family.ALL.indexOf(family));
    }

    private RocksDB rocks() {
        if (rocks == null) {
            throw new StorageException("the database is closed");
        }
        return rocks;
    }

    @Override
    public void close() {
        handles.forEach(ColumnFamilyHandle::close);
        if (rocks != null) {
            rocks.close();
            rocks = null;
        }
        familyOptions.close();
        options.close();
    }
}
