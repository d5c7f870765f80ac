package io.gokafka.broker.feature.share;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.ShareGroupHeartbeat;
import io.gokafka.api.request.SharedPartition;
import io.gokafka.broker.thread.Worker;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Partitions whose member does not fetch. */
final class QueueStallTest extends QueueFixture {
    @Test
    void anotherMemberHasThePartitionOfAStalledMemberBeforeTheLockEnds() {
        addPartition();
        assignment("ann");
        Member other = new Member("bob", new SharedPartition(TOPIC, 1));
        assertEquals(List.of(1), assignment("bob"));
        assertEquals(List.of(0), assignment("ann"));
        produce("a");
        assertEquals(List.of("a#1"), ann.receive(1));
        assertEquals(List.of(), other.receive(1));

        world.passForGroups(Duration.ofSeconds(23));
        Await.until("bob has both partitions", () -> assignment("bob").equals(List.of(0, 1)));
        assertEquals(List.of(0), assignment("ann"), "a partition without records has not stalled");
        world.passForGroups(Duration.ofSeconds(7));
        assertEquals(List.of("a#2"), texts(Await.result(bob.fetch(1, LONG))));
    }

    @Test
    void recordsThatNobodyFetchesGetAnotherMember() {
        joinBoth();
        assertEquals(List.of(), ann.receive(1));
        produce("a");
        world.passForGroups(Duration.ofSeconds(23));
        Await.until("bob has both partitions", () -> assignment("bob").equals(List.of(0, 1)));
    }

    @Test
    void aPartitionThatNobodyHasFetchedInTheLeadersTermGetsAnotherMember() {
        joinBoth();
        produce("a");
        assertEquals(List.of("a#1"), ann.receive(1));
        changeLeader();
        passUntilBobHasBothPartitions();
        assertEquals(List.of("a#1"), bob.receive(1));
    }

    @Test
    void aPartitionThatNobodyHasEverFetchedGetsAnotherMember() {
        joinBoth();
        assertEquals(List.of(), new Member("bob", new SharedPartition(TOPIC, 1)).receive(1));
        produce("a");
        passUntilBobHasBothPartitions();
        assertEquals(List.of("a#1"), bob.receive(1));
    }

    private void addPartition() {
        ask(new CreatePartitions(TOPIC, 2, List.of(), false));
    }

    private void joinBoth() {
        addPartition();
        assignment("ann");
        assertEquals(List.of(1), assignment("bob"));
    }

    /** Ann stays a member. {@link GroupProgressTest} checks the times. */
    private void passUntilBobHasBothPartitions() {
        Await.until("bob has both partitions", () -> {
            world.passForGroups(Duration.ofSeconds(1));
            jobs.forEach(Worker::wake);
            return assignment("ann").contains(0) && assignment("bob").equals(List.of(0, 1));
        });
    }

    /** Joins, or joins again, because that answer always has the member's partitions. */
    private List<Integer> assignment(String member) {
        return ask(new ShareGroupHeartbeat(
                        GROUP, member, ShareGroupHeartbeat.JOIN, Optional.of(List.of(TOPIC)), Optional.empty()))
                .assignment()
                .orElseThrow()
                .stream()
                .map(TopicPartition::partition)
                .toList();
    }
}
