package io.gokafka.broker.coordinator;

import static io.gokafka.broker.coordinator.LedPartition.code;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.fake.MemoryDisk;
import io.gokafka.tck.consensus.Await;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class DeciderTest {
    private final LedPartition led = new LedPartition(new MemoryDisk());
    private final List<String> events = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        led.close();
    }

    private <T> CoordinatorResult<T> watched(CoordinatorResult<T> result) {
        return result.whenSettled(failure -> events.add(failure.isEmpty() ? "stands" : "failed"))
                .then(answer -> {
                    events.add("action");
                    return CompletableFuture.completedFuture(answer);
                });
    }

    private CompletableFuture<Integer> increment() {
        return led.counters.decider.decide("a", state -> watched(state.increment("a")));
    }

    @Test
    void nothingFollowsADecisionBeforeItsCommit() {
        led.raft.holdCommits();
        CompletableFuture<Integer> answer = increment();
        led.awaitStateThread();
        assertEquals(List.of(), events);
        assertFalse(answer.isDone());

        led.raft.commit();
        assertEquals(1, Await.result(answer));
        assertEquals(List.of("stands", "action"), events);
    }

    @Test
    void aDecisionWithAnUnknownOutcomeTellsItsListenerAndRunsNoAction() {
        led.raft.holdCommits();
        CompletableFuture<Integer> answer = increment();
        led.awaitStateThread();
        led.raft.follow(Optional.empty());

        assertEquals(ErrorCode.INDETERMINATE, code(answer));
        assertEquals(List.of("failed"), events);
    }

    @Test
    void aReplacedLeaderRunsNoActionOfADecisionWithoutRecords() {
        led.raft.becomeStale();
        assertEquals(
                ErrorCode.NOT_LEADER,
                code(led.counters.decider.decide("a", _ -> watched(CoordinatorResult.unchanged(0)))));
        assertEquals(List.of("failed"), events);
    }

    @Test
    void aReplacedLeaderGivesAnAnswerThatNeedsNoConfirmation() {
        led.raft.becomeStale();
        CoordinatorResult<Integer> harmless = CoordinatorResult.unchanged(7).unconfirmed();
        CompletableFuture<Integer> answer = led.counters.decider.decide("a", _ -> watched(harmless));
        assertEquals(7, Await.result(answer));
    }

    @Test
    void recordsWaitForTheirCommitEvenWhenNoConfirmationIsAskedFor() {
        led.raft.holdCommits();
        CompletableFuture<Integer> answer = led.counters.decider.decide(
                "a", state -> watched(state.increment("a")).unconfirmed());
        led.awaitStateThread();
        assertEquals(List.of(), events);

        led.raft.commit();
        assertEquals(1, Await.result(answer));
        assertEquals(List.of("stands", "action"), events);
    }

    @Test
    void aRefusalReachesTheCaller() {
        assertEquals(ErrorCode.INVALID_REQUEST, code(led.counters.decider.decide("a", _ -> {
            throw new RequestException(ErrorCode.INVALID_REQUEST, "no");
        })));
    }

    @Test
    void anAnswerThatWaitsDoesNotHoldUpItsKey() {
        CompletableFuture<String> later = new CompletableFuture<>();
        CompletableFuture<String> answer =
                led.counters.decider.decide("a", state -> state.increment("a").then(_ -> later));
        assertEquals(2, Await.result(increment()));
        assertFalse(answer.isDone());

        later.complete("now");
        assertEquals("now", Await.result(answer));
    }
}
