package io.gokafka.broker.metadata.control;

import static io.gokafka.broker.metadata.Records.id;
import static io.gokafka.broker.metadata.Records.ids;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.Metadata;
import io.gokafka.broker.metadata.Records;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class VoterViewsTest {

    private static final BrokerId LEAVING = id("c");

    private final VoterViews views = new VoterViews();

    private void says(String asked, Optional<String> leader, String... voters) {
        Metadata.Partition partition = new Metadata.Partition(0, leader.map(Records::id), 1, ids(voters), ids(voters));
        views.add(id(asked), List.of(new Metadata.Topic("t", Records.uuid(1), 2, Map.of(), List.of(partition), 0)));
    }

    @Test
    void aBrokerMayVoteUntilThePartitionsLeaderHasAnswered() {
        says("a", Optional.of("b"), "a", "b");
        assertTrue(views.mayVote(LEAVING));

        says("b", Optional.of("b"), "a", "b");
        assertFalse(views.mayVote(LEAVING));
    }

    @Test
    void aBrokerMayVoteWhenTheLeaderChangedBetweenTwoAnswers() {
        says("a", Optional.of("b"), "a", "b");
        says("b", Optional.of("a"), "a", "b");

        assertTrue(views.mayVote(LEAVING));
    }

    @Test
    void withoutALeaderTheReplicasSayWhoVotes() {
        says("a", Optional.of("b"), "a", "b");
        says("b", Optional.empty(), "a", "b");
        assertFalse(views.mayVote(LEAVING));

        says("d", Optional.empty(), "a", "b", "c");
        assertTrue(views.mayVote(LEAVING));
    }
}
