package io.gokafka.harness.check;

import static io.gokafka.harness.check.Story.value;
import static io.gokafka.harness.history.Event.Mode.ALL;
import static io.gokafka.harness.history.Event.Mode.IDEMPOTENT;
import static io.gokafka.harness.history.Event.Mode.ONCE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.TopicPartition;
import io.gokafka.harness.history.Event;
import io.gokafka.harness.history.ReplicaLog;
import io.gokafka.harness.history.Value;
import org.junit.jupiter.api.Test;

class NoDuplicatesTest {
    private static final String RULE = "noDuplicates";

    @Test
    void readersMaySeeARecordAgainAtItsOffset() {
        new Story()
                .sends(IDEMPOTENT, 0)
                .begins("r", 0)
                .reads("r", 0, value(IDEMPOTENT, 0))
                .begins("r", 0)
                .reads("r", 0, value(IDEMPOTENT, 0))
                .reads("s", 0, value(IDEMPOTENT, 0))
                .isTold(IDEMPOTENT, 0, 0)
                .ends(0, value(IDEMPOTENT, 0))
                .holds();
    }

    @Test
    void othersMayBeThereTwice() {
        new Story()
                .sends(ALL, 0)
                .reads("r", 0, value(ALL, 0))
                .reads("r", 1, value(ALL, 0))
                .ends(0, value(ALL, 0), value(ALL, 0))
                .holds();
    }

    @Test
    void recreatedTopicMayHoldAtAnotherOffsetWhatTheFirstOneHeld() {
        new Story()
                .sends(IDEMPOTENT, 0)
                .reads("r", 7, value(IDEMPOTENT, 0))
                .topicIsDeleted()
                .isTold(IDEMPOTENT, 0, 0)
                .reads("r", 0, value(IDEMPOTENT, 0))
                .ends(0, value(IDEMPOTENT, 0))
                .holds();
    }

    @Test
    void secondCopyInTheFinalLogIsFound() {
        new Story()
                .sends(IDEMPOTENT, 0)
                .isTold(IDEMPOTENT, 0, 0)
                .ends(0, value(IDEMPOTENT, 0), value(IDEMPOTENT, 0))
                .breaksOnly(RULE);
    }

    @Test
    void secondCopyOfWhatWasSentOnceIsFound() {
        new Story()
                .sends(ONCE, 0)
                .isTold(ONCE, 0, 0)
                .ends(0, value(ONCE, 0), value(ONCE, 0))
                .breaksOnly(RULE);
    }

    @Test
    void secondCopyOfUnknownOutcomeIsFound() {
        new Story()
                .sends(IDEMPOTENT, 0)
                .mayHaveFailed(IDEMPOTENT, 0)
                .ends(0, value(IDEMPOTENT, 0), value(IDEMPOTENT, 0))
                .breaksOnly(RULE);
    }

    @Test
    void kafkasProducerMayRepeatInANewEpochWhatHadNoAnswerAtADeliveryTimeout() {
        Story story = withEpochs(repeated(3, Story.T0, true), 1);
        story.holds();
        assertEquals(1, story.run().judge().excusedDuplicates());
        assertTrue(story.run().report().contains("Duplicates excused after a delivery timeout: 1\n"));
    }

    @Test
    void secondCopyInTheSameEpochIsFoundAfterADeliveryTimeout() {
        withEpochs(repeated(3, Story.T0, true), 0).breaksOnly(RULE);
    }

    @Test
    void secondCopyInANewEpochIsFoundWithoutADeliveryTimeoutAtThatTime() {
        withEpochs(repeated(1, Story.T0, true), 1).breaksOnly(RULE);
        withEpochs(repeated(5, Story.T0, true), 1).breaksOnly(RULE);
    }

    @Test
    void secondCopyIsFoundAfterAnotherFailureWithAnUnknownOutcome() {
        withEpochs(repeated(3, Story.T0, false), 1).breaksOnly(RULE);
    }

    @Test
    void secondCopyIsFoundAfterADeliveryTimeoutOnAnotherPartition() {
        withEpochs(repeated(3, Story.T1, true), 1).breaks(RULE);
    }

    @Test
    void secondCopyIsFoundWhenNoLogShowsItsEpoch() {
        repeated(3, Story.T0, true).hasRetention().breaksOnly(RULE);
    }

    /** A value is sent at time 2, acknowledged at time 4, and stored twice. An earlier value of the producer fails at {@code failedAt}. */
    private static Story repeated(long failedAt, TopicPartition failedOn, boolean expired) {
        String producer = "producer-kafka-1";
        Value givenUp = value(IDEMPOTENT, 0);
        Value twice = value(IDEMPOTENT, 1);
        return new Story()
                .add(new Event.Sent(0, producer, failedOn, givenUp, 0, IDEMPOTENT))
                .add(new Event.Sent(2, producer, Story.T0, twice, 1, IDEMPOTENT))
                .add(new Event.Failed(failedAt, producer, failedOn, givenUp, false, expired, "no answer"))
                .add(new Event.Acknowledged(4, producer, Story.T0, twice, 1))
                .reads("r", 0, twice)
                .reads("r", 1, twice)
                .ends(0, twice, twice);
    }

    private static Story withEpochs(Story story, int secondEpoch) {
        return story.replica(
                "node1",
                3,
                new ReplicaLog.Entry(1, 0, 1, 1, 7, 100, false, (short) 0),
                new ReplicaLog.Entry(2, 1, 2, 1, 8, 100, false, (short) secondEpoch));
    }

    @Test
    void secondCopyThatOnlyReadersSawIsFound() {
        new Story()
                .sends(IDEMPOTENT, 0)
                .reads("r", 3, value(IDEMPOTENT, 0))
                .reads("s", 4, value(IDEMPOTENT, 0))
                .hasRetention()
                .ends(9)
                .breaksOnly(RULE);
    }

    @Test
    void copyBeforeTheStartAndOneAfterItAreFound() {
        new Story()
                .sends(IDEMPOTENT, 0)
                .reads("r", 3, value(IDEMPOTENT, 0))
                .hasRetention()
                .ends(9, value(IDEMPOTENT, 0))
                .breaksOnly(RULE);
    }

    @Test
    void readElsewhereThanAcknowledgedIsFoundInDeletedTopicsToo() {
        new Story()
                .sends(IDEMPOTENT, 0)
                .isTold(IDEMPOTENT, 0, 2)
                .reads("r", 3, value(IDEMPOTENT, 0))
                .topicIsDeleted()
                .breaksOnly(RULE);
    }
}
