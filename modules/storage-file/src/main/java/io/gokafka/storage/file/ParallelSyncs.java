package io.gokafka.storage.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/** Fsyncs the files of many logs in parallel, because a disk can serve concurrent fsyncs with a single cache flush. */
final class ParallelSyncs {
    private static final int LOGS_PER_THREAD = 16;
    private static final int MAX_THREADS = 16;

    /** The action to run for each log. */
    interface Action<T> {
        void run(T log) throws IOException;
    }

    private ParallelSyncs() {}

    /** The number of threads worth using; at least 1. */
    static int threadsFor(int logs) {
        return Math.clamp(logs / LOGS_PER_THREAD, 1, MAX_THREADS);
    }

    /** Waits until no action is running, then returns or throws one of the failures. After a failure, some logs may have been skipped. */
    static <T> void forEach(Collection<T> logs, Action<T> action) throws IOException {
        Queue<T> left = new ConcurrentLinkedQueue<>(logs);
        try {
            CompletableFuture.allOf(Stream.generate(() ->
                                    CompletableFuture.runAsync(() -> drain(left, action), Thread::startVirtualThread))
                            .limit(threadsFor(logs.size()))
                            .toArray(CompletableFuture<?>[]::new))
                    .join();
        } catch (CompletionException e) {
            switch (e.getCause()) {
                case UncheckedIOException failure -> throw failure.getCause();
                case RuntimeException failure -> throw failure;
                case Error failure -> throw failure;
                case null, default -> throw e;
            }
        }
    }

    private static <T> void drain(Queue<T> left, Action<T> action) {
        try {
            for (T log = left.poll(); log != null; log = left.poll()) {
                action.run(log);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
