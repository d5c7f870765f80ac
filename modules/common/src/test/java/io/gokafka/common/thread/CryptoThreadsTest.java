package io.gokafka.common.thread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class CryptoThreadsTest {
    private final CryptoThreads threads = new CryptoThreads("tests", 1, 1);

    @Test
    void taskOfAVirtualThreadRunsOnAPlatformThread() {
        CompletableFuture<Thread> worker =
                CompletableFuture.supplyAsync(() -> threads.call(Thread::currentThread), Thread::startVirtualThread);
        assertFalse(worker.join().isVirtual());
    }

    @Test
    void callerGetsWhatTheTaskThrows() {
        RuntimeException thrown = new IllegalArgumentException();
        assertSame(
                thrown,
                assertThrows(
                        RuntimeException.class,
                        () -> threads.call(() -> {
                            throw thrown;
                        })));
    }

    @Test
    void fullQueueRefusesWithARetriableError() {
        CompletableFuture<Boolean> release = new CompletableFuture<>();
        threads.execute(release::join);
        threads.execute(release::join);
        try {
            assertEquals(
                    ErrorCode.OVERLOADED,
                    assertThrows(RequestException.class, () -> threads.call(() -> 1))
                            .code());
        } finally {
            release.complete(true);
        }
    }
}
