package io.gokafka.broker.feature.transaction;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Pauses a coordinator's commits while a backup records the ends of all logs. A hold only makes the backup likely to succeed, and its
 * correctness rests on {@link TransactionsState#commits}. So a hold may end at any time, and needs no record.
 *
 * <p>Threading: thread-safe and non-blocking.
 */
final class CommitHold {
    /** The longest that a failed or abandoned backup can delay producers. */
    static final Duration MAX_HOLD = Duration.ofSeconds(3);

    private record Hold(UUID id, CompletableFuture<Void> ended) {}

    private record Commit(CompletableFuture<Void> decided) {}

    private final Set<Commit> running = new HashSet<>();
    private @Nullable Hold hold;

    /** Runs a commit now, or when the hold ends. */
    <T> CompletableFuture<T> pass(Supplier<CompletableFuture<T>> commit) {
        Commit passing = new Commit(new CompletableFuture<>());
        return enter(passing).thenCompose(_ -> commit.get()).whenComplete((_, _) -> leave(passing));
    }

    /** A commit that has waited for one hold does not wait for the next. */
    private synchronized CompletableFuture<Void> enter(Commit commit) {
        running.add(commit);
        return hold == null ? CompletableFuture.completedFuture(null) : hold.ended();
    }

    private void leave(Commit commit) {
        synchronized (this) {
            running.remove(commit);
        }
        commit.decided().complete(null);
    }

    /** Begins a hold, replacing any other. Completes once the commits that were already admitted are decided. */
    CompletableFuture<Void> begin(UUID id) {
        Hold next = new Hold(
                id, new CompletableFuture<Void>().completeOnTimeout(null, MAX_HOLD.toNanos(), TimeUnit.NANOSECONDS));
        Hold before;
        CompletableFuture<?>[] passed;
        synchronized (this) {
            before = hold;
            hold = next;
            passed = running.stream().map(Commit::decided).toArray(CompletableFuture<?>[]::new);
        }
        if (before != null) {
            before.ended().complete(null);
        }
        return CompletableFuture.allOf(passed);
    }

    /** Ends a hold, unless another has replaced it. */
    void end(UUID id) {
        Hold current;
        synchronized (this) {
            current = hold;
        }
        if (current != null && current.id().equals(id)) {
            current.ended().complete(null);
        }
    }
}
