package io.gokafka.storage.rocksdb.shared;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Direct I/O for the shared log: whether this system suits it, and whether it is worth using now. A file is written either directly or
 * through the page cache, never both.
 *
 * <p>Thread-safe.
 */
final class DirectWrites {
    private static final System.Logger LOG = System.getLogger(DirectWrites.class.getName());

    /** The file systems on which direct writes were measured, and keep the page cache coherent for readers. */
    private static final Set<String> FILE_SYSTEMS = Set.of("ext4", "xfs");

    private static final Path HUGE_PAGES = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");
    private static final int HEAP_PER_CACHED_BYTE = 16;
    private static final int CACHE_STEP = 4 << 20;
    private static final int MIN_CACHE = 16 << 20;
    private static final int MAX_CACHE = 256 << 20;

    /** Decides when direct I/O is worth using. Thread-safe. */
    interface Policy {
        /** An fsync has covered this many bytes. */
        default void noteRound(long bytes) {}

        /** A reader has asked for bytes that are too old for the cache. */
        default void noteLaggingRead(long bytes) {}

        /** Whether the next file should be written directly. */
        boolean isWanted();

        /** Whether a file that is written directly should be completed early. */
        default boolean isOver() {
            return false;
        }
    }

    private final int cacheBytes;
    private final Policy policy;
    private volatile @Nullable TailBuffer cache;
    private volatile boolean isPossible;

    /** @param cacheBytes the size of the {@link TailBuffer}; 0 to never write directly */
    DirectWrites(int cacheBytes, Policy policy) {
        this.cacheBytes = cacheBytes;
        this.policy = policy;
        this.isPossible = cacheBytes > 0;
    }

    /** The size of the cache for a storage directory, which follows the heap; 0 if direct I/O would not pay off there. */
    static int cacheBytes(Path directory) {
        long bytes = Math.ceilDiv(Runtime.getRuntime().maxMemory() / HEAP_PER_CACHED_BYTE, CACHE_STEP) * CACHE_STEP;
        try {
            FileStore disk = Files.getFileStore(directory);
            boolean suits = bytes >= MIN_CACHE
                    && CLibrary.isLinux()
                    && FILE_SYSTEMS.contains(disk.type())
                    && TailBuffer.BLOCK % disk.getBlockSize() == 0
                    && !Files.readString(HUGE_PAGES).contains("[never]");
            return suits ? (int) Math.min(bytes, MAX_CACHE) : 0;
        } catch (IOException | UnsupportedOperationException e) {
            LOG.log(System.Logger.Level.DEBUG, "Direct I/O is not available: {0}", e.toString());
            return 0;
        }
    }

    Policy policy() {
        return policy;
    }

    int cacheBytes() {
        return cacheBytes;
    }

    /** Maps the cache once the load calls for it. That links native code, so it is kept away from appends. For one thread at a time. */
    void prepare() {
        if (isPossible && policy.isWanted() && cache == null) {
            try {
                cache = new TailBuffer(cacheBytes);
                LOG.log(
                        System.Logger.Level.INFO,
                        "Using direct I/O under load, with a cache of {0} MiB",
                        cacheBytes >> 20);
            } catch (IOException | LinkageError e) {
                giveUp(e);
            }
        }
    }

    /** The cache, if the next file is to be written directly. */
    Optional<TailBuffer> forNextFile() {
        return cache().filter(_ -> isPossible && policy.isWanted());
    }

    /** Empty until direct I/O is first wanted. */
    Optional<TailBuffer> cache() {
        return Optional.ofNullable(cache);
    }

    void giveUp(Throwable why) {
        isPossible = false;
        LOG.log(
                System.Logger.Level.INFO,
                "Writing through the page cache, because direct I/O failed: {0}",
                why.toString());
    }
}
