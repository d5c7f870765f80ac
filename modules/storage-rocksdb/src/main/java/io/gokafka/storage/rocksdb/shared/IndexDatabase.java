package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.StorageException;
import io.gokafka.storage.rocksdb.common.Cursor;
import io.gokafka.storage.rocksdb.common.Faults;
import io.gokafka.storage.rocksdb.common.Leases;
import io.gokafka.storage.rocksdb.common.NativeLibrary;
import io.gokafka.storage.rocksdb.common.RecordFile;
import io.gokafka.storage.rocksdb.common.RocksSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Slice;
import org.rocksdb.WriteBatch;

/**
 * The index as a RocksDB database with the {@link IndexKeys}. Each method throws {@link CorruptLogException} if the database is corrupt,
 * and {@link StorageException} if it is closed or has otherwise failed.
 *
 * <p>Thread-safe.
 */
final class IndexDatabase implements AutoCloseable {
    private interface Use<T> {
        T run() throws RocksDBException;
    }

    private interface Changes {
        void into(WriteBatch batch) throws RocksDBException;
    }

    private final Path directory;
    private final IndexOptions options;
    private final RocksDB rocks;
    private final Leases leases = new Leases();
    private final DeletedKeys deleted;
    private boolean allowsMerges;

    private IndexDatabase(Path directory, IndexOptions options, RocksDB rocks) {
        this.directory = directory;
        this.options = options;
        this.rocks = rocks;
        this.deleted = new DeletedKeys(rocks, options);
        this.allowsMerges = !options.database().disableAutoCompactions();
    }

    /** Opens the database in an existing directory, or creates the database there. */
    static IndexDatabase open(Path directory, RocksSettings settings, boolean mergesTables) throws IOException {
        checkManifests(directory);
        NativeLibrary.load();
        IndexOptions options = new IndexOptions(settings);
        try {
            options.database().setDisableAutoCompactions(!mergesTables);
            return new IndexDatabase(directory, options, RocksDB.open(options.database(), directory.toString()));
        } catch (RocksDBException e) {
            options.close();
            StorageException failure = Faults.ofOpening("cannot open the index in " + directory, e);
            throw failure.getCause() instanceof IOException
                    ? failure
                    : new CorruptLogException(String.valueOf(failure.getMessage()), e);
        }
    }

    /** Detects a bit flip that turns a record's type into one for recycled files, which would make RocksDB hang. */
    private static void checkManifests(Path directory) throws IOException {
        for (Path file : Disk.list(directory)) {
            if (file.getFileName().toString().startsWith("MANIFEST-")) {
                try {
                    RecordFile.read(
                            file,
                            (_, position) -> {
                                throw new CorruptLogException(file + " is damaged at byte " + position);
                            },
                            (_, _, _) -> {});
                } catch (IOException e) {
                    throw Faults.ofReading("cannot read " + file, e);
                }
            }
        }
    }

    /** Whether this index belongs to the storage with this salt. A new database is claimed for it. */
    boolean claim(long salt) {
        byte[] known = use(() -> Optional.ofNullable(rocks.get(IndexKeys.SALT))).orElse(null);
        if (known == null) {
            write(batch -> batch.put(IndexKeys.SALT, bytesOf(salt)));
        }
        return known == null || Arrays.equals(known, bytesOf(salt));
    }

    /** The indexed files, with their lengths. */
    NavigableMap<Integer, Long> files() {
        return walk(cursor -> {
            NavigableMap<Integer, Long> files = new TreeMap<>();
            for (cursor.seek(IndexKeys.FIRST_LENGTH); isAtKeyLike(cursor, IndexKeys.FIRST_LENGTH); cursor.next()) {
                files.put((int) IndexKeys.value(cursor.key()), longOf(cursor.value()));
            }
            return files;
        });
    }

    /** The chunks of an indexed file; empty when the file is not indexed. */
    Optional<List<ChunkSummary>> summary(int file) {
        return use(() -> Optional.ofNullable(rocks.get(options.uncached(), IndexKeys.summary(file))))
                .map(bytes -> Decoder.whole(
                        ByteBuffer.wrap(bytes), "a file summary", in -> Decoder.list(in, ChunkSummary::decode)));
    }

    /** The positions in a file's summary of the chunks that the {@code Gatherer} has copied; empty when the file was not gathered. */
    Optional<BitSet> gathered(int file) {
        return use(() -> Optional.ofNullable(rocks.get(IndexKeys.gathered(file))))
                .map(BitSet::valueOf);
    }

    void markGathered(int file, BitSet chunks) {
        write(batch -> batch.put(IndexKeys.gathered(file), chunks.toByteArray()));
    }

    /** The segments of which there are chunks, in the order of their keys. */
    List<IndexKeys.SegmentKey> segments() {
        return walk(cursor -> {
            List<IndexKeys.SegmentKey> segments = new ArrayList<>();
            for (cursor.seek(IndexKeys.SegmentKey.FIRST.start());
                    cursor.isThere();
                    cursor.seek(segments.getLast().end())) {
                segments.add(IndexKeys.SegmentKey.of(cursor.key()));
            }
            return segments;
        });
    }

