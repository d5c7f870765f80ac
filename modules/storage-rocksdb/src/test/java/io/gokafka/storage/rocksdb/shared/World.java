package io.gokafka.storage.rocksdb.shared;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.LogId;
import io.gokafka.api.config.Settings;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.Finding;
import io.gokafka.api.storage.LogBounds;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.common.storage.EntryVerifier;
import io.gokafka.storage.rocksdb.RocksStorageProvider;
import io.gokafka.tck.storage.Batches;
import io.gokafka.tck.storage.InspectionRules;
import io.gokafka.tck.storage.ManualClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A storage with small files and no threads, whose records contain their log and offset. Not thread-safe. */
final class World implements AutoCloseable {
    static final LogConfig SEGMENTS = new LogConfig(8 << 10, Duration.ofDays(7));
    static final int VALUE_BYTES = 300;

    private final ManualClock clock = new ManualClock();
    private final Settings settings;
    private final Map<LogId, ReplicaStore> stores = new HashMap<>();
    private final List<StorageException> failures = new CopyOnWriteArrayList<>();
    private final BlockingQueue<List<PageCache.Range>> advised = new LinkedBlockingQueue<>();
    private final Path directory;
    private final Supplier<DirectWrites> direct;
    private SharedStorage storage;
    private boolean isKilled;

    World(Path directory, String fileSize) {
        this(directory, fileSize, SteppedProvider.NEVER_DIRECT);
    }

    World(Path directory, String fileSize, Supplier<DirectWrites> direct) {
        this.direct = direct;
        this.directory = directory;
        this.settings = SteppedProvider.settings(fileSize);
        this.storage = start();
    }

    private SharedStorage start() {
        SharedStorage started = SteppedProvider.openStepped(context(), (_, ranges) -> advised.add(ranges), direct);
        started.onFailure(failures::add);
        return started;
    }

    StorageContext context() {
        return new StorageContext(directory, settings, clock);
    }

    ManualClock clock() {
        return clock;
    }

    SharedStorage storage() {
        return storage;
    }

    LogFolder folder() {
        return LogFolder.in(directory);
    }

    List<StorageException> failures() {
        return failures;
    }

    List<PageCache.Range> nextAdvice() throws InterruptedException {
        return Objects.requireNonNull(advised.poll(30, TimeUnit.SECONDS), "no advice was given");
    }

    ReplicaStore store(String name) {
        return stores.computeIfAbsent(new LogId(name), id -> storage.open(id, SEGMENTS));
    }

    PartitionLog log(String name) {
        return store(name).log();
    }

    void closeLog(String name) {
        Objects.requireNonNull(stores.remove(new LogId(name))).close();
    }

    void delete(String name) {
        closeLog(name);
        storage.delete(new LogId(name));
    }

    static String value(String log, long offset) {
        String text = "<" + log + ":" + offset + ">";
        return text + ".".repeat(VALUE_BYTES - text.length());
    }

    void append(String name) {
        LogBounds end = log(name).bounds();
        log(name)
                .append(
                        end.lastIndex() + 1,
                        List.of(Batches.at(1000 + end.endOffset(), 1, value(name, end.endOffset()))));
    }

    /** Appends to the logs in turn, and syncs after each round. */
    void fill(int rounds, String... names) {
        for (int round = 0; round < rounds; round++) {
            Arrays.stream(names).forEach(this::append);
            Arrays.stream(names).forEach(name -> log(name).sync());
        }
    }

    /** Reads and verifies a whole log, and returns the number of its records. */
    long check(String name) {
        PartitionLog log = log(name);
        long offset = log.bounds().startOffset();
        while (offset < log.bounds().endOffset()) {
            long index = log.entryAtOffset(offset).orElseThrow().index();
            for (RecordBatch batch :
                    EntryVerifier.read(log, index, Long.MAX_VALUE, 4 << 10).batches()) {
                assertEquals(value(name, offset), batch.records().getFirst().valueText());
                assertEquals(
                        offset, log.entryAtTime(1000 + offset).orElseThrow().baseOffset());
                offset++;
            }
        }
        return offset - log.bounds().startOffset();
    }

    void reclaim() {
        SteppedProvider.reclaim(storage);
    }

    long bytesOnDisk() throws IOException {
        long bytes = 0;
        for (int file : folder().files()) {
            bytes += Files.size(folder().file(file));
        }
        return bytes;
    }

    /** Where a record's value is. */
    long placeOf(String name, long offset) throws IOException {
        for (int file : folder().files()) {
            int at = Files.readString(folder().file(file), StandardCharsets.ISO_8859_1)
                    .indexOf("<" + name + ":" + offset + ">");
            if (at >= 0) {
                return Place.of(file, at);
            }
        }
        throw new AssertionError("no file has offset " + offset + " of " + name);
    }

    void overwrite(long place, int bytes) throws IOException {
        try (FileChannel file = FileChannel.open(folder().file(Place.file(place)), StandardOpenOption.WRITE)) {
            Disk.write(file, ByteBuffer.allocate(bytes), Place.position(place));
        }
    }

    /** Simulates SIGKILL. */
    void kill() {
        storage.engine().abandon();
        isKilled = true;
        stores.clear();
    }

    void startAgain() {
        storage = start();
        isKilled = false;
    }

    /** The corruption that {@code storage verify} reports, by log, with the empty name for shared files. The storage must be closed. */
    Map<String, List<Finding>> verify() {
        Map<String, List<Finding>> damage = new TreeMap<>();
        try (StorageInspection inspection =
                new RocksStorageProvider().inspect(context()).orElseThrow()) {
            for (LogId id : inspection.list()) {
                InspectionRules.Verified verified = new InspectionRules.Verified();
                inspection.verify(id, verified);
                damage.put(id.value(), verified.damage());
            }
            InspectionRules.Verified verified = new InspectionRules.Verified();
            inspection.verifyShared(verified);
            damage.put("", verified.damage());
        }
        damage.values().removeIf(List::isEmpty);
        return damage;
    }

    @Override
    public void close() {
        stores.clear();
        if (!isKilled) {
            storage.close();
        }
    }
}
