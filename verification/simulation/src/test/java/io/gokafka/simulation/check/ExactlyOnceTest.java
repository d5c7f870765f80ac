package io.gokafka.simulation.check;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.TopicPartition;
import io.gokafka.simulation.check.Transaction.Outcome;
import io.gokafka.simulation.invariant.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Each test begins with a history that holds, and then breaks one rule. */
class ExactlyOnceTest {
    private static final TopicPartition IN = new TopicPartition("in", 0);
    private static final TopicPartition OUT = new TopicPartition("out", 0);

    private final ClientHistory history = new ClientHistory();
    private final List<Stored> in = new ArrayList<>();
    private final List<Stored> out = new ArrayList<>();
    private long committedOffset;

    @Test
    void aRecordIsStoredTwice() {
        Sent sent = history.write("p", IN);
        store(in, sent);
        breaks("stored twice", () -> store(in, sent));
    }

    @Test
    void anAcknowledgedRecordIsLostOrMoved() {
        Sent sent = history.write("p", IN);
        breaks("has lost it", () -> sent.acknowledged(0));
        store(in, sent);
        breaks("acknowledged at offset 1", () -> sent.acknowledged(1));
    }

    @Test
    void aRecordOvertakesAnother() {
        Sent first = history.write("p", IN);
        store(in, history.write("p", IN));
        breaks("overtaken", () -> store(in, first));
    }

    @Test
    void anAbortedTransactionIsVisible() {
        Sent sent = history.begin("t").write(OUT);
        breaks("never committed", () -> store(out, sent));
    }

    @Test
    void aCommittedTransactionIsNotVisible() {
        Transaction transaction = history.begin("t");
        var _ = transaction.write(OUT);
        breaks("get only []", () -> transaction.outcome(Outcome.COMMITTED));
    }

    @Test
    void aTransactionWithAnUnknownOutcomeIsHalfVisible() {
        Transaction transaction = history.begin("t");
        var _ = transaction.write(IN);
        Sent credit = transaction.write(OUT);
        transaction.outcome(Outcome.UNKNOWN);
        breaks("get only", () -> store(out, credit));
    }

    @Test
    void anAbortedOffsetTakesEffect() {
        Transaction transaction = history.begin("t");
        var _ = transaction.write(OUT);
        breaks("has taken effect", () -> history.fetchedOffset(transaction.number()));
    }

    @Test
    void theOffsetOfACommittedTransactionIsLost() {
        Transaction transaction = history.begin("t");
        transaction.commitsItsNumberFor(IN);
        store(out, transaction.write(OUT));
        transaction.outcome(Outcome.UNKNOWN);
        history.finalOffset("t", IN, transaction.number());
        breaks("the last commit had 1", () -> history.finalOffset("t", IN, 0));
    }

    @Test
    void aReaderSkipsARecord() {
        store(in, history.write("p", IN));
        store(in, history.write("p", IN));
        breaks("a reader of", () -> history.read(IN, in.subList(1, 2)));
    }

    @Test
    void anInputIsSkipped() {
        store(in, history.write("p", IN));
        breaks("are []", () -> committedOffset = 1);
    }

    @Test
    void anInputIsProcessedTwice() {
        store(in, history.write("p", IN));
        process(in.getFirst());
        committedOffset = 1;
        breaks("the results of", () -> process(in.getFirst()));
    }

    @Test
    void aResultIsCommittedWithoutItsOffset() {
        store(in, history.write("p", IN));
        breaks("committed offset 0", () -> process(in.getFirst()));
    }

    @Test
    void aProcessorReadsWhatIsNotInTheLog() {
        breaks("not in the log", () -> process(new Stored(0, "phantom")));
    }

    private void process(Stored input) {
        Transaction transaction = history.begin("t");
        store(out, transaction.writeResult(OUT, new Transaction.Input(IN, input)));
        transaction.outcome(Outcome.COMMITTED);
    }

    private static void store(List<Stored> log, Sent sent) {
        log.add(new Stored(log.size(), sent.value()));
    }

    private void breaks(String expected, Runnable change) {
        check();
        change.run();
        String message =
                String.valueOf(assertThrows(Violation.class, this::check).getMessage());
        assertTrue(message.contains(expected), message);
    }

    private void check() {
        ExactlyOnce.check(history, Map.of(IN, in, OUT, out), Map.of(IN, committedOffset));
    }
}