    /** The segment's first chunk that ends after {@code value}, followed by up to {@code max - 1} more. */
    List<Chunk> chunks(long log, long segment, Chunk.Measure measure, long value, int max) {
        return walk(cursor -> {
            byte[] key = IndexKeys.of(log, segment, measure, value + 1);
            cursor.seek(key);
            if (measure != Chunk.Measure.INDEX) {
                if (!isAtKeyLike(cursor, key)) {
                    return List.of();
                }
                key = IndexKeys.of(log, segment, Chunk.Measure.INDEX, longOf(cursor.value()));
                cursor.seek(key);
            }
            List<Chunk> chunks = new ArrayList<>();
            while (isAtKeyLike(cursor, key)
                    && chunks.add(Chunk.decode(log, segment, cursor.value()))
                    && chunks.size() < max) {
                cursor.next();
            }
            return chunks;
        });
    }

    /** Adds and removes files, atomically. The chunks of an added file replace their other copies. */
    void change(List<IndexedFile> added, Collection<Integer> removed) {
        write(batch -> {
            for (IndexedFile file : added) {
                put(batch, file);
            }
            for (int file : removed) {
                batch.delete(IndexKeys.length(file));
                batch.delete(IndexKeys.summary(file));
                batch.delete(IndexKeys.gathered(file));
            }
        });
    }

    private static void put(WriteBatch batch, IndexedFile file) throws RocksDBException {
        for (Chunk chunk : file.chunks()) {
            for (Chunk.Measure measure : Chunk.Measure.values()) {
                if (chunk.end().of(measure) > chunk.start().of(measure)) {
                    batch.put(
                            IndexKeys.of(
                                    chunk.log(),
                                    chunk.segment(),
                                    measure,
                                    chunk.end().of(measure)),
                            measure == Chunk.Measure.INDEX
                                    ? chunk.encode()
                                    : bytesOf(chunk.end().index()));
                }
            }
        }
        List<ChunkSummary> summary =
                file.chunks().stream().map(ChunkSummary::of).toList();
        batch.put(IndexKeys.summary(file.file()), Encoder.bytesOf(out -> out.putAll(summary, ChunkSummary::encode)));
        batch.put(IndexKeys.length(file.file()), bytesOf(file.length()));
        batch.delete(IndexKeys.gathered(file.file())); // the keys lead to this file again
    }

    void deleteSegments(List<IndexKeys.SegmentKey> segments) {
        var _ = use(() -> {
            deleted.delete(segments, this::lacksLog);
            return true;
        });
    }

    /** Without the bound, a seek would skip over the keys of all later deleted logs, and appends wait for this. */
    private boolean lacksLog(long log) {
        try (Slice end = new Slice(new IndexKeys.SegmentKey(log + 1, 0).start());
                ReadOptions bounded = new ReadOptions().setIterateUpperBound(end);
                Cursor cursor = new Cursor(rocks.newIterator(bounded), () -> {})) {
            cursor.seek(new IndexKeys.SegmentKey(log, 0).start());
            return !cursor.isThere();
        }
    }

    /** Whether {@link #isPurgeDue} is worth asking. Never waits, and never throws. */
    boolean mayPurge() {
        return deleted.mayBeDue();
    }

    boolean isPurgeDue() {
        return use(deleted::isDue);
    }

    /** See {@link DeletedKeys}. {@link #close} ends a purge. */
    void purge() {
        var _ = use(() -> {
            deleted.purge();
            return true;
        });
    }

    /** The free disk space that a RocksDB compaction may need. */
    long mergeBytes() {
        return Math.min(IndexOptions.MAX_MERGE_BYTES, storedBytes());
    }

    long storedBytes() {
        return use(() -> rocks.getLongProperty("rocksdb.live-sst-files-size"));
    }

    /** The memory that unflushed changes take, which is more than they will take on disk. */
    long bufferedBytes() {
        return use(() -> rocks.getLongProperty("rocksdb.cur-size-all-mem-tables"));
    }

    /** Pauses or resumes RocksDB's automatic compactions. Not thread-safe. */
    void allowMerges(boolean allows) {
        if (allows != allowsMerges) {
            allowsMerges = use(() -> {
                rocks.setOptions(MutableColumnFamilyOptions.builder()
                        .setDisableAutoCompactions(!allows)
                        .build());
                return allows;
            });
        }
    }

    /** Makes all changes durable. */
    void flush() {
        var _ = use(() -> {
            rocks.flush(options.flush());
            return true;
        });
    }

    /** Reads all SST files and verifies their checksums. */
    void verify() {
        var _ = use(() -> {
            rocks.verifyChecksum();
            return true;
        });
    }

    private void write(Changes changes) {
        var _ = use(() -> {
            try (WriteBatch batch = new WriteBatch()) {
                changes.into(batch);
                rocks.write(options.write(), batch);
                return true;
            }
        });
    }

    private <T> T walk(Function<Cursor, T> walk) {
        return use(() -> {
            try (Cursor cursor = new Cursor(rocks.newIterator(), () -> {})) {
                return walk.apply(cursor);
            }
        });
    }

    private <T> T use(Use<T> use) {
        leases.acquire();
        try {
            return use.run();
        } catch (RocksDBException e) {
            throw Faults.of("cannot access the index in " + directory, e);
        } finally {
            leases.release();
        }
    }

    private static boolean isAtKeyLike(Cursor cursor, byte[] key) {
        return cursor.isThere() && IndexKeys.areAlike(cursor.key(), key);
    }

    static byte[] bytesOf(long value) {
        return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
    }

    static long longOf(byte[] bytes) {
        return Decoder.whole(ByteBuffer.wrap(bytes), "a number in the index", ByteBuffer::getLong);
    }

    /** Waits for running calls. RocksDB flushes what it can. */
    @Override
    public synchronized void close() {
        if (options.purge().isOwningHandle()) {
            options.purge().setCanceled(true);
        }
        if (leases.close()) {
            rocks.close();
            options.close();
        }
    }
}
