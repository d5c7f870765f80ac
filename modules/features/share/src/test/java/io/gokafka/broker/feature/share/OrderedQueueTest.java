package io.gokafka.broker.feature.share;

import static io.gokafka.api.request.AcknowledgeType.ACCEPT;
import static io.gokafka.api.request.AcknowledgeType.REJECT;
import static io.gokafka.api.request.AcknowledgeType.RELEASE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.record.Compression;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.request.AcknowledgeType;
import io.gokafka.api.request.CloseShareSession;
import io.gokafka.api.request.DeleteRecords;
import io.gokafka.api.request.ShareFetch;
import io.gokafka.api.request.SharedPartition;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.broker.identity.Applicant.Member;
import io.gokafka.broker.partition.replica.HandoverGate;
import io.gokafka.common.request.ListShareStates;
import io.gokafka.tck.consensus.Await;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A queue that is ordered by key, from its requests to its logs. A job's value begins with its key. */
final class OrderedQueueTest extends QueueFixture {
    @BeforeEach
    void order() {
        configure("share.ordering.mode", "key");
    }

    @Test
    void aKeyWaitsThroughRetriesWhileOtherKeysPassAndWaitingCostsNoDelivery() {
        configure("share.retry.backoff.ms", "60000");
        jobs("a1", "a2", "b1", "b2");
        assertEquals(List.of("a1#1", "b1#1"), all(ann));
        ann.acknowledge(0, RELEASE);
        ann.acknowledge(2, ACCEPT);
        assertEquals(List.of("b2#1"), all(bob));
        bob.acknowledge(3, ACCEPT);
        world.passForGroups(Duration.ofSeconds(60));
        assertEquals(List.of("a1#2"), all(bob));
        bob.acknowledge(0, REJECT);
        assertEquals(List.of("a2#1"), all(ann));
    }

    @Test
    void jobsWithoutAKeyHaveNoOrder() {
        produce("x", "y", "z");
        assertEquals(List.of("x#1", "y#1", "z#1"), all(ann));
    }

    @Test
    void anAnswerHasOnlyTheAcquiredJobsOfACompressedBatch() {
        String[] texts = IntStream.range(0, 100).mapToObj(i -> i % 2 + "=" + i).toArray(String[]::new);
        world.produce(TOPIC, 0, TestBatches.compressed(TestBatches.keyed(TestBatches.TIME, texts), Compression.GZIP));
        for (int i = 0; i < 4; i++) {
            ShareFetch.Result answer = Await.result(ann.fetch(1, LONG));
            ByteBuffer bytes = answer.partitions().getFirst().records().toBuffer();
            assertEquals(1, RecordBatches.in(bytes).iterator().next().recordCount());
            assertEquals(List.of(i + "#1"), texts(answer));
            ann.acknowledge(i, ACCEPT);
        }
    }

    @Test
    void aBurstOfOneKeyHoldsUpNoOtherKey() {
        for (int i = 0; i < 3; i++) {
            jobs(Collections.nCopies(15_000, "a").toArray(String[]::new));
        }
        jobs("b1");
        assertEquals(List.of("a#1"), ann.receive(9));
        assertEquals(List.of("b1#1"), texts(Await.result(bob.fetch(9, LONG))));
        ann.acknowledge(0, ACCEPT);
        assertEquals(45_000, stats().lag());
    }

