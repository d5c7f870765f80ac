package io.gokafka.harness.check;

import static io.gokafka.harness.check.TransactionStory.T0;

import org.junit.jupiter.api.Test;

class ProducersGoOnTest {
    private final TransactionStory story = new TransactionStory();

    @Test
    void raisedEpochOfAnIdempotentProducerIsFoundEvenDuringAFault() {
        story.fault(true).writes(1, T0).raisesEpoch(1).breaks("producersGoOn");
    }

    @Test
    void recordThatWasGivenUpDuringAFaultExplainsARaisedEpoch() {
        story.fault(true).givesUp(1, T0).raisesEpoch(1).holds();
    }

    @Test
    void recordThatWasGivenUpWithoutAFaultExplainsNothing() {
        story.givesUp(1, T0).raisesEpoch(1).breaks("producersGoOn");
    }

    @Test
    void recordThatWasGivenUpExplainsOneRaisedEpochOnly() {
        story.fault(true).givesUp(1, T0).raisesEpoch(1).raisesEpoch(1).breaks("producersGoOn");
    }

    @Test
    void gapOfATimedOutTransactionExplainsARaisedEpochInALaterOne() {
        story.takesOver(1).begins(1).waits(10).givesUp(1, T0).aborts(1);
        story.begins(1).waits(3).raisesEpoch(1).holds();
    }

    @Test
    void recordOfAnotherProducerExplainsNothing() {
        story.fault(true).givesUp(2, T0).raisesEpoch(1).breaks("producersGoOn");
    }

    @Test
    void fatalErrorOfAnIdempotentProducerIsAlwaysFound() {
        story.fault(true).givesUp(1, T0).hasFatalError(1, true).breaks("producersGoOn");
    }

    @Test
    void fencingWithoutAFaultIsFound() {
        story.takesOver(1).waits(20).begins(1).waits(3).hasFatalError(1, true).breaks("producersGoOn");
    }

    @Test
    void raisedEpochOfATransactionalProducerWithoutAFaultIsFound() {
        story.takesOver(1).begins(1).raisesEpoch(1).breaks("producersGoOn");
    }

    @Test
    void transactionThatOutlivesItsTimeoutMayBeFenced() {
        story.takesOver(1).begins(1).waits(10).hasFatalError(1, true).holds();
    }

    @Test
    void transactionThatMeetsAFaultMayBeFenced() {
        story.takesOver(1)
                .begins(1)
                .fault(true)
                .fault(false)
                .hasFatalError(1, true)
                .holds();
    }

    @Test
    void faultThatEndedLongAgoExplainsNothing() {
        story.fault(true)
                .fault(false)
                .waits(11)
                .takesOver(1)
                .begins(1)
                .hasFatalError(1, true)
                .breaks("producersGoOn");
    }

    @Test
    void abortMayFailWhenAFaultHasKeptEveryRecordOut() {
        story.takesOver(1)
                .begins(1)
                .fault(true)
                .givesUp(1, T0)
                .hasFatalError(1, false)
                .holds();
    }

    @Test
    void abortOfATransactionWithAStoredRecordMayNotFail() {
        story.takesOver(1).begins(1).writes(1, T0).fault(true).givesUp(1, T0);
        story.hasFatalError(1, false).aborts(1).breaks("producersGoOn");
    }

    @Test
    void recordOfAnEarlierTransactionExplainsNoFailedAbort() {
        story.takesOver(1).begins(1).fault(true).givesUp(1, T0).aborts(1);
        story.begins(1).hasFatalError(1, false).breaks("producersGoOn");
    }

    @Test
    void gapOfAnEarlierTransactionExplainsARefusedSequence() {
        story.takesOver(1).begins(1).fault(true).givesUp(1, T0).aborts(1);
        story.begins(1).failsForItsSequence(1).holds();
    }

    @Test
    void refusedSequenceWithoutAGapIsFound() {
        story.takesOver(1).begins(1).fault(true).failsForItsSequence(1).breaks("producersGoOn");
    }

    @Test
    void raisedEpochClosesTheGap() {
        story.takesOver(1).begins(1).fault(true).givesUp(1, T0).aborts(1).raisesEpoch(1);
        story.begins(1).failsForItsSequence(1).breaks("producersGoOn");
    }

    @Test
    void noFaultExplainsAnotherFatalErrorThanFencing() {
        story.takesOver(1)
                .begins(1)
                .fault(true)
                .waits(10)
                .hasFatalError(1, false)
                .breaks("producersGoOn");
    }
}
