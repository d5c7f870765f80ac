package io.gokafka.harness.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.TopicPartition;
import io.gokafka.harness.history.Event;
import io.gokafka.harness.history.Event.Acknowledged;
import io.gokafka.harness.history.Event.Begun;
import io.gokafka.harness.history.Event.CommittedOnly;
import io.gokafka.harness.history.Event.CommittedRead;
import io.gokafka.harness.history.Event.Committing;
import io.gokafka.harness.history.Event.Ended;
import io.gokafka.harness.history.Event.Ending;
import io.gokafka.harness.history.Event.Made;
import io.gokafka.harness.history.Event.Mode;
import io.gokafka.harness.history.Event.Outcome;
import io.gokafka.harness.history.Event.Positioned;
import io.gokafka.harness.history.Event.Read;
import io.gokafka.harness.history.Event.Sent;
import io.gokafka.harness.history.Event.StableTold;
import io.gokafka.harness.history.Event.TookOver;
import io.gokafka.harness.history.FinalLog;
import io.gokafka.harness.history.FinalLog.Entry;
import io.gokafka.harness.history.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A history of transactions that a test tells, each event a millisecond after the one before. Clients are numbers; what is sent is
 * appended to the log at once, and a marker takes an offset.
 */
final class TransactionStory {
    static final TopicPartition T0 = new TopicPartition("t", 0);
    static final TopicPartition T1 = new TopicPartition("t", 1);

    private final List<Event> events = new ArrayList<>();
    private final Map<TopicPartition, List<Entry>> records = new TreeMap<>(Map.of(T0, List.of(), T1, List.of()));
    private final Map<TopicPartition, Long> ends = new HashMap<>(Map.of(T0, 0L, T1, 0L));
    private final Map<Integer, Long> sent = new HashMap<>();
    private long clock;

    private long tick() {
        clock += 1_000_000;
        return clock;
    }

    private static String name(int client) {
        return "p" + client;
    }

    private TransactionStory add(Event event) {
        events.add(event);
        return this;
    }

    TransactionStory waits(int seconds) {
        clock += seconds * 1_000_000_000L;
        return this;
    }

    TransactionStory fault(boolean begins) {
        return add(new Event.Disturbance(tick(), "faults", begins));
    }

    TransactionStory givesUp(int client, TopicPartition partition) {
        Value value = sends(client, partition);
        return add(new Event.Failed(tick(), name(client), partition, value, false, "_MSG_TIMED_OUT"));
    }

    TransactionStory raisesEpoch(int client) {
        return add(new Event.EpochRaised(tick(), name(client), "epoch 0", "epoch 1"));
    }

    TransactionStory hasFatalError(int client, boolean fenced) {
        return add(new Event.Fatal(tick(), name(client), fenced, fenced ? "_FENCED" : "INVALID_TXN_STATE"));
    }

    TransactionStory failsForItsSequence(int client) {
        return add(new Event.Fatal(tick(), name(client), false, "OUT_OF_ORDER_SEQUENCE_NUMBER"));
    }

    TransactionStory takesOver(int client) {
        return add(new TookOver(tick(), name(client), "id"));
    }

    TransactionStory begins(int client) {
        return add(new Begun(tick(), name(client)));
    }

    /** Sends the client's next value, which is appended. */
    TransactionStory writes(int client, TopicPartition partition) {
        Value value = sends(client, partition);
        long offset = ends.merge(partition, 1L, Long::sum) - 1;
        List<Entry> all = new ArrayList<>(records.getOrDefault(partition, List.of()));
        all.add(new Entry(offset, value));
        records.put(partition, all);
        return add(new Acknowledged(tick(), name(client), partition, value, offset));
    }

    /** Sends the client's next value, which is lost. */
    TransactionStory writesInVain(int client, TopicPartition partition) {
        sends(client, partition);
        return this;
    }

    private Value sends(int client, TopicPartition partition) {
        long number = sent.merge(client, 1L, Long::sum) - 1;
        Value value = new Value(client, number);
        add(new Sent(tick(), name(client), partition, value, number, Mode.IDEMPOTENT));
        return value;
    }

    /** What the client wrote last is the result of what is at an offset, which it commits with it. */
    TransactionStory madeOf(int client, TopicPartition input, long offset) {
        triesToCommit(client, input, offset + 1);
        long last = sent.getOrDefault(client, 1L) - 1;
        return add(new Made(tick(), name(client), new Value(client, last), "g", input, offset));
    }

    TransactionStory triesToCommit(int client, TopicPartition input, long offset) {
        return add(new Committing(tick(), name(client), "g", input, offset));
    }

    TransactionStory asks(int client, boolean commit) {
        return add(new Ending(tick(), name(client), commit));
    }

    TransactionStory isTold(int client, Outcome outcome) {
        return add(new Ended(tick(), name(client), outcome));
    }

    TransactionStory commits(int client) {
        return asks(client, true).isTold(client, Outcome.COMMITTED).marks();
    }

    TransactionStory aborts(int client) {
        return asks(client, false).isTold(client, Outcome.ABORTED).marks();
    }

    private TransactionStory marks() {
        ends.replaceAll((_, end) -> end + 1);
        return this;
    }

    TransactionStory readsCommitted(String reader, TopicPartition partition) {
        add(new CommittedOnly(tick(), reader));
        return add(new Positioned(tick(), reader, partition, 0));
    }

    TransactionStory isShown(String reader, TopicPartition partition, long offset) {
        Value value = records.getOrDefault(partition, List.of()).stream()
                .filter(e -> e.offset() == offset)
                .findFirst()
                .orElseThrow()
                .value();
        return add(new Read(tick(), reader, partition, offset, value));
    }

    TransactionStory hasCommitted(TopicPartition partition, long offset) {
        return add(new CommittedRead(tick(), "audit", "g", partition, offset, clock));
    }

    TransactionStory isStable(TopicPartition partition, long stable) {
        return add(new StableTold(tick(), "audit", partition, stable, ends.getOrDefault(partition, 0L)));
    }

    /** Exactly these rules find something. */
    void breaks(String... rules) {
        List<FinalLog> logs = new ArrayList<>();
        records.forEach((partition, entries) ->
                logs.add(new FinalLog(partition, 0, ends.getOrDefault(partition, 0L), entries)));
        Run run = new Run(events, logs, Map.of(), Set.of());
        assertEquals(Set.of(rules), run.broken(), run::report);
    }

    void holds() {
        breaks();
    }
}
