package io.gokafka.broker.feature.share;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.AlterShareOffsets;
import io.gokafka.api.request.ReportLeaders;
import io.gokafka.api.request.ShareState;
import io.gokafka.broker.fake.BrokerWorld;
import io.gokafka.common.request.ListShareStates;
import io.gokafka.common.request.WriteShareStates;
import io.gokafka.tck.consensus.Await;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The group is at offset 3, and the log that wins an unclean election ends at offset 1. */
final class QueueRecoveryTest extends QueueFixture {
    @Test
    void aGroupThatHadFinishedLostRecordsGetsTheNewRecords() {
        produce("a");
        assertEquals(List.of("a#1"), bob.receive(1));
        ShareState state = ask(new ListShareStates(GROUP)).states().getFirst();
        List<ShareState.Range> finished = List.of(new ShareState.Range(0, 2, ShareState.Stage.FINISHED, 1, 0));
        ask(new WriteShareStates(
                List.of(new WriteShareStates.Write(state.key(), state.epoch(), state.term(), finished, 0, 0, 0, 0))));
        assertEquals(3, ask(new ListShareStates(GROUP)).states().getFirst().startOffset());
        recoverAndProduce();
        assertEquals(List.of("b#1", "c#1", "d#1"), received());
    }

    @Test
    void aGroupThatWasResetBeforeTheElectionGetsTheNewRecords() {
        produce("a");
        reset();
        recoverAndProduce();
        assertEquals(List.of("b#1", "c#1", "d#1"), received());
    }

    @Test
    void aResetAfterTheElectionHolds() {
        produce("a");
        recoverAndProduce();
        reset();
        assertEquals(List.of("d#1"), received());
    }

    private void recoverAndProduce() {
        world.group(TOPIC, 0).recover();
        produce("b", "c", "d");
    }

    private void reset() {
        reportLeader();
        ask(new AlterShareOffsets(GROUP, Map.of(new TopicPartition(TOPIC, 0), 3L)));
    }

    private List<String> received() {
        return texts(Await.result(ann.fetch(10, LONG)));
    }

    private UUID topicId() {
        return world.metadata.image().topic(TOPIC).orElseThrow().id();
    }

    private void reportLeader() {
        long term = world.group(TOPIC, 0).status().role().term();
        Await.result(world.metadata.reportLeaders(
                new ReportLeaders(BrokerWorld.SELF, List.of(new ReportLeaders.Led(topicId(), 0, term)))));
    }
}