    @Test
    void aSlowWorkerGetsOneJobOfAllItsPartitionsAndEachPartitionInTurn() {
        world.createTopic("wide", 4);
        List<SharedPartition> partitions = IntStream.range(0, 4)
                .mapToObj(i -> new SharedPartition("wide", i))
                .toList();
        Member slow = new Member("slow", partitions);
        assertEquals(List.of(), slow.receive(500));
        for (int i = 0; i < 4; i++) {
            world.produce("wide", i, TestBatches.keyed(TestBatches.TIME, "a=a" + i, "b=b" + i));
        }
        List<String> received = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            received.addAll(slow.receive(500));
            world.passForGroups(Duration.ofSeconds(3));
        }
        Collections.sort(received);
        assertEquals(List.of("a0#1", "a1#1", "a2#1", "a3#1"), received);
    }

    @Test
    void aNewLeaderKeepsAHeldKeyUntilItsLockEnds() {
        jobs("a1", "a2", "b1");
        assertEquals(List.of("a1#1"), ann.receive(1));
        changeLeader();
        assertEquals(List.of("b1#1"), all(bob));
        bob.acknowledge(2, ACCEPT);
        world.passForGroups(Duration.ofSeconds(33));
        assertEquals(List.of("a1#1"), all(bob));
    }

    @Test
    void aRenewalIsStored() {
        jobs("a1");
        ann.receive(1);
        long first = dueTime();
        configure("share.record.lock.duration.ms", "60000");
        assertEquals(Optional.empty(), ann.acknowledge(0, AcknowledgeType.RENEW));
        assertTrue(dueTime() > first + 20_000);
    }

    @Test
    void locksOutliveABrokenConnectionAndAChangeOfVoters() {
        jobs("a1", "a2");
        ann.receive(1);
        ask(new CloseShareSession(GROUP, "ann"));
        world.group(TOPIC, 0).beginChangeOfVoters();
        world.group(TOPIC, 0).endChangeOfVoters();
        assertEquals(List.of(), all(bob));
        Member again = new Member("ann");
        assertEquals(List.of(), all(again));
        assertEquals(Optional.empty(), again.acknowledge(0, ACCEPT));
        assertEquals(List.of("a2#1"), all(bob));
    }

    @Test
    void aPlannedHandoverWaitsForHeldJobsAndNoFurtherJobLeaves() {
        jobs("a1", "b1");
        ann.receive(1);
        HandoverGate gate = world.hosted.find(TOPIC, 0).orElseThrow().replica().handoverGate();
        assertFalse(world.group(TOPIC, 0).listener().isReadyToHandBack());
        gate.closeForGood();
        assertEquals(List.of(), all(bob));
        ann.acknowledge(0, ACCEPT);
        Await.until("the gate is free", () -> !gate.isBusy());
    }

    @Test
    void deletedJobsExpireAndAHeldOneKeepsItsKey() {
        jobs("a1", "a2", "b1", "b2", "a3");
        ann.receive(1);
        ask(new DeleteRecords(TOPIC, 0, 3, LONG));
        assertEquals(List.of("b2#1"), texts(Await.result(bob.fetch(9, LONG))));
        assertEquals(List.of(), all(bob));
        ann.acknowledge(0, ACCEPT);
        assertEquals(List.of("a3#1"), all(bob));
        assertEquals(2, stats().expired());
    }

    @Test
    void aDeletedJobEndsItsBackoff() {
        configure("share.retry.backoff.ms", "60000");
        jobs("a1", "a2");
        ann.receive(1);
        ann.acknowledge(0, RELEASE);

        ask(new DeleteRecords(TOPIC, 0, 1, LONG));

        assertEquals(List.of("a2#1"), texts(Await.result(bob.fetch(9, LONG))));
    }

    @Test
    void aJobThatIsReturnedUnseenDuringAHandoverIsNotLockedForTheNextLeader() {
        jobs("a1");
        ann.receive(1);
        assertTrue(dueTime() > 0);
        world.hosted.find(TOPIC, 0).orElseThrow().replica().handoverGate().closeForGood();

        ann.giveBack(0);

        assertEquals(0, dueTime());
    }

    @Test
    void aLoadedQueueFollowsAChangeOfTheMode() {
        jobs("a1", "a2", "a3");
        ann.receive(9);
        ann.acknowledge(0, ACCEPT);
        configure("share.ordering.mode", "none");
        assertEquals(List.of("a2#1", "a3#1"), texts(Await.result(bob.fetch(9, LONG))));
        bob.acknowledge(1, RELEASE, RELEASE);
        configure("share.ordering.mode", "key");
        assertEquals(List.of("a2#2"), texts(Await.result(ann.fetch(9, LONG))));
    }

    private long dueTime() {
        return ask(new ListShareStates(GROUP))
                .states()
                .getFirst()
                .ranges()
                .getFirst()
                .dueTime();
    }

    private void jobs(String... values) {
        String[] texts =
                Stream.of(values).map(value -> value.charAt(0) + "=" + value).toArray(String[]::new);
        world.produce(TOPIC, 0, TestBatches.keyed(TestBatches.TIME, texts));
    }

    private static List<String> all(Member member) {
        return Stream.generate(() -> member.receive(9))
                .takeWhile(some -> !some.isEmpty())
                .flatMap(List::stream)
                .toList();
    }
}
