package io.gokafka.storage.rocksdb.common;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import java.time.Duration;
import java.util.List;

/**
 * The settings of this storage engine.
 *
 * @param memory bytes of native memory for the block cache and the memtables
 * @param writeBuffers the part of that memory available to memtables
 * @param maxOpenFiles the maximum number of files kept open
 * @param maxWal RocksDB is flushed after this many bytes of the shared log
 * @param fileSize the size in bytes at which the shared log rolls to a new file
 * @param rewriteRate the limit, in bytes per second, on copying live data out of partly dead files
 * @param eraseWithin how long deleted entries may stay in the files of the shared log
 */
public record RocksSettings(
        long memory,
        long writeBuffers,
        int maxOpenFiles,
        long maxWal,

        long fileSize,
        long rewriteRate,
        Duration eraseWithin) {
    public static final ConfigKey<Long> MEMORY = ConfigKey.bytes(
            "storage.rocksdb.memory",
            "128MiB",
            16L << 20,
            1L << 40,
            "Off-heap memory for the block cache and write buffers, shared by all partitions.");

    public static final ConfigKey<Long> WRITE_BUFFERS = ConfigKey.bytes(
            "storage.rocksdb.write-buffers",
            "64MiB",
            4L << 20,
            64L << 30,
            "Portion of storage.rocksdb.memory used for write buffers (memtables), which are flushed when it fills up. Must be less than storage.rocksdb.memory.");

    public static final ConfigKey<Integer> MAX_OPEN_FILES = ConfigKey.integer(
            "storage.rocksdb.max-open-files",
            1024,
            32,
            1_000_000,
            "Maximum number of open files across all partitions, capped at a quarter of ulimit -n.");

    public static final ConfigKey<Long> MAX_WAL = ConfigKey.bytes(
            "storage.rocksdb.max-wal",
            "256MiB",
            4L << 20,
            64L << 30,
            "Number of bytes written to the shared log between index flushes. Crash recovery rereads these bytes.");

    public static final ConfigKey<Long> FILE_SIZE = ConfigKey.bytes(
            "storage.rocksdb.file-size",
            "128MiB",
            1L << 10,
            1L << 30,
            "Size of each shared log file, capped at 1/128 of the disk. Space is reclaimed one file at a time, and crash recovery replays the last file.");
    public static final ConfigKey<Long> REWRITE_RATE = ConfigKey.bytes(
            "storage.rocksdb.rewrite-rate",
            "64MiB",
            64L << 10,
            1L << 40,
            "Maximum rate, in bytes per second, at which live data is copied out of partly dead files so that they can be deleted.");

    public static final ConfigKey<Duration> ERASE_WITHIN = ConfigKey.duration(
            "storage.rocksdb.erase-within",
            "14d",
            Duration.ofSeconds(10),
            Duration.ofDays(3650),
            "Maximum time that deleted, expired and compacted records remain in the shared log's files. Lower values make the broker rewrite the remaining records in those files more often.");

    public static List<ConfigKey<?>> keys() {
        return List.of(MEMORY, WRITE_BUFFERS, MAX_OPEN_FILES, MAX_WAL, FILE_SIZE, REWRITE_RATE, ERASE_WITHIN);
    }

    /**
     * Reads the settings.
     *
     * @throws ConfigException if they are inconsistent
     */
    public static RocksSettings of(Settings settings) {
        RocksSettings all = new RocksSettings(
                settings.get(MEMORY),
                settings.get(WRITE_BUFFERS),
                settings.get(MAX_OPEN_FILES),
                settings.get(MAX_WAL),
                settings.get(FILE_SIZE),
                settings.get(REWRITE_RATE),
                settings.get(ERASE_WITHIN));
        if (all.writeBuffers >= all.memory) {
            throw new ConfigException(WRITE_BUFFERS.name() + " (" + all.writeBuffers + " bytes) must be less than "
                    + MEMORY.name() + " (" + all.memory + " bytes)");
        }
        return all;
    }
}
