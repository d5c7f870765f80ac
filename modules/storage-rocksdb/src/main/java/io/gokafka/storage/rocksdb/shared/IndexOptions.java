package io.gokafka.storage.rocksdb.shared;

import io.gokafka.common.file.FileDescriptors;
import io.gokafka.storage.rocksdb.common.RocksSettings;
import java.util.ArrayDeque;
import java.util.Deque;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.FlushOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksObject;
import org.rocksdb.WriteBufferManager;
import org.rocksdb.WriteOptions;

/** The RocksDB options for the index, and the native objects behind them. Must outlive the database. */
final class IndexOptions implements AutoCloseable {
    private static final long MIB = 1L << 20;
    private static final int TABLE_BLOCK = 8 << 10;

    /** The maximum that a RocksDB compaction writes before it deletes its inputs: the flushed tables plus the entire first level. */
    static final long MAX_MERGE_BYTES = 128 * MIB;

    private final Deque<RocksObject> objects = new ArrayDeque<>();
    private final Options database = own(new Options());

    /** The index needs no write-ahead log, because files that it loses in a crash are indexed again. */
    private final WriteOptions write = own(new WriteOptions().setDisableWAL(true));

    private final ReadOptions uncached = own(new ReadOptions().setFillCache(false));
    private final FlushOptions flush = own(new FlushOptions().setWaitForFlush(true));

    /** Deleted keys free no space until the bottommost level is compacted. */
    private final CompactRangeOptions purge = own(new CompactRangeOptions()
            .setExclusiveManualCompaction(false)
            .setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForceOptimized));

    IndexOptions(RocksSettings settings) {
        purge.setCanceled(false); // a running purge sees only a flag that was set before its start

        LRUCache cache = own(new LRUCache(settings.memory()));
        database.setCreateIfMissing(true).setParanoidChecks(true).setMaxBgErrorResumeCount(0);
        // Keep index blocks in the cache, or their memory would grow with the data.
        database.setTableFormatConfig(new BlockBasedTableConfig()
                .setBlockCache(cache)
                .setBlockSize(TABLE_BLOCK)
                .setCacheIndexAndFilterBlocks(true));
        database.setCompressionType(CompressionType.LZ4_COMPRESSION);
        database.setWriteBufferManager(own(new WriteBufferManager(settings.writeBuffers(), cache)));
        database.setWriteBufferSize(Math.max(MIB, settings.writeBuffers() / 4)).setTargetFileSizeBase(16 * MIB);
        database.setMaxBytesForLevelBase(MAX_MERGE_BYTES / 2).setMaxCompactionBytes(MAX_MERGE_BYTES / 2);
        database.setMaxOpenFiles(FileDescriptors.forStorage(settings.maxOpenFiles()) / 2);
        database.setMaxBackgroundJobs(2)
                .setBytesPerSync(MIB)
                .setAllowFAllocate(false)
                .setMaxFileOpeningThreads(1);
        database.setInfoLogLevel(InfoLogLevel.WARN_LEVEL).setKeepLogFileNum(2).setMaxLogFileSize(4 * MIB);
        // Each flush adds to the manifest, and a start reads the whole manifest.
        database.setMaxManifestFileSize(16 * MIB);
        database.setStatsDumpPeriodSec(0).setStatsPersistPeriodSec(0);
    }

    Options database() {
        return database;
    }

    WriteOptions write() {
        return write;
    }

    /** For one-off reads, which would only evict useful blocks from the cache. */
    ReadOptions uncached() {
        return uncached;
    }

    CompactRangeOptions purge() {
        return purge;
    }

    FlushOptions flush() {
        return flush;
    }

    private <T extends RocksObject> T own(T object) {
        objects.push(object);
        return object;
    }

    @Override
    public void close() {
        objects.forEach(RocksObject::close);
    }
}
