package io.gokafka.broker.lifecycle;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.config.ConfigException;
import io.gokafka.broker.request.RequestRouter;
import io.gokafka.tck.consensus.Await;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

final class RunningBrokerTest {
    private final Closer parts = new Closer();
    private final RunningBroker broker = new RunningBroker(
            new BrokerInfo(new BrokerId("b"), 1, Map.of(), true),
            Path.of("data"),
            parts,
            new RequestRouter(() -> false));

    /** As the command does that runs it: SIGTERM may come while it starts. */
    @Test
    void oneThatIsStoppedBeforeItIsReadyHasEndedAndNotFailed() {
        CompletableFuture<Object> readyOrEnded = CompletableFuture.anyOf(broker.ready(), broker.terminated());
        broker.close();
        assertFalse(readyOrEnded.isCompletedExceptionally());
        assertTrue(broker.terminated().isDone() && !broker.terminated().isCompletedExceptionally());
        assertTrue(broker.ready().isCancelled(), "it never became ready");
    }

    /** Else the start fails on a closed log, and the operator reads of that instead of the refusal. */
    @Test
    void refusalDuringTheStartClosesNothingBeforeTheStartHasEnded() {
        CompletableFuture<Void> closed = parts.add("log", new Part()).closed;
        broker.refuse(new ConfigException("fenced"));
        assertThrows(TimeoutException.class, () -> closed.get(100, TimeUnit.MILLISECONDS));

        broker.startEnded();
        Await.result(closed);
    }

    private static final class Part implements AutoCloseable {
        private final CompletableFuture<Void> closed = new CompletableFuture<>();

        @Override
        public void close() {
            closed.complete(null);
        }
    }

    /** Else whatever looks after the process starts it again. */
    @Test
    void oneThatTheClusterHasLetGoEndsWithoutAFault() {
        broker.retire("it was removed");
        Await.result(broker.terminated());
    }
}
