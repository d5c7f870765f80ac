package io.gokafka.broker.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.consensus.GroupStatus;
import io.gokafka.api.consensus.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class LeadershipHandoverTest {
    private static final BrokerId SELF = new BrokerId("self");
    private static final BrokerId AHEAD = new BrokerId("ahead");
    private static final BrokerId BEHIND = new BrokerId("behind");
    private static final Role LEADER = new Role.Leader(1, SELF, 1);

    private final AtomicLong nanos = new AtomicLong();
    private Set<BrokerId> reachable = Set.of(SELF, AHEAD, BEHIND);

    /** A group in which each transfer takes a second. */
    private final class Scripted {
        private final List<BrokerId> tried = new ArrayList<>();
        private final Predicate<BrokerId> takesOver;
        private Role role = LEADER;
        /** For how many looks the group has no leader after a failed transfer. */
        private int electionLooks;

        Scripted(Predicate<BrokerId> takesOver) {
            this.takesOver = takesOver;
        }

        Optional<GroupStatus> status() {
            Role now = !tried.isEmpty() && electionLooks-- > 0 ? new Role.Follower(2, Optional.empty()) : role;
            return Optional.of(new GroupStatus(now, List.of(SELF, BEHIND, AHEAD), 9, 9, Map.of(AHEAD, 9L, BEHIND, 8L)));
        }

        CompletableFuture<Void> transfer(BrokerId target) {
            tried.add(target);
            nanos.addAndGet(Duration.ofSeconds(1).toNanos());
            if (!takesOver.test(target)) {
                return CompletableFuture.failedFuture(new ConsensusException.Refused("no answer", null));
            }
            role = new Role.Follower(2, Optional.of(target));
            return CompletableFuture.completedFuture(null);
        }
    }

    private void handOver(Scripted... groups) throws InterruptedException {
        new LeadershipHandover(SELF, () -> reachable, nanos::get)
                .run(
                        Stream.of(groups)
                                .map(each -> new LeadershipHandover.Group(each::status, each::transfer, _ -> false))
                                .toList(),
                        Duration.ofSeconds(5));
    }

    @Test
    void theOtherFollowerTakesOverAfterTheElectionThatAPausedFollowerHasCaused() throws InterruptedException {
        Scripted group = new Scripted(BEHIND::equals);
        group.electionLooks = 2;
        handOver(group);

        assertEquals(List.of(AHEAD, BEHIND), group.tried);
    }

    @Test
    void fewTransfersBeginInEachPass() throws InterruptedException {
        List<Long> passOfTransfer = new ArrayList<>();
        AtomicLong passes = new AtomicLong();
        List<LeadershipHandover.Group> groups = Stream.generate(
                        () -> new Scripted(_ -> passOfTransfer.add(passes.get())))
                .limit(6)
                .map(each -> new LeadershipHandover.Group(each::status, each::transfer, _ -> false))
                .toList();
        Supplier<Set<BrokerId>> onceInEachPass = () -> {
            passes.incrementAndGet();
            return reachable;
        };
        new LeadershipHandover(SELF, onceInEachPass, nanos::get).run(groups, Duration.ofMinutes(1));
        assertEquals(List.of(1L, 1L, 1L, 1L, 2L, 2L), passOfTransfer);
    }

    @Test
    void followersAreTriedInTurnUntilTheTimeIsUp() throws InterruptedException {
        Scripted group = new Scripted(_ -> false);
        handOver(group);

        assertEquals(List.of(AHEAD, BEHIND, AHEAD, BEHIND, AHEAD), group.tried);
    }

    @Test
    void theWaitEndsWhenTheFollowersAreGone() throws InterruptedException {
        Scripted group = new Scripted(_ -> {
            reachable = Set.of(SELF);
            return false;
        });
        handOver(group);

        assertEquals(List.of(AHEAD), group.tried);
    }

    @Test
    void aLeadershipThatReturnsDuringTheWaitIsHandedOverAgain() throws InterruptedException {
        Scripted quick = new Scripted(_ -> true);
        Scripted slow = new Scripted(target -> {
            quick.role = LEADER;
            return target.equals(BEHIND);
        });
        handOver(quick, slow);

        assertEquals(Optional.of(BEHIND), quick.role.leader());
    }

    @Test
    void anUnreachableFollowerIsNotTried() throws InterruptedException {
        reachable = Set.of(SELF, BEHIND);
        Scripted group = new Scripted(_ -> true);
        handOver(group);

        assertEquals(List.of(BEHIND), group.tried);
    }

    @Test
    void aLeadershipThatKeepsReturningIsHandedOverOnlyTwice() throws InterruptedException {
        Scripted returning = new Scripted(_ -> true);
        Scripted stuck = new Scripted(_ -> {
            returning.role = LEADER;
            nanos.addAndGet(-Duration.ofMillis(750).toNanos());
            return false;
        });

        handOver(returning, stuck);

        assertEquals(2, returning.tried.size());
    }
}
