package io.gokafka.transport.grpc.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("replaces the default handler for uncaught exceptions")
class ClientThreadsTest {
    @Test
    void aCallThatOutlivesTheClientPrintsNoStackTraceButOtherFailuresDo() throws Exception {
        List<Throwable> reported = new CopyOnWriteArrayList<>();
        Thread.UncaughtExceptionHandler original = Thread.getDefaultUncaughtExceptionHandler();
        Thread.setDefaultUncaughtExceptionHandler((_, failure) -> reported.add(failure));
        try {
            IllegalStateException bug = new IllegalStateException();
            runAfterClose(threads -> threads.sockets().execute(() -> {}));
            runAfterClose(_ -> {
                throw bug;
            });
            assertEquals(List.of(bug), reported);
        } finally {
            Thread.setDefaultUncaughtExceptionHandler(original);
        }
    }

    private static void runAfterClose(Consumer<ClientThreads> task) throws Exception {
        CompletableFuture<Thread> started = new CompletableFuture<>();
        CompletableFuture<Void> closed = new CompletableFuture<>();
        try (ClientThreads threads = new ClientThreads()) {
            threads.answers().execute(() -> {
                started.complete(Thread.currentThread());
                closed.join();
                task.accept(threads);
            });
        }
        closed.complete(null);
        started.get().join();
    }
}
