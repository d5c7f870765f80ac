package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.IndexWaits;
import io.gokafka.api.storage.NotIndexedException;
import io.gokafka.api.storage.StorageException;
import io.gokafka.storage.rocksdb.common.NativeCalls;
import io.gokafka.storage.rocksdb.common.RocksSettings;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link IndexDatabase} consistent with the complete files, scanning any missing ones in the background. A database that is
 * corrupt or belongs to other files is replaced with an empty one and rebuilt in the same way.
 *
 * <p>All copies of an entry are interchangeable, so even an incomplete database can locate one ({@link #find}). Only a complete database
 * can prove that an entry is missing or a file is no longer needed ({@link #read}).
 *
 * <p>Thread-safe.
 */
final class OffsetIndex implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(OffsetIndex.class.getName());

    /** Stops a disk that corrupts every new database from causing endless rebuilds. */
    private static final int MAX_REBUILDS = 2;

    private static final long HEALTH_CHECK_MILLIS = 100;

    /** Indexing more files than this takes long enough to warrant a warning. */
    private static final int FEW_FILES = 8;

    /**
     * The index's location and configuration.
     *
     * @param directory must exist, on the default file system
     * @param isScratch whether this is a temporary copy for an inspection, which must not modify the log files
     */
    record Options(Path directory, RocksSettings settings, long salt, boolean isScratch) {}

    private final Options options;
    private final SharedFiles files;
    private final Health health;
    private final Worker worker;
    private final Worker purges;
    private final RebuildSpace space;

    /** Guards the next five fields and all database writes. Fair, so that a checkpoint can run between two files of a rebuild. */
    private final ReentrantLock changing = new ReentrantLock(true);

    /** The complete files that are still missing from the database, newest first. */
    private final Deque<Integer> unindexed = new ArrayDeque<>();

    /** Files from this number up have not been passed to {@link #add} yet. Never decreases. */
    private int firstIncompleteFile;

    /** The total length of the files indexed since the last flush, which a crash would force us to scan again. */
    private long unflushedBytes;

    private int rebuildsInARow;
    private boolean isLongRebuild;
    private volatile IndexDatabase database;

    /** Guards updates to the next three fields, except while the database is being opened or replaced. */
    private final ReentrantLock status = new ReentrantLock();

    private final Condition progressed = status.newCondition();

    /** True once {@link #unindexed} has been worked off. Reset when corruption is found. */
    private volatile boolean isComplete;

    /** True from the detection of corruption until the database has been replaced. */
    private volatile boolean isDamaged;

    private volatile long generation;

    private volatile int filesLeft;
    private volatile Map<Integer, Long> filesAtOpening = Map.of();
    private final AtomicReference<@Nullable String> firstDamage = new AtomicReference<>();

    private OffsetIndex(Options options, SharedFiles files, Health health, Executor executor, int firstIncompleteFile)
            throws IOException {
        this.options = options;
        this.files = files;
        this.health = health;
        this.firstIncompleteFile = firstIncompleteFile;
        this.space = new RebuildSpace(files.folder(), options.settings());
        this.database = openOrReplace();
        this.worker = new Worker(executor, this::catchUp);
        this.purges = new Worker(executor, this::purge);
    }

    /** @param firstIncompleteFile the checkpoint's file; it and all later files arrive through {@link #add} */
    static OffsetIndex open(
            Options options, SharedFiles files, Health health, Executor executor, int firstIncompleteFile)
            throws IOException {
        OffsetIndex index = new OffsetIndex(options, files, health, executor, firstIncompleteFile);
        index.isComplete = index.unindexed.isEmpty();
        return index;
    }

    /** Starts indexing the missing files. If this is not called, the first lookup starts it. */
    void start() {
        if (!isComplete) {
            worker.request();
        } else if (!options.isScratch()) {
            space.measured(database.storedBytes(), true);
        }
    }

    private IndexDatabase openOrReplace() throws IOException {
        try {
            return openChecked();
        } catch (CorruptLogException e) {
            logDamage(e);
            Disk.empty(options.directory());
            return openChecked();
        }
    }

    private IndexDatabase openChecked() throws IOException {
        IndexDatabase opened = IndexDatabase.open(
                options.directory(),
                options.settings(),
                !options.isScratch() && hasFreeBytes(IndexOptions.MAX_MERGE_BYTES));
        try {
            NavigableMap<Integer, Long> indexed = opened.files();
            if (!opened.claim(options.salt()) || indexed.ceilingKey(firstIncompleteFile) != null) {
                throw new CorruptLogException("the index belongs to a different set of files");
            }
            checkLengths(indexed);
            filesAtOpening = indexed;
            unindexed.clear();
            NavigableSet<Integer> lacking = new TreeSet<>(files.all().headSet(firstIncompleteFile));
            lacking.removeAll(indexed.keySet());
            queueNewestFirst(lacking);
            filesLeft = unindexed.size();
            isLongRebuild = filesLeft > filesOfACrash();
            space.measured(opened.storedBytes(), false);
        } catch (IOException | RuntimeException e) {
            opened.close();
            throw e;
        }
        if (unindexed.size() > FEW_FILES && !options.isScratch()) {
            LOG.log(
                    Level.WARNING,
                    "The index in {0} is missing {1} files; indexing them in the background, newest first",
                    options.directory(),
                    unindexed.size());
        }
        return opened;
    }

    /** Startup, followers and most consumers need only the newest entries. Appended files count up, and moved files count down. */
    private void queueNewestFirst(NavigableSet<Integer> lacking) {
        while (!lacking.isEmpty()) {
            if (!LogFolder.isMoved(lacking.last())) {
                unindexed.add(lacking.removeLast());
            }
            if (!lacking.isEmpty() && LogFolder.isMoved(lacking.first())) {
                unindexed.add(lacking.removeFirst());
            }
        }
    }

    /**
     * A file that was truncated when it was indexed may since have been restored. Without a rebuild, its unindexed entries would be deleted
     * along with it.
     */
    private void checkLengths(Map<Integer, Long> indexed) throws IOException {
        for (Map.Entry<Integer, Long> file : indexed.entrySet()) {
            Path path = files.folder().file(file.getKey());
            if (Disk.sizeOf(path) > file.getValue()) {
                throw new CorruptLogException(path + " has grown since it was indexed");
            }
        }
    }

    private void logDamage(CorruptLogException damage) {
        firstDamage.compareAndSet(null, damage.getMessage());
        if (options.isScratch()) {
            return;
        }
        LOG.log(
                Level.WARNING,
                "Rebuilding the damaged index in {0} from the shared log; no records are lost: {1}",
                options.directory(),
                damage.getMessage());
    }

    /** The files that the database had when it was opened, with their lengths. */
    Map<Integer, Long> filesAtOpening() {
        return filesAtOpening;
    }

    /** How many files are still to be read before the database is complete. Never waits. */
    int unindexedFiles() {
        return isComplete ? 0 : Math.max(1, filesLeft);
    }

    /** About how many bytes a running rebuild has yet to write, otherwise 0. Never waits. */
    long missingBytes() {
        return isComplete ? 0 : space.missingBytes();
    }

    /** Sets what a rebuild does while it has no room for the next file. */
    void relieveBy(RebuildSpace.Relief relief) {
        space.relieveBy(relief);
    }

    /** The files that are indexed or waiting to be, in ascending order. */
    NavigableSet<Integer> completeFiles() {
        changing.lock();
        try {
            return files.all().headSet(firstIncompleteFile, false);
        } finally {
            changing.unlock();
        }
    }

    /** Deletes a complete file in which nothing is live, also during a rebuild. An indexed file stays if there is no room to record that. */
    void deleteDead(int file) throws IOException {
        var _ = change(() -> {
            if (!isDamaged && unindexed.remove(file)) {
                filesLeft = unindexed.size();
                files.retire(List.of(file));
            } else if (!isDamaged && withDisk(() -> space.makeRoomToFlush(database.bufferedBytes()))) {
                database.change(List.of(), List.of(file));
                flush();
                files.retire(List.of(file));
            }
            return true;
        });
        files.deleteRetired();
    }

    /** Indexes a file without some of its dead chunks, if the file is still waiting and there is room. */
    void addPart(IndexedFile file) {
        var _ = change(() -> {
            if (!isDamaged
                    && withDisk(() -> space.makeRoomToFlush(database.bufferedBytes()))
                    && unindexed.remove(file.file())) {
                put(file.withGatheredCopies(database, files));
                filesLeft = unindexed.size();
            }
            return true;
        });
    }

    /** Why the database was first replaced, if it was. */
    Optional<String> firstDamage() {
        return Optional.ofNullable(firstDamage.get());
    }

    /** Incremented each time the database is found corrupt. Results from an earlier generation may not hold for the new database. */
    long generation() {
        return generation;
    }

    /** Waits until all complete files are indexed, then reads. Index corruption triggers a rebuild instead of reaching the caller. */
    <T> T read(Function<IndexDatabase, T> read) {
        return read(read, _ -> Optional.empty());
    }

    /**
     * Like {@link IndexDatabase#chunks}, but waits only until the first chunk's file is indexed.
     *
     * @throws NotIndexedException see {@link IndexWaits}
     */
    List<Chunk> find(long log, long segment, Chunk.Measure measure, long value, int max) {
        Function<IndexDatabase, List<Chunk>> lookUp = used -> used.chunks(log, segment, measure, value, max);
        // A chunk of a deleted file may have a copy in a file that is not indexed yet.
        return read(
                lookUp,
                incomplete -> Optional.of(lookUp.apply(incomplete).stream()
                                .takeWhile(chunk -> files.has(chunk.file()))
                                .toList())
                        .filter(chunks -> !chunks.isEmpty() && chunks.getFirst().crosses(measure, value)));
    }

    private <T> T read(Function<IndexDatabase, T> ofComplete, Function<IndexDatabase, Optional<T>> ofIncomplete) {
        int rebuilds = 0;
        while (true) {
            long seen = generation;
            int left = filesLeft;
            boolean wasComplete = isComplete;
            Optional<T> result = Optional.empty();
            try {
                if (!isDamaged) {
                    IndexDatabase used = database;
                    result = NativeCalls.call(
                            () -> wasComplete ? Optional.of(ofComplete.apply(used)) : ofIncomplete.apply(used));
                }
            } catch (CorruptLogException e) {
                if (rebuilds++ >= MAX_REBUILDS) {
                    throw health.fail("the index was damaged repeatedly; check the disk", e);
                }
                markDamaged(seen, e);
            } catch (StorageException e) {
                if (!isDamaged && generation == seen) {
                    throw e;
                }
            }
            if (result.isPresent() && generation == seen) { // else the answer may be that of a new, empty database
                return result.get();
            }
            awaitProgress(left);
        }
    }

    private void awaitProgress(int left) {
        do {
            health.check();
            worker.request();
            if (IndexWaits.areRefused() && unindexedFiles() > filesOfACrash()) {
                throw new NotIndexedException(
                        "this broker is rebuilding its index and has not reached these records yet (files remaining: "
                                + filesLeft + "); try again");
            }
            status.lock();
            try {
                var _ = isComplete || filesLeft != left || progressed.await(HEALTH_CHECK_MILLIS, TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new StorageException("interrupted while waiting for the index", e);
            } finally {
                status.unlock();
            }
        } while (!isComplete && filesLeft == left);
    }

    /** Roughly how many files a crash can leave unindexed. For a backlog this small, readers wait rather than fail. */
    private long filesOfACrash() {
        return options.settings().maxWal() / options.settings().fileSize() + 2;
    }

    private void markDamaged(long seen, CorruptLogException damage) {
        status.lock();
        try {
            if (generation == seen && !isDamaged) {
                logDamage(damage);
                filesLeft = files.all().size();
                isComplete = false;
                isDamaged = true;
                generation = seen + 1;
            }
        } finally {
            status.unlock();
        }
    }

    /** Adds the next complete file, whose checkpoint is durable. */
    void add(IndexedFile file) {
        var _ = change(() -> {
            firstIncompleteFile = Math.max(firstIncompleteFile, file.file() + 1);
            put(file);
            return true;
        });
    }

    private void put(IndexedFile file) {
        if (!isDamaged) {
            database.change(List.of(file), List.of());
            unflushedBytes += file.length();
            if (unflushedBytes >= options.settings().maxWal()) {
                flush();
            }
        }
    }

    /** A flush may trigger a RocksDB compaction, which would fail all logs if it ran out of space. */
    private void flush() {
        database.allowMerges(!options.isScratch() && hasFreeBytes(database.mergeBytes()));
        database.flush();
        unflushedBytes = 0;
        if (!options.isScratch()) {
            space.measured(database.storedBytes(), isComplete);
        }
    }

    /**
     * Durably replaces files with one that holds their live entries, and retires them.
     *
     * @param seen the generation on which the decision was based
     * @param publish renames the new file, if there is one, to its final name
     * @param beforeRetirement runs once the database no longer points to the replaced files
     * @return false if the database was replaced in the meantime, in which case no file is retired
     */
    boolean replace(
            long seen, Collection<Integer> replaced, Supplier<List<IndexedFile>> publish, Runnable beforeRetirement) {
        return change(() -> {
            if (generation != seen || !isComplete) {
                return false;
            }
            database.change(publish.get(), replaced);
            flush(); // from now on, an indexed file that is missing is damage
            beforeRetirement.run();
            files.retire(replaced);
            return true;
        });
    }

    /** Records which chunks of each file have durable copies. Does nothing if the generation is no longer {@code seen}. */
    void markGathered(long seen, Map<Integer, BitSet> chunks) {
        var _ = change(() -> {
            if (generation == seen) {
                chunks.forEach(database::markGathered);
            }
            return true;
        });
    }

    private boolean hasFreeBytes(long bytes) {
        return withDisk(() -> files.folder().freeBytes() >= bytes);
    }

    private interface DiskQuestion {
        boolean ask() throws IOException;
    }

    private boolean withDisk(DiskQuestion question) {
        try {
            return question.ask();
        } catch (IOException e) {
            throw new StorageException("cannot determine the free disk space for " + options.directory(), e);
        }
    }

    /**
     * Frees the index space of deleted segments. This temporarily needs more space, so it may release the reserve. A purge that does not
     * fit is retried after the next change.
     */
    private boolean purge() {
        long seen = generation;
        IndexDatabase used = database;
        try {
            if (health.isWorking() && isComplete && used.isPurgeDue()) {
                ReserveFile reserve =
                        ReserveFile.beside(files.folder(), options.settings().fileSize());
                if (reserve.availableBytes() >= used.mergeBytes()) {
                    reserve.makeRoom(used.mergeBytes());
                    used.purge();
                    return true;
                }
            }
        } catch (CorruptLogException e) {
            markDamaged(seen, e);
            worker.request();
        } catch (IOException | StorageException e) {
            if (health.isWorking() && generation == seen) {
                LOG.log(
                        Level.WARNING,
                        "Failed to reclaim space in {0}, will retry: {1}",
                        options.directory(),
                        e.getMessage());
            }
        }
        return false;
    }

    /** Removes segments from the index. They must belong to no log, and their removal must already be durable. */
    void deleteSegments(List<IndexKeys.SegmentKey> segments) {
        var _ = change(() -> {
            files.announceRemoval();
            database.deleteSegments(segments);
            return true;
        });
    }

    /** Runs a change under the lock, and returns false if the database is corrupt. Any other database failure fails all logs. */
    private boolean change(BooleanSupplier change) {
        changing.lock();
        try {
            health.check();
            return change.getAsBoolean();
        } catch (CorruptLogException e) {
            markDamaged(generation, e);
            return false;
        } catch (StorageException e) {
            throw health.fail("cannot write the index", e);
        } finally {
            changing.unlock();
            if (isDamaged) {
                worker.request();
            } else if (isComplete && !options.isScratch() && database.mayPurge()) {
                purges.request();
            }
        }
    }

    /** Indexes one file, and returns whether more is to be done. For the worker, and for tests. */
    boolean catchUp() {
        try {
            if (!health.isWorking() || isComplete) {
                return false;
            }
            if (change(this::lacksRoom)) {
                space.relieve();
                return true;
            }
            return change(this::indexNextFile) || !isComplete;
        } catch (IOException | RuntimeException | Error e) {
            var _ = health.fail("cannot index the shared log", e);
            return false;
        }
    }

    /** The few files that a crash leaves unindexed fit in memory, so startup on a full disk does not wait for space. */
    private boolean lacksRoom() {
        if (isDamaged || options.isScratch() || !isLongRebuild || unindexed.isEmpty()) {
            return false;
        }
        int next = unindexed.getFirst();
        if (withDisk(() -> space.hasRoomToIndex(next, 2 * database.bufferedBytes()))) {
            return false;
        }
        // Space is getting short, so flush while that is still possible.
        if (unflushedBytes > 0 && withDisk(() -> space.makeRoomToFlush(database.bufferedBytes()))) {
            flush();
        }
        return !withDisk(() -> space.hasRoomToIndex(next, database.bufferedBytes()));
    }

    private boolean indexNextFile() {
        try {
            if (isDamaged) {
                replaceDamaged();
            }
            Integer file = unindexed.poll();
            if (file != null) {
                index(file);
                filesLeft = unindexed.size();
            }
        } catch (IOException e) {
            throw health.fail("cannot index the shared log", e);
        }
        return !publishProgress();
    }

    private void replaceDamaged() throws IOException {
        if (++rebuildsInARow > MAX_REBUILDS) {
            throw new IOException("the index was damaged repeatedly; check the disk");
        }
        database.close();
        Disk.empty(options.directory());
        database = openChecked();
        isDamaged = false;
    }

    /** Read errors may be transient, so unreadable data is never deleted. A file with nothing readable stays unindexed. */
    private void index(int file) throws IOException {
        LogFolder folder = files.folder();
        IndexedFile.Scan scan = Disk.uninterruptibly(() -> IndexedFile.scan(folder, file, options.salt()));
        if (scan.isReadable()) {
            put(scan.found().withGatheredCopies(database, files));
        } else if (scan.found().chunks().isEmpty()) {
            LOG.log(
                    Level.ERROR,
                    "Disk read error in {0}; treating its records as damaged, will retry at the next startup",
                    folder.file(file));
        } else {
            if (!options.isScratch()) {
                folder.keepWhenDeleted(file);
                LOG.log(
                        Level.ERROR,
                        "Disk read error in part of {0}; treating the affected records as damaged. The file will be kept as {1}. If the error was transient, stop the broker, rename the kept file back if {0} no longer exists, and delete {2}",
                        folder.file(file),
                        folder.kept(file),
                        options.directory());
            }
            put(scan.found());
        }
    }

    /** Returns whether the database is complete. */
    private boolean publishProgress() {
        status.lock();
        try {
            isComplete = !isDamaged && unindexed.isEmpty();
            rebuildsInARow = isComplete ? 0 : rebuildsInARow;
            progressed.signalAll();
            return isComplete;
        } finally {
            status.unlock();
        }
    }

    /** Close the {@link Health} first. */
    @Override
    public void close() {
        changing.lock();
        try {
            database.close();
        } finally {
            changing.unlock();
        }
    }
}
