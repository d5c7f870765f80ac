package io.gokafka.common.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class MemoryAccountTest {
    /** The pool has 1,280 bytes, and each budget keeps 30. */
    private final MemoryAccount account = new MemoryAccount(3840);

    private final MemoryBudget first = account.pooled("first", 1000);
    private final MemoryBudget second = account.pooled("second", 1000);

    @Test
    void pooledBudgetsShareThePoolAndEachKeepsASmallShare() {
        assertFalse(first.tryTake(1001));
        assertTrue(first.tryTake(1000));
        assertFalse(second.tryTake(281));
        assertTrue(second.tryTake(280));
        assertEquals(30, account.pooled("third", 1000).available());
        assertEquals(1000, account.separate("writes", 1000).available());
    }

    @Test
    void anEmptyBudgetGrantsOneReservationOfAnySize() {
        Reservation large = first.reserve(5000);
        assertEquals(
                ErrorCode.OVERLOADED,
                assertThrows(RequestException.class, () -> first.reserve(1, Duration.ZERO))
                        .code());
        large.shrinkTo(10);
        assertEquals(
                new MemoryAccount.Usage("first", true, 10, 1000, 1),
                account.usage().getFirst());
        large.close();
        large.close();
        assertEquals(0, first.used());
    }

    @Test
    @Timeout(60)
    void aWaitingReservationIsNotPassedAndGetsWhatAnotherBudgetGivesBack() {
        Reservation other = first.reserve(1000);
        second.add(100);
        CompletableFuture<Reservation> waiting = CompletableFuture.supplyAsync(
                () -> second.reserve(500, Duration.ofHours(1)), Thread::startVirtualThread);
        while (!second.hasWaiters()) {
            Thread.onSpinWait();
        }
        assertThrows(RequestException.class, () -> second.reserve(1, Duration.ZERO));
        other.close();
        try (var _ = waiting.join()) {
            assertEquals(600, second.used());
        }
    }
}
