package io.gokafka.broker.feature.share;

import static io.gokafka.api.request.AcknowledgeType.ACCEPT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.AlterShareOffsets;
import io.gokafka.api.request.DeleteGroup;
import io.gokafka.api.request.DeleteShareOffsets;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.ShareFetch;
import io.gokafka.api.request.ShareGroupHeartbeat;
import io.gokafka.api.request.ShareState;
import io.gokafka.broker.thread.Worker;
import io.gokafka.common.request.ListShareStates;
import io.gokafka.common.request.OpenShareState;
import io.gokafka.common.request.ResetShareStates;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Resets and deletions of offsets. */
final class QueueOffsetsTest extends QueueFixture {
    @Test
    void aResetHoldsForTheNextSessionAndFencesOldLocks() {
        produce("a", "b", "c");
        ann.receive(3);
        ann.acknowledge(0, ACCEPT, ACCEPT);
        reset(1);
        assertEquals(2, stats().lag());
        assertEquals(Optional.of(ErrorCode.INVALID_RECORD_STATE), ann.acknowledge(2, ACCEPT));
        assertEquals(List.of("b#1", "c#1"), ann.receive(9));
        reset(0);
        assertEquals(List.of("a#1", "b#1", "c#1"), bob.receive(9));
    }

    @Test
    void aLeaderThatMissedAResetLearnsOfItFromItsNextWrite() {
        produce("a");
        ann.receive(1);
        UUID topic = world.metadata.image().topic(TOPIC).orElseThrow().id();
        ask(new ResetShareStates(GROUP, List.of(new ResetShareStates.Start(topic, 0, 0)), List.of(), false));
        assertEquals(Optional.of(ErrorCode.FENCED_STATE_EPOCH), ann.acknowledge(0, ACCEPT));
    }

    @Test
    void offsetsChangeOnlyWhileTheGroupIsEmpty() {
        TopicPartition missing = new TopicPartition(TOPIC, 7);
        assertEquals(
                Set.of(missing),
                ask(new AlterShareOffsets(GROUP, Map.of(missing, 0L)))
                        .failures()
                        .keySet());
        reset(0);
        assertEquals(
                Set.of("other"),
                ask(new DeleteShareOffsets(GROUP, List.of(TOPIC, "other")))
                        .failures()
                        .keySet());
        assertEquals(List.of(), ask(new ListShareStates(GROUP)).states());

        ask(new ShareGroupHeartbeat(GROUP, "ann", 0, Optional.of(List.of(TOPIC)), Optional.empty()));
        assertRefused(ErrorCode.GROUP_NOT_EMPTY, new AlterShareOffsets(GROUP, Map.of()));
        assertRefused(ErrorCode.GROUP_NOT_EMPTY, new DeleteShareOffsets(GROUP, List.of(TOPIC)));
    }

    @Test
    void aDeletedGroupLeavesNoStateAndGetsNoRecords() {
        produce("a");
        ann.receive(1);
        ask(new DeleteGroup(GROUP));
        assertEquals(List.of(), ask(new ListShareStates(GROUP)).states());
        ShareFetch.PartitionResult result =
                Await.result(bob.fetch(1, LONG)).partitions().getFirst();
        assertEquals(Optional.of(ErrorCode.UNKNOWN_GROUP), result.failure().map(Failure::code));
    }

    @Test
    void theStatesOfDeletedTopicsAndOfMissingGroupsAreForgotten() {
        reset(0);
        world.createTopic("kept", 1);
        UUID kept = world.metadata.image().topic("kept").orElseThrow().id();
        ask(new OpenShareState(new ShareState.Key("gone", kept, 0), 1, OptionalLong.of(0)));
        ask(new OpenShareState(new ShareState.Key(GROUP, kept, 0), 1, OptionalLong.of(0)));
        ask(new DeleteTopic(TOPIC));
        world.passForGroups(Duration.ofMinutes(10));
        Await.until("one state is left", () -> {
            jobs.forEach(Worker::wake);
            return ask(new ListShareStates("gone")).states().isEmpty()
                    && ask(new ListShareStates(GROUP)).states().size() == 1;
        });
        assertEquals(
                kept, ask(new ListShareStates(GROUP)).states().getFirst().key().topicId());
    }

    private void reset(long offset) {
        assertEquals(
                Map.of(),
                ask(new AlterShareOffsets(GROUP, Map.of(new TopicPartition(TOPIC, 0), offset)))
                        .failures());
    }
}
