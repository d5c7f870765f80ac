package io.gokafka.storage.file;

import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FilePoolTest {
    private static final int LIMIT = 2;
    private static final int POOLS = 200;

    @TempDir
    private Path folder;

    private final List<FilePool> pools = new ArrayList<>();
    private final List<PooledFile> idle = new ArrayList<>();
    private final List<PooledFile> first = new ArrayList<>();
    private final List<PooledFile> second = new ArrayList<>();

    /** In some of the pools, two threads that check for a free slot before taking it both see the last one. */
    @Test
    void filesThatAreOpenedAtTheSameTimeDoNotPassTheLimit() throws Exception {
        fillAllButOnePlace();
        AtomicInteger arrivals = new AtomicInteger();
        List<Callable<Boolean>> together = List.of(() -> useEach(first, arrivals), () -> useEach(second, arrivals));
        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            for (Future<Boolean> done : threads.invokeAll(together)) {
                assertTrue(done.get());
            }
            for (FilePool pool : pools) {
                assertTrue(pool.openFiles() <= LIMIT, () -> pool.openFiles() + " files are open");
            }
        } finally {
            retireAll();
        }
    }

    /** The pool notes the next files to close at its first eviction. One that is used after that must stay open. */
    @Test
    void aFileThatIsUsedAllTheTimeIsNeverClosed() throws IOException {
        int limit = 64;
        Path path = Files.createFile(folder.resolve("file"));
        FilePool pool = new FilePool(limit);
        for (int i = 0; i < 4 * limit; i++) {
            idle.add(new PooledFile(pool, path, Set.of(StandardOpenOption.READ), failure -> {}));
        }
        try {
            for (PooledFile file : idle.subList(0, limit + 1)) {
                file.use(FileChannel::size);
            }
            PooledFile busy = idle.get(5); // among the oldest that are still open
            FileChannel channel = busy.use(open -> open);
            for (PooledFile file : idle.subList(limit + 1, idle.size())) {
                file.use(FileChannel::size);
                assertSame(channel, busy.use(open -> open));
                assertTrue(pool.openFiles() <= limit, () -> pool.openFiles() + " files are open");
            }
        } finally {
            retireAll();
        }
    }

    private void fillAllButOnePlace() throws IOException {
        Path path = Files.createFile(folder.resolve("file"));
        for (int i = 0; i < POOLS; i++) {
            FilePool pool = new FilePool(LIMIT);
            pools.add(pool);
            for (List<PooledFile> files : List.of(idle, first, second)) {
                files.add(new PooledFile(pool, path, Set.of(StandardOpenOption.READ), failure -> {}));
            }
            idle.getLast().use(FileChannel::size);
        }
    }

    /** Uses each file at the same time as the other thread uses its file in the same pool. */
    private static boolean useEach(List<PooledFile> files, AtomicInteger arrivals) throws IOException {
        for (int i = 0; i < files.size(); i++) {
            arrivals.incrementAndGet();
            while (arrivals.get() < 2 * (i + 1)) {
                Thread.onSpinWait();
            }
            files.get(i).use(FileChannel::size);
        }
        return true;
    }

    private void retireAll() throws IOException {
        for (List<PooledFile> files : List.of(idle, first, second)) {
            for (PooledFile file : files) {
                file.retire();
            }
        }
    }
}
