package io.gokafka.broker.feature.management.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Session;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class CallLimiterTest {
    private static final Duration MOMENT = Duration.ofNanos(1);

    private final CallLimiter turns = new CallLimiter(2, 2, Duration.ZERO);

    @Test
    void throttledCallsLeaveTheirSlotsToOtherUsers() throws InterruptedException {
        CallLimiter.Permit ann = turns.take("ann");
        CallLimiter.Permit bob = turns.take("bob");
        assertThrows(RequestException.class, () -> turns.take("bank"));

        ann.await(MOMENT);
        ann.await(MOMENT);
        bob.await(MOMENT);
        CallLimiter.Permit bank = turns.take("bank");
        var _ = turns.take("mail");
        assertEquals(
                ErrorCode.OVERLOADED,
                assertThrows(RequestException.class, () -> bank.await(MOMENT)).code());

        ann.close();
        assertThrows(RequestException.class, () -> turns.take("ann"), "a throttled call frees no second slot");
        bank.await(MOMENT);
        turns.take("ann").close();
    }

    @Test
    void theLargestHolderIsRefusedFirst() throws InterruptedException {
        Slots slots = new Slots(32);
        assertEquals(30, takeAll(slots, "shop"));
        assertEquals(1, takeAll(slots, "bank"));
        assertEquals(1, takeAll(slots, "mail"));
        assertEquals(2, takeAll(new Slots(2), Session.ANONYMOUS.user()));
    }

    @Test
    void aUserDoesNotWaitBehindAllCallsOfAnotherUser() {
        Slots slots = new Slots(1);
        for (int i = 0; i < 50; i++) {
            var _ = slots.enqueue("shop");
        }
        CountDownLatch bank = slots.enqueue("bank");
        slots.release("shop");
        slots.release("shop");
        assertEquals(0, bank.getCount());
    }

    @Test
    void anInterruptedCallKeepsNoSlot() throws InterruptedException {
        Slots slots = new Slots(1);
        Thread.currentThread().interrupt();
        assertThrows(InterruptedException.class, () -> slots.acquire("shop", Duration.ZERO));
        assertEquals(1, takeAll(slots, "bank"));
    }

    private static int takeAll(Slots slots, String user) throws InterruptedException {
        int count = 0;
        while (slots.acquire(user, Duration.ZERO)) {
            count++;
        }
        return count;
    }
}
