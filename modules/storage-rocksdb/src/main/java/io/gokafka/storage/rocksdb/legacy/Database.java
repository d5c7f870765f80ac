package io.gokafka.storage.rocksdb.legacy;

import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.support.PortableFiles;
import io.gokafka.storage.rocksdb.common.Cursor;
import io.gokafka.storage.rocksdb.common.Faults;
import io.gokafka.storage.rocksdb.common.Leases;
import io.gokafka.storage.rocksdb.common.NativeLibrary;
import io.gokafka.storage.rocksdb.common.RocksSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * An open RocksDB database. Every use takes a lease, so {@link #close} waits for calls in progress and later calls throw.
 *
 * <p>Thread-safe.
 */
final class Database implements AutoCloseable {
    private final Path directory;
    private final NativeOptions options;
    private final RocksDB rocks;
    private final Map<Family, ColumnFamilyHandle> handles = new EnumMap<>(Family.class);
    private final Leases leases = new Leases();
    private final ReadMemory readMemory = new ReadMemory();
    private final AtomicLong drops = new AtomicLong();
    private final WriteOptions unsynced = new WriteOptions();
    private final ReadOptions lookUp = new ReadOptions();
    /** Bypasses the block cache, because sequential scans would only evict useful blocks. */
    private final ReadOptions walk = new ReadOptions().setFillCache(false);

    private Database(Path directory, NativeOptions options, RocksDB rocks, List<ColumnFamilyHandle> handles) {
        this.directory = directory;
        this.options = options;
        this.rocks = rocks;
        for (Family family : Family.values()) {
            this.handles.put(family, handles.get(this.handles.size()));
        }
    }

    /**
     * Opens or creates a database, and makes its recovered contents durable.
     *
     * @throws StorageException on failure; a {@link CorruptLogException} for corruption
     */
    static Database open(Path directory, RocksSettings settings) {
        OpeningCheck.beforeStart(directory);
        NativeLibrary.load();
        NativeOptions options = new NativeOptions(settings);
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        Database database;
        try {
            createDirectory(directory);
            database = new Database(
                    directory,
                    options,
                    RocksDB.open(options.database(), directory.toString(), options.families(), handles),
                    handles);
        } catch (RocksDBException e) {
            options.close();
            throw Faults.ofOpening("cannot open the database in " + directory, e);
        } catch (IOException e) {
            options.close();
            throw new StorageException("cannot open the database in " + directory, e);
        }
        try {
            LiveFiles.check(database.rocks, directory, () -> {});
            database.makeDurable(directory);
        } catch (StorageException e) {
            database.close();
            throw e;
        }
        return database;
    }

    /**
     * Opens a database read-only. The write-ahead log is replayed into memory, so this needs as much memory as that log is long.
     *
     * @throws StorageException if the database is missing, unreadable or corrupt
     */
    static Database openToRead(Path directory, RocksSettings settings) {
        OpeningCheck.beforeReading(directory);
        NativeLibrary.load();
        NativeOptions options = new NativeOptions(settings);
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        Database database;
        try {
            RocksDB rocks = RocksDB.openReadOnly(options.database(), directory.toString(), options.families(), handles);
            database = new Database(directory, options, rocks, handles);
        } catch (RocksDBException e) {
            options.close();
            throw Faults.ofOpening("cannot read the database in " + directory, e);
        }
        try {
            LiveFiles.checkOfReader(database.rocks, directory);
        } catch (StorageException e) {
            database.close();
            throw e;
        }
        return database;
    }

    /**
     * Reads all tables and compares their checksums.
     *
     * @throws StorageException when that fails; damage is a {@link CorruptLogException}
     */
    void verifyTables() {
        leases.acquire();
        try {
            rocks.verifyChecksum();
        } catch (RocksDBException e) {
            throw Faults.of("a database table is damaged", e);
        } finally {
            leases.release();
        }
    }

    /** Creates the directory with owner-only permissions, if the file system supports them. */
    private static void createDirectory(Path directory) throws IOException {
        Files.createDirectories(directory);
        if (Files.getFileStore(directory).supportsFileAttributeView("posix")) {
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        }
    }

    /**
     * RocksDB should already have flushed what it replayed. This flushes anything left, because after a failed fsync the write-ahead log
     * may contain bytes that are readable but never reached the disk.
     */
    private void makeDurable(Path directory) {
        try (FlushOptions flush = new FlushOptions().setWaitForFlush(true)) {
            for (ColumnFamilyHandle handle : handles.values()) {
                if (rocks.getLongProperty(handle, "rocksdb.num-entries-active-mem-table") > 0) {
                    rocks.flush(flush, handle);
                }
            }
            PortableFiles.syncDirectory(directory);
            PortableFiles.syncDirectory(directory.toAbsolutePath().resolve(".."));
        } catch (RocksDBException e) {
            throw Faults.of("cannot fsync the database in " + directory, e);
        } catch (IOException e) {
            throw new StorageException("cannot fsync the database in " + directory, e);
        }
    }

    /** The value of a key; null when there is none. */
    byte @Nullable [] get(Family family, byte[] key) {
        leases.acquire();
        try {
            return rocks.get(handle(family), lookUp, key);
        } catch (RocksDBException e) {
            throw Faults.of("cannot read the database", e);
        } finally {
            leases.release();
        }
    }

    /** Returns an unpositioned cursor, which the caller must close. */
    Cursor cursor(Family family) {
        leases.acquire();
        try {
            ReadOptions how = family == Family.ENTRIES ? walk : lookUp;
            return new Cursor(rocks.newIterator(handle(family), how), leases::release);
        } catch (RuntimeException | Error e) {
            leases.release();
            throw e;
        }
    }

    /** The write path of this database. */
    Wal wal() {
        return new Wal() {
            @Override
            public void write(WriteBatch batch) throws RocksDBException {
                rocks.write(unsynced, batch);
            }

            @Override
            public void sync() throws RocksDBException {
                rocks.syncWal();
            }
        };
    }

    /** The sequence number of the last readable write. */
    long sequence() {
        leases.acquire();
        try {
            return rocks.getLatestSequenceNumber();
        } finally {
            leases.release();
        }
    }

    /** Signals to the {@link Reclaimer} that entries are being deleted. */
    void dropped() {
        drops.incrementAndGet();
    }

    /** How often {@link #dropped} was called. */
    long drops() {
        return drops.get();
    }

    /** Creates a merger, which must be closed before this database. */
    Merger merger() {
        return new Merger(rocks, this);
    }

    /** A numeric RocksDB property, summed over all column families. */
    long property(String name) {
        leases.acquire();
        try {
            return rocks.getAggregatedLongProperty(name);
        } catch (RocksDBException e) {
            throw Faults.of("cannot read property " + name, e);
        } finally {
            leases.release();
        }
    }

    /** A numeric RocksDB property of one column family. */
    long property(Family family, String name) {
        leases.acquire();
        try {
            return rocks.getLongProperty(handle(family), name);
        } catch (RocksDBException e) {
            throw Faults.of("cannot read property " + name, e);
        } finally {
            leases.release();
        }
    }

    /** How many bytes of the disk are free. */
    long freeBytes() {
        try {
            return PortableFiles.usableSpace(directory);
        } catch (IOException e) {
            throw new StorageException("cannot determine the free disk space for " + directory, e);
        }
    }

    /** For callers that use native handles directly. */
    Leases leases() {
        return leases;
    }

    ColumnFamilyHandle handle(Family family) {
        return Objects.requireNonNull(handles.get(family));
    }

    @Override
    public void close() {
        closeAfter(null);
    }

    /**
     * Closes the database, and reports the failure to any later caller.
     *
     * @param failure null for a clean shutdown
     */
    void closeAfter(@Nullable Throwable failure) {
        if (leases.close(failure)) {
            handles.values().forEach(ColumnFamilyHandle::close);
            rocks.close();
            unsynced.close();
            lookUp.close();
            walk.close();
            options.close();
        }
    }

    /** The heap budget shared by client reads of all logs. */
    ReadMemory readMemory() {
        return readMemory;
    }
}
