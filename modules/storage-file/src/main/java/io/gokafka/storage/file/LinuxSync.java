package io.gokafka.storage.file;

import io.gokafka.common.time.Deadline;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Syncs a file system with Linux's {@code syncfs}, but only where that is as safe as fsyncing each file: on local file systems, from Linux
 * 5.17 on. Linux 5.8 began to report failed data writes, but versions before 5.17 discarded the result of the file system's own sync, which
 * commits file names and lengths (Linux commit 5679897eb104; for XFS also 2d86293c7075). Nothing is loaded until first use.
 */
final class LinuxSync implements FileSystemSync {
    private static final System.Logger LOG = System.getLogger(LinuxSync.class.getName());
    private static final Set<String> LOCAL = Set.of("ext4", "xfs", "btrfs");
    private static final Pattern VERSION = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})");
    private static final Pattern UNWRITTEN = Pattern.compile("Dirty: +(\\d{1,15}) kB\nWriteback: +(\\d{1,15}) kB");

    /** A sync also flushes the dirty pages of other programs. An SSD writes this much in a fraction of a second. */
    private static final long MAX_UNWRITTEN_KIB = 128 << 10;

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

    private static final long GAP_NANOS_PER_CHANGE = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long MAX_GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Path root;

    /** A blocking native call must not occupy a virtual thread carrier. */
    private final ExecutorService thread = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.MINUTES,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("storage-sync").factory(),
            (afterClose, _) -> afterClose.run());

    private @Nullable NativeDirectory directory;
    private boolean wasTried;
    private boolean isQuick;
    private Deadline nextCheck = Deadline.in(Duration.ZERO);

    /** When the last sync started. */
    private volatile long begunAt = System.nanoTime() - MAX_GAP_NANOS;

    private LinuxSync(Path root) {
        this.root = root;
    }

    /** Returns the implementation for a directory, or {@link #NONE} on unsupported systems. */
    static FileSystemSync of(Path root) {
        boolean isPossible = root.getFileSystem().equals(FileSystems.getDefault())
                && LinuxSync.class.getModule().isNativeAccessEnabled()
                && reportsFailedWrites(System.getProperty("os.name", ""), System.getProperty("os.version", ""));
        return isPossible ? new LinuxSync(root) : NONE;
    }

    static boolean reportsFailedWrites(String system, String version) {
        Matcher numbers = VERSION.matcher(version);
        if (!system.equals("Linux") || !numbers.lookingAt()) {
            return false;
        }
        int major = Integer.parseInt(numbers.group(1));
        return major > 5 || (major == 5 && Integer.parseInt(numbers.group(2)) >= 17);
    }

    /** Whether the content of {@code /proc/meminfo} shows that little data is waiting to be written. */
    static boolean hasLittleToWrite(String memory) {
        Matcher amounts = UNWRITTEN.matcher(memory);
        return amounts.find()
                && Long.parseLong(amounts.group(1)) + Long.parseLong(amounts.group(2)) <= MAX_UNWRITTEN_KIB;
    }

    @Override
    public synchronized boolean isQuick() {
        if (nextCheck.passed()) {
            nextCheck = Deadline.in(CHECK_INTERVAL);
            try {
                isQuick = hasLittleToWrite(Files.readString(Path.of("/proc/meminfo"))) && open();
            } catch (IOException e) {
                LOG.log(System.Logger.Level.DEBUG, "Using one fsync per log: {0}", e.getMessage());
                isQuick = false;
            }
        }
        return isQuick;
    }

    /** Opens the directory once. This must precede any write to be synced, because the kernel reports only failures since the open. */
    private boolean open() throws IOException {
        if (!wasTried) {
            wasTried = true;
            if (LOCAL.contains(Files.getFileStore(root).type())) {
                directory = new NativeDirectory(root);
            }
        }
        return directory != null;
    }

    @Override
    public Executor executor() {
        return thread;
    }

    /**
     * The minimum time between the starts of two syncs. Every sync rewrites the same directories and tables, so under load it is better to
     * batch many changes into a few syncs. They then resume together, which batches their messages too. A single change does not wait.
     */
    static long gapNanos(int served) {
        return Math.clamp((served - 1) * GAP_NANOS_PER_CHANGE, 0, MAX_GAP_NANOS);
    }

    @Override
    public void awaitTurn(int served) {
        Deadline due = new Deadline(begunAt + gapNanos(served));
        while (!due.passed() && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(due.remainingNanos());
        }
    }

    @Override
    public void sync() throws IOException {
        begunAt = System.nanoTime();
        opened().orElseThrow(() -> new IOException(root + " is not open")).syncFileSystem();
    }

    private synchronized Optional<NativeDirectory> opened() {
        return Optional.ofNullable(directory);
    }

    @Override
    public void close() {
        thread.close();
        synchronized (this) {
            opened().ifPresent(NativeDirectory::close);
            directory = null;
            wasTried = true;
        }
    }
}
