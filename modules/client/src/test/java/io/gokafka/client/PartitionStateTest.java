package io.gokafka.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.TopicPartition;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PartitionStateTest {
    private final PartitionState state = new PartitionState(new TopicPartition("t", 0), new StartRule.Earliest());

    @Test
    void offsetCountsAsSoughtOnlyUntilSomethingIsReadThere() {
        state.seek(5);
        state.add(new FetchedChunk(List.of(), 5, 0));
        state.recheck();
        assertEquals(Optional.of(new StartRule.Recheck(5, true)), state.rule());
        state.seek(5);
        state.add(new FetchedChunk(List.of(), 10, 100));
        state.recheck();
        assertEquals(Optional.of(new StartRule.Recheck(10, false)), state.rule());
    }
}
