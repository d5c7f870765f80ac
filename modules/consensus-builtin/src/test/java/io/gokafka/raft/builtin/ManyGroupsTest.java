package io.gokafka.raft.builtin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Elections of many groups at once, on a slow disk that they share. */
class ManyGroupsTest {
    private static final int GROUPS = 150;

    /** Else each round makes the votes of another one worthless, the disk has ever more to write, and there is never a leader. */
    @Test
    void everyReplicaVotesOnceHoweverSlowTheDiskIs() {
        Crowd crowd = new Crowd(Duration.ofMillis(200), Duration.ofNanos(20_000)).open(GROUPS, Duration.ofMillis(2));
        Duration created = crowd.untilAllAreLed(Duration.ofSeconds(30));
        assertTrue(created.toSeconds() < 5, "created in " + created);
        crowd.pass(Duration.ofSeconds(3));
        assertEquals(3 * GROUPS, crowd.takeVotes(), "votes of new groups");
        crowd.kill(Crowd.BROKERS.getFirst());
        Duration killed = crowd.untilAllAreLed(Duration.ofSeconds(30));
        assertTrue(killed.toSeconds() < 3, "led again after " + killed);
        assertEquals(2 * GROUPS / 3, crowd.takeVotes(), "votes of groups that lost their leader");
    }

    /** Answers take longer than an election waits at other times. Each question that is repeated would make them later still. */
    @Test
    @Tag("ci")
    void busyBrokersAskEachQuestionOnceWhenOneDies() {
        int groups = 600;
        Crowd crowd = new Crowd(Duration.ofMillis(1), Duration.ofMillis(1)).open(groups, Duration.ofMillis(20));
        var _ = crowd.untilAllAreLed(Duration.ofSeconds(60));
        crowd.pass(Duration.ofSeconds(10));
        var _ = crowd.takeQuestions();
        crowd.kill(Crowd.BROKERS.getFirst());
        var _ = crowd.untilAllAreLed(Duration.ofSeconds(30));
        assertEquals(
                2 * groups / 3, crowd.takeQuestions(), "a pre-vote and a vote for each group that lost its leader");
    }
}
