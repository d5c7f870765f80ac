package io.gokafka.storage.rocksdb.legacy;

import io.gokafka.api.storage.StorageException;
import io.gokafka.storage.rocksdb.common.Faults;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.FlushOptions;
import org.rocksdb.LevelMetaData;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileMetaData;

/**
 * Has RocksDB merge tables that it would leave alone, and waits for it. What is deleted is then gone from the disk, or known to be garbage.
 *
 * <p>For one thread; {@link #stop} for any.
 */
final class Merger implements AutoCloseable {
    private final RocksDB rocks;
    private final Database database;
    private final CompactRangeOptions where = options();
    private final CompactRangeOptions all =
            options().setBottommostLevelCompaction(BottommostLevelCompaction.kForceOptimized);

    Merger(RocksDB rocks, Database database) {
        this.rocks = rocks;
        this.database = database;
    }

    /** Merges that RocksDB finds necessary by itself go on beside these. */
    private static CompactRangeOptions options() {
        return new CompactRangeOptions().setExclusiveManualCompaction(false).setAllowWriteStall(false);
    }

    private interface Work {
        void run() throws RocksDBException;
    }

    private void run(String what, Work work) {
        database.leases().acquire();
        try {
            work.run();
        } catch (RocksDBException e) {
            throw Faults.ofChange(what, e);
        } finally {
            database.leases().release();
        }
    }

    /** Writes to tables what is in memory, of all families, so that the write-ahead log has nothing that is needed. */
    void flush() {
        run("cannot write tables", () -> {
            try (FlushOptions flush = new FlushOptions().setWaitForFlush(true).setAllowWriteStall(false)) {
                List<ColumnFamilyHandle> handles =
                        Arrays.stream(Family.values()).map(database::handle).toList();
                rocks.flush(flush, handles);
            }
        });
    }

    /** Merges deletions in a range of keys with what they delete. Tables without either stay as they are. */
    void applyDeletions(Family family, byte[] from, byte[] to) {
        run("cannot merge tables", () -> rocks.compactRange(database.handle(family), from, to, where));
    }

    /**
     * Writes again all tables with keys of a range, and moves blobs as {@link #moveBlobs} says.
     *
     * @param from null for the first key
     * @param to null for the last
     */
    void writeAgain(Family family, byte @Nullable [] from, byte @Nullable [] to) {
        run("cannot write tables again", () -> rocks.compactRange(database.handle(family), from, to, all));
    }

    /**
     * Sets which blobs are moved to new files whenever their keys are merged.
     *
     * @param part of all files, those of the oldest; 0 for none
     */
    void moveBlobs(Family family, double part) {
        run(
                "cannot change an option of the database",
                () -> rocks.setOptions(
                        database.handle(family),
                        MutableColumnFamilyOptions.builder()
                                .setEnableBlobGarbageCollection(part > 0)
                                .setBlobGarbageCollectionAgeCutoff(part)
                                .build()));
    }

    /** The last keys of the tables that have most of a family: what lies between two of them is in one table, and newer ones. */
    List<byte[]> tableEnds(Family family) {
        List<byte[]> ends = new ArrayList<>();
        run("cannot list tables", () -> {
            List<LevelMetaData> levels =
                    rocks.getColumnFamilyMetaData(database.handle(family)).levels();
            levels.stream()
                    .filter(level -> level.level() > 0)
                    .max(Comparator.comparingLong(LevelMetaData::size))
                    .ifPresent(level -> level.files().stream()
                            .map(SstFileMetaData::largestKey)
                            .sorted(Arrays::compareUnsigned)
                            .forEach(ends::add));
        });
        return ends;
    }

    /** Has what is running end soon, with a {@link StorageException}, and whatever is asked for later. */
    void stop() {
        where.setCanceled(true);
        all.setCanceled(true);
    }

    /** When nothing runs any more. */
    @Override
    public void close() {
        where.close();
        all.close();
    }
}
