package io.gokafka.broker.lifecycle;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.GroupStatus;
import io.gokafka.broker.partition.Replica;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Gives up the lead of partitions before a broker stops, so that clients need not wait for an election. A failed transfer is repeated with the next
 * follower until the time is up.
 *
 * <p>Threading: for one thread.
 */
final class LeadershipHandover {
    private static final long PASS_NANOS = Duration.ofMillis(50).toNanos();

    /** A leadership that keeps returning comes from a broker that stops too. */
    private static final int MAX_HANDOVERS = 2;

    /** A few elections take milliseconds, but a hundred at once hold up their writes for a second. */
    private static final int TRANSFERS_A_PASS = 4;

    /** A broker with many leaderships begins more transfers in each pass, so that all begin within these passes. */
    private static final int MOST_PASSES = 40;

    /** What a handover needs of a {@link Replica}. */
    record Group(
            Supplier<Optional<GroupStatus>> status,
            Function<BrokerId, CompletableFuture<Void>> transfer,
            Predicate<BrokerId> isEvicted) {}

    private final BrokerId self;
    private final Supplier<Set<BrokerId>> reachable;
    private final LongSupplier nanos;
    private long transfersAPass;
    private long transfersLeft;

    LeadershipHandover(BrokerId self, Supplier<Set<BrokerId>> reachable, LongSupplier nanos) {
        this.self = self;
        this.reachable = reachable;
        this.nanos = nanos;
    }

    /**
     * A leadership that comes to this broker during the wait is handed over too. Such a leadership does not prolong the wait for further ones,
     * because brokers that stop together would pass their partitions around until the time is up.
     */
    void run(List<Group> groups, Duration atMost) throws InterruptedException {
        long deadline = nanos.getAsLong() + atMost.toNanos();
        long led = groups.stream()
                .flatMap(group -> group.status().get().stream())
                .filter(GroupStatus::isLeader)
                .count();
        long passes = Math.clamp(atMost.toNanos() / 4 / PASS_NANOS, 1, MOST_PASSES);
        transfersAPass = Math.max(TRANSFERS_A_PASS, Math.ceilDiv(led, passes));
        List<Handover> all = groups.stream().map(Handover::new).toList();
        List<Handover> pending = advance(all);
        Set<Handover> initial = new HashSet<>(pending);
        while (!pending.isEmpty() && deadline - nanos.getAsLong() > 0) {
            await(pending, Math.min(PASS_NANOS, deadline - nanos.getAsLong()));
            pending = advance(initial.isEmpty() ? pending : all);
            initial.retainAll(new HashSet<>(pending));
        }
    }

    /** Returns the handovers that go on. */
    private List<Handover> advance(List<Handover> handovers) {
        Set<BrokerId> inReach = reachable.get();
        transfersLeft = transfersAPass;
        List<Handover> pending = new ArrayList<>();
        for (Handover handover : handovers) {
            if (handover.advance(inReach)) {
                pending.add(handover);
            }
        }
        return pending;
    }

    /** Only the success of all transfers ends the wait early, so a transfer that fails at once makes no busy loop. */
    private static void await(List<Handover> pending, long timeoutNanos) throws InterruptedException {
        CountDownLatch succeeded = new CountDownLatch(1);
        CompletableFuture<?>[] transfers =
                pending.stream().flatMap(each -> each.transfer.stream()).toArray(CompletableFuture<?>[]::new);
        var _ = CompletableFuture.allOf(transfers).thenRun(succeeded::countDown);
        var _ = succeeded.await(timeoutNanos, TimeUnit.NANOSECONDS);
    }

    /** The handover of one group. */
    private final class Handover {
        private final Group group;
        private final Map<BrokerId, Integer> attempts = new HashMap<>();
        private Optional<CompletableFuture<Void>> transfer = Optional.empty();

        private int finished;

        Handover(Group group) {
            this.group = group;
        }

        /** Begins a transfer if one is due. Returns whether the broker should wait for this group. */
        boolean advance(Set<BrokerId> inReach) {
            if (finished == MAX_HANDOVERS) {
                return false;
            }
            boolean goesOn = transfer.map(
                            last -> !last.isDone() || (last.isCompletedExceptionally() && attempt(inReach)))
                    .orElseGet(() -> attempt(inReach));
            if (!goesOn && transfer.isPresent()) {
                transfer = Optional.empty();
                finished++;
            }
            return goesOn;
        }

        private boolean attempt(Set<BrokerId> inReach) {
            GroupStatus status = group.status().get().orElse(null);
            if (status == null || (!status.isLeader() && transfer.isEmpty())) {
                return false;
            }
            List<BrokerId> followers = status.voters().stream()
                    .filter(voter -> !voter.equals(self) && inReach.contains(voter))
                    .toList();
            if (followers.isEmpty() || followers.size() + 1 <= status.voters().size() / 2) {
                return false; // no election can succeed
            }
            if (!status.isLeader()) {
                return status.role()
                        .leader()
                        .isEmpty(); // the election after a failed transfer may need this broker's vote
            }
            if (transfer.isEmpty() && --transfersLeft < 0) {
                return true; // in a later pass
            }
            BrokerId successor = successor(followers, status);
            attempts.merge(successor, 1, Integer::sum);
            transfer = Optional.of(group.transfer().apply(successor));
            return true;
        }

        /** Of the followers that were tried least often, the one with the most of the log. Drained and suspect followers come last. */
        private BrokerId successor(List<BrokerId> followers, GroupStatus status) {
            return followers.stream()
                    .min(Comparator.<BrokerId>comparingInt(follower -> attempts.getOrDefault(follower, 0))
                            .thenComparing(follower -> group.isEvicted().test(follower))
                            .thenComparingLong(follower -> -status.matchIndex().getOrDefault(follower, -1L)))
                    .orElseThrow();
        }
    }
}
