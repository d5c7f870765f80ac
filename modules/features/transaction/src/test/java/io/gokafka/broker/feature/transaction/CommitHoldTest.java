package io.gokafka.broker.feature.transaction;

import static io.gokafka.broker.feature.transaction.CoordinatorWorld.FIRST;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.common.request.HoldCommits;
import io.gokafka.tck.consensus.Await;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class CommitHoldTest {
    private static final UUID HOLD = new UUID(1, 1);

    private final CoordinatorWorld world = new CoordinatorWorld();
    private final ProducerIdentity producer = world.init();

    @BeforeEach
    void beginTransaction() {
        var _ = world.join(producer, FIRST);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private CompletableFuture<HoldCommits.Result> ask(boolean releases) {
        return world.coordinator.hold(new HoldCommits(0, HOLD, releases));
    }

    @Test
    void aCommitWaitsForTheRelease() {
        HoldCommits.Result held = Await.result(ask(false));
        CompletableFuture<ProducerIdentity> commit = world.ends(producer, true, true);

        assertEquals(held, Await.result(ask(true)));
        var _ = Await.result(commit);
        assertNotEquals(held, Await.result(ask(true)));
    }

    @Test
    void anAbortDoesNotSpoilTheHold() {
        HoldCommits.Result held = Await.result(ask(false));
        var _ = Await.result(world.ends(producer, false, true));
        assertEquals(held, Await.result(ask(true)));
    }

    @Test
    void aHoldIsAnsweredOnlyWhenEarlierCommitsHaveTheirMarkers() {
        world.partitions.refuse(FIRST);
        var _ = Await.result(world.ends(producer, true, true));
        CompletableFuture<HoldCommits.Result> hold = ask(false);
        int refused = world.partitions.refused.size();
        Await.until("the marker is refused again", () -> world.partitions.refused.size() > refused + 1);
        assertFalse(hold.isDone() && !hold.isCompletedExceptionally());

        world.partitions.accept(FIRST);
        var _ = Await.result(ask(false));
        assertFalse(world.partitions.taken.isEmpty());
    }

    @Test
    @Tag("ci")
    void aForgottenHoldEndsByItselfAndTheBackupLearnsOfTheCommit() {
        HoldCommits.Result held = Await.result(ask(false));
        var _ = Await.result(world.ends(producer, true, true));
        assertNotEquals(held, Await.result(ask(true)));
    }
}
