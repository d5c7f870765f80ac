package io.gokafka.broker.feature.group;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.coordinator.CoordinatorResult;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.GroupRecord;
import io.gokafka.broker.feature.group.state.GroupsState;
import io.gokafka.broker.feature.group.state.Outcome;
import io.gokafka.broker.text.Printable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Keeps workers out of a share group while its ordering mode changes. The fence is replicated, so it survives a
 * coordinator failover. The new coordinator cannot know when the old one finishes, so it lifts the fence after {@link #INHERITED_FOR}, or as soon as
 * a change has run through it. That happens after a graceful handover, because the broker that took the request retries it.
 *
 * <p>Threading: thread-safe; nothing blocks.
 */
final class OrderingFence {
    static final Duration INHERITED_FOR = Duration.ofSeconds(30);

    private static final System.Logger LOG = System.getLogger(OrderingFence.class.getName());

    private final GroupWriter writer;
    private final CoordinatorClock clock;

    /** The number of changes that this coordinator is running, by group. */
    private final Map<String, Integer> running = new ConcurrentHashMap<>();

    /** When to lift the stored fences that no running change owns. */
    private final Map<String, Long> deadlines = new ConcurrentHashMap<>();

    OrderingFence(GroupWriter writer, CoordinatorClock clock) {
        this.writer = writer;
        this.clock = clock;
    }

    boolean isUp(GroupsState state, String name) {
        return running.containsKey(name) || state.fenced().contains(name);
    }

    /**
     * Runs a change behind the fence. If the coordinator moves meanwhile, this fails with {@code NOT_COORDINATOR} so that the caller repeats the
     * change there, or with {@code INDETERMINATE} if a worker may have been admitted.
     *
     * @param checkNoWorkers rejects the change by throwing
     */
    <T> CompletableFuture<T> around(
            String name, Consumer<Group> checkNoWorkers, Supplier<CompletableFuture<T>> change) {
        long holdsUntil = clock.deadline(INHERITED_FOR);
        running.merge(name, 1, Integer::sum);
        CompletableFuture<T> changed = decide(name, state -> {
                    checkNoWorkers.accept(state.group(name));
                    deadlines.remove(name);
                    return List.of(new GroupRecord.Fence(name, true));
                })
                .thenCompose(_ -> change.get())
                .thenCompose(done -> confirm(name, checkNoWorkers, holdsUntil).thenApply(_ -> done));
        // A fence that cannot be lifted here expires instead.
        return changed.handle((_, _) -> running.computeIfPresent(name, (_, count) -> count == 1 ? null : count - 1))
                .thenCompose(_ -> liftIf(name, () -> !running.containsKey(name)).exceptionally(_ -> false))
                .thenCompose(_ -> changed);
    }

    private CompletableFuture<Boolean> confirm(String name, Consumer<Group> checkNoWorkers, long holdsUntil) {
        return decide(name, state -> {
                    checkNoWorkers.accept(state.group(name));
                    return List.of();
                })
                .exceptionally(_ -> {
                    throw clock.isPast(holdsUntil)
                            ? new RequestException(
                                    ErrorCode.INDETERMINATE,
                                    "share.ordering.mode was saved, but the coordinator for " + name
                                            + " changed in the meantime. A worker that was joining may have received jobs in the old mode; all later jobs use the new one")
                            : new RequestException(
                                    ErrorCode.NOT_COORDINATOR,
                                    "the coordinator for " + name + " changed; repeat the request");
                });
    }

    /** The groups whose inherited fences have expired. Call on the state's thread. */
    List<String> overdue(GroupsState state) {
        deadlines.keySet().retainAll(state.fenced());
        return state.fenced().stream().filter(this::isOverdue).toList();
    }

    /** Lifts an overdue fence, unless a change has started since. */
    CompletableFuture<Boolean> expire(String name) {
        return liftIf(name, () -> isOverdue(name));
    }

    void onLeadership() {
        deadlines.clear();
    }

    private boolean isOverdue(String name) {
        return !running.containsKey(name) && clock.isPast(deadlines.computeIfAbsent(name, this::inherit));
    }

    private long inherit(String name) {
        LOG.log(
                System.Logger.Level.INFO,
                "Share group {0} admits no workers for up to {1} s, because a change of its ordering was interrupted",
                Printable.text(name),
                INHERITED_FOR.toSeconds());
        return clock.deadline(INHERITED_FOR);
    }

    private CompletableFuture<Boolean> liftIf(String name, BooleanSupplier condition) {
        return decide(
                name,
                state -> state.fenced().contains(name) && condition.getAsBoolean()
                        ? List.of(new GroupRecord.Fence(name, false))
                        : List.of());
    }

    /** Skips the limits on groups, because a fence creates no group and must always be liftable. */
    private CompletableFuture<Boolean> decide(String name, Function<GroupsState, List<GroupRecord>> rule) {
        return writer.decider()
                .decide(
                        name,
                        state -> CoordinatorResult.of(
                                new Outcome<>(rule.apply(state), true)
                                        .toDecision()
                                        .records(),
                                true));
    }
}
