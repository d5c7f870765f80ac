package io.gokafka.storage.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SharedSyncTest {
    private final AtomicInteger syncs = new AtomicInteger();
    private final CountDownLatch firstMayEnd = new CountDownLatch(1);
    private final CountDownLatch firstHasBegun = new CountDownLatch(1);

    /** Blocks the first sync until the other callers are waiting for the second. */
    private List<CompletableFuture<Void>> together(SharedSync sync, int others) throws InterruptedException {
        List<CompletableFuture<Void>> calls = new ArrayList<>(List.of(run(sync)));
        firstHasBegun.await();
        for (int i = 0; i < others; i++) {
            calls.add(run(sync));
        }
        while (sync.waiting() < others) {
            Thread.onSpinWait();
        }
        firstMayEnd.countDown();
        return calls;
    }

    private static CompletableFuture<Void> run(SharedSync sync) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        sync.run();
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    }
                },
                Thread::startVirtualThread);
    }

    private int number() {
        int number = syncs.incrementAndGet();
        if (number == 1) {
            firstHasBegun.countDown();
            try {
                firstMayEnd.await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
        return number;
    }

    @Test
    void thoseWhoComeWhileOneRunsShareTheNext() throws InterruptedException {
        together(new SharedSync(this::number), 10).forEach(CompletableFuture::join);
        assertEquals(2, syncs.get());
    }

    /** The kernel reports the error only once, so a third sync would succeed. */
    @Test
    void allWhoShareOneThatFailsAreTold() throws InterruptedException {
        SharedSync sync = new SharedSync(() -> {
            if (number() == 2) {
                throw new IOException("Input/output error");
            }
        });
        List<CompletableFuture<Void>> calls = together(sync, 10);
        calls.removeFirst().join();
        for (CompletableFuture<Void> call : calls) {
            assertThrows(CompletionException.class, call::join);
        }
        assertEquals(2, syncs.get());
    }
}
