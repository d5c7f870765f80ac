package io.gokafka.broker.hosting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.broker.hosting.ChangePace.Kind;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ChangePaceTest {
    private record Begun(Kind kind, CompletableFuture<Void> end) {}

    private final ChangePace pace = new ChangePace(Duration.ofMillis(1), Duration.ofHours(1));
    private final List<Begun> begun = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        pace.close();
        begun.forEach(each -> each.end().complete(null));
    }

    private void submit(Kind kind, int count) {
        for (int i = 0; i < count; i++) {
            var _ = pace.submit(kind, () -> {
                CompletableFuture<Void> end = new CompletableFuture<>();
                begun.add(new Begun(kind, end));
                return end;
            });
        }
    }

    private void awaitBegun(int count) {
        Await.until(count + " changes have begun", () -> begun.size() >= count);
        assertEquals(count, begun.size());
    }

    @Test
    void aFewMovesRunAtATimeAndARepairGetsTheNextSlot() {
        submit(Kind.MOVE, 300);
        awaitBegun(ChangePace.SLOTS);
        submit(Kind.REPAIR, 1);

        begun.getFirst().end().complete(null);

        awaitBegun(ChangePace.SLOTS + 1);
        assertEquals(Kind.REPAIR, begun.getLast().kind());
    }

    @Test
    void handoversWaitNeitherForMovesNorForSlowHandovers() {
        submit(Kind.MOVE, 300);
        submit(Kind.HANDOVER, 100);
        awaitBegun(ChangePace.SLOTS + 100);
    }

    @Test
    void aChangeThatThrowsFreesItsSlot() {
        for (int i = 0; i <= ChangePace.SLOTS; i++) {
            assertInstanceOf(IllegalStateException.class, Await.failure(pace.submit(Kind.MOVE, () -> {
                throw new IllegalStateException();
            })));
        }
    }

    @Test
    void aPauseHoldsChangesBackAndEndsByItself() throws InterruptedException {
        Duration pause = Duration.ofMillis(200);
        long before = System.nanoTime();
        pace.pause(pause);
        submit(Kind.MOVE, 1);
        awaitBegun(1);
        assertTrue(System.nanoTime() - before >= pause.toNanos());
    }
}
