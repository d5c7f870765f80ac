package io.gokafka.broker.feature.share;

import static io.gokafka.api.request.AcknowledgeType.ACCEPT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gokafka.api.request.ShareFetch;
import io.gokafka.broker.identity.Applicant.Member;
import io.gokafka.broker.partition.replica.HandoverGate;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Members that fetch as Kafka's clients do, on an unordered queue. */
final class PacedMemberTest extends QueueFixture {
    private final Member kafka = new Member("kafka").using(ShareFetch.AcquireMode.BATCH_OPTIMIZED);

    @Test
    void aBatchIsHandedOutInDoublingParts() {
        produce("a", "b", "c", "d", "e", "f", "g", "h");
        assertEquals(List.of("a#1"), kafka.receive(500));
        kafka.acknowledge(0, ACCEPT);
        assertEquals(List.of("b#1", "c#1"), kafka.receive(500));
        kafka.acknowledge(1, ACCEPT, ACCEPT);
        assertEquals(List.of("d#1", "e#1", "f#1", "g#1"), kafka.receive(500));
    }

    @Test
    void aMemberThatHasLeftTheGroupGetsNoAllowance() {
        produce("a", "b", "c");
        kafka.receive(500);
        kafka.acknowledge(0, ACCEPT);
        assertEquals(2, kafka.receive(500).size());
        world.passForGroups(Duration.ofSeconds(30));
        assertEquals(List.of("b#2", "c#2"), texts(Await.result(bob.fetch(9, LONG))));
    }

    @Test
    void aHandoverWaitsForAMembersJobs() {
        produce("a", "b");
        kafka.receive(500);
        assertFalse(world.group(TOPIC, 0).listener().isReadyToHandBack());
        HandoverGate gate = world.hosted.find(TOPIC, 0).orElseThrow().replica().handoverGate();
        gate.closeForGood();
        assertEquals(List.of(), bob.receive(1));
        kafka.acknowledge(0, ACCEPT);
        Await.until("the gate is free", () -> !gate.isBusy());
    }
}
