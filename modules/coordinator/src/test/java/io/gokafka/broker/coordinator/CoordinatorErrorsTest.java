package io.gokafka.broker.coordinator;

import static io.gokafka.broker.coordinator.LedPartition.code;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.tck.consensus.Await;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

final class CoordinatorErrorsTest {
    private final CoordinatorErrors errors = new CoordinatorErrors("ask another broker");

    @Test
    void aRefusalThatIsThrownFailsTheFutureWithAPrintableMessage() {
        CompletableFuture<Void> answer = errors.translate(() -> {
            throw new RequestException(ErrorCode.INVALID_REQUEST, "key 'a\nb'");
        });
        assertEquals(ErrorCode.INVALID_REQUEST, code(answer));
        assertEquals("key 'a\\u000ab'", message(answer));
    }

    @Test
    void notLeaderBecomesNotCoordinator() {
        CompletableFuture<Void> answer = failing(new RequestException(ErrorCode.NOT_LEADER, "no leader here"));
        assertEquals(ErrorCode.NOT_COORDINATOR, code(answer));
        assertEquals("ask another broker", message(answer));
    }

    /** {@code NOT_COORDINATOR} would promise that nothing was done. */
    @Test
    void anUnknownOutcomeStaysUnknown() {
        assertEquals(ErrorCode.INDETERMINATE, code(failing(new RequestException(ErrorCode.INDETERMINATE, "lost"))));
    }

    @Test
    void aDefectIsPassedOn() {
        RuntimeException defect = new IllegalStateException("a defect");
        assertSame(defect, Await.failure(failing(defect)));
    }

    private CompletableFuture<Void> failing(RuntimeException why) {
        return errors.translate(() -> CompletableFuture.failedFuture(new CompletionException(why)));
    }

    private static String message(CompletableFuture<?> failed) {
        return ((RequestException) Await.failure(failed)).failure().message();
    }
}
