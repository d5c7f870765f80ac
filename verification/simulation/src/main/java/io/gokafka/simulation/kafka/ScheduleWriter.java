package io.gokafka.simulation.kafka;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.Header;
import io.gokafka.api.record.Record;
import io.gokafka.common.topic.Murmur2;
import io.gokafka.kit.schedule.ScheduleHistory;
import io.gokafka.kit.schedule.ScheduleHistory.Answer;
import io.gokafka.kit.schedule.ScheduleHistory.Change;
import io.gokafka.simulation.check.ClientHistory;
import io.gokafka.simulation.check.Sent;
import io.gokafka.simulation.check.Transaction;
import io.gokafka.simulation.runtime.Story;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Schedules, moves and cancels its own keys, with and without transactions. Many changes race with their key's due time. */
public final class ScheduleWriter extends TransactionalApplication {
    /** The schedule topic. */
    public static final String TOPIC = "mails.later";

    /** The schedule topic's number of partitions. */
    public static final int PARTITIONS = 3;

    private static final Duration DELIVERY_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration TRANSACTION_TIMEOUT = Duration.ofSeconds(4);
    private static final Errors INDEX_IS_FULL = Errors.POLICY_VIOLATION;
    private static final long MAX_AHEAD_MILLIS = 20_000;
    private static final long RACE_MILLIS = 60;

    private final ScheduleHistory schedules;
    private final Session session;
    private final Map<TopicPartition, Pipeline> pipelines = new HashMap<>();
    /** The last change of each key that may be changed again. A key with an unknown outcome is left alone. */
    private final List<Change> latest = new ArrayList<>();

    private int count;

    /** A writer that has no keys yet. */
    public ScheduleWriter(String name, Library library, Dialer dialer, ScheduleHistory schedules) {
        super(name, library, dialer, new ClientHistory(), TRANSACTION_TIMEOUT);
        this.schedules = schedules;
        session = new Session(library, dialer);
    }

    /** Schedules new keys that wait for a while. Call it before the start. */
    public void fill(int keys) throws InterruptedException {
        long from = System.currentTimeMillis() + MAX_AHEAD_MILLIS / 2;
        write(Stream.generate(() -> change(newKey(), OptionalLong.of(from + chance.between(0, MAX_AHEAD_MILLIS))))
                .limit(keys)
                .toList());
    }

    @Override
    boolean step() throws InterruptedException {
        List<Change> changes = new ArrayList<>();
        awaitRace().ifPresent(key -> changes.add(moveOrCancel(key)));
        for (int i = chance.below(4); i >= 0; i--) {
            changes.add(
                    latest.isEmpty() || chance.below(3) > 0
                            ? change(newKey(), anyTime())
                            : moveOrCancel(
                                    latest.remove(chance.below(latest.size())).key()));
        }
        if (chance.below(3) == 0) {
            writeInTransaction(changes);
        } else {
            write(changes);
        }
        return true;
    }

    /** Sleeps until about the due time of a key, if a key is due soon. */
    private Optional<String> awaitRace() throws InterruptedException {
        long now = System.currentTimeMillis();
        for (int i = 0; i < latest.size(); i++) {
            long left = latest.get(i).due().orElse(0) - now;
            if (left > RACE_MILLIS && left < 500) {
                Thread.sleep(Duration.ofMillis(left + chance.between(0, 2 * RACE_MILLIS) - RACE_MILLIS));
                return Optional.of(latest.remove(i).key());
            }
        }
        return Optional.empty();
    }

    private Change moveOrCancel(String key) {
        return change(key, chance.below(2) == 0 ? anyTime() : OptionalLong.empty());
    }

    /** Some times are in the past. */
    private OptionalLong anyTime() {
        return OptionalLong.of(
                System.currentTimeMillis() - 100 + chance.between(0, MAX_AHEAD_MILLIS >> (1 + chance.below(5))));
    }

    private String newKey() {
        return name + "-key" + count;
    }

    private Change change(String key, OptionalLong due) {
        return new Change(key, name + "-" + count++, due);
    }

    private void write(List<Change> changes) throws InterruptedException {
        for (Map.Entry<TopicPartition, List<Change>> batch :
                byPartition(changes).entrySet()) {
            answered(batch.getValue(), send(batch.getKey(), batch.getValue()));
        }
    }

    private Transaction.Outcome send(TopicPartition partition, List<Change> batch) throws InterruptedException {
        Pipeline pipeline = pipelines.remove(partition);
        if (pipeline == null) {
            pipeline =
                    new Pipeline(session, partition, IdempotentWriter.askForId(session, partition), Optional.empty());
        }
        try {
            pipeline.add(records(batch));
            pipeline.flush(System.nanoTime() + DELIVERY_TIMEOUT.toNanos());
            pipelines.put(partition, pipeline);
            return Transaction.Outcome.COMMITTED;
        } catch (Failed failed) {
            if (failed.error().isPresent() && !isOverLimit(failed, batch)) {
                throw session.givesUp(failed.api(), failed.error().get());
            }
            return Transaction.Outcome.UNKNOWN; // an earlier attempt may have been stored
        }
    }

    private void writeInTransaction(List<Change> changes) throws InterruptedException {
        List<Transaction> begun = new ArrayList<>();
        var _ = transact((client, transaction) -> {
            begun.add(transaction);
            sendAll(client, changes);
            if (blunders(10)) {
                Story.tell(() -> transaction + " is abandoned");
                Thread.sleep(TRANSACTION_TIMEOUT.plusSeconds(1));
                throw Failed.timedOut(ApiKeys.END_TXN);
            }
            Thread.sleep(Duration.ofMillis(chance.between(0, 400 >> chance.below(8))));
        });
        answered(changes, begun.getFirst().outcome());
    }

    private void sendAll(TransactionalClient client, List<Change> changes) throws InterruptedException, Failed {
        for (Map.Entry<TopicPartition, List<Change>> batch :
                byPartition(changes).entrySet()) {
            try {
                client.send(batch.getKey(), records(batch.getValue()));
            } catch (Failed failed) {
                // The application gives its producer up, as after a time-out.
                throw isOverLimit(failed, batch.getValue()) ? Failed.timedOut(failed.api()) : failed;
            }
        }
    }

    /** A full index must take cancellations. */
    private static boolean isOverLimit(Failed failed, List<Change> batch) {
        return failed.error().equals(Optional.of(INDEX_IS_FULL))
                && batch.stream().anyMatch(change -> change.due().isPresent());
    }

    private void answered(List<Change> changes, Transaction.Outcome outcome) {
        Story.tell(() -> outcome + " " + changes);
        Answer answer = switch (outcome) {
            case COMMITTED -> Answer.ACKNOWLEDGED;
            case NOT_COMMITTED -> Answer.ABORTED;
            case UNKNOWN -> Answer.UNKNOWN;
        };
        changes.forEach(change -> schedules.answered(change, answer, System.currentTimeMillis()));
        if (outcome != Transaction.Outcome.UNKNOWN) {
            latest.addAll(changes);
        }
    }

    private static Map<TopicPartition, List<Change>> byPartition(List<Change> changes) {
        return changes.stream()
                .collect(Collectors.groupingBy(ScheduleWriter::partitionOf, LinkedHashMap::new, Collectors.toList()));
    }

    private static TopicPartition partitionOf(Change change) {
        return new TopicPartition(TOPIC, Murmur2.partition(bytes(change.key()), PARTITIONS));
    }

    private List<Sent> records(List<Change> changes) {
        return changes.stream()
                .map(change -> new Sent(name, partitionOf(change), change.value(), content(change)))
                .toList();
    }

    private static Record content(Change change) {
        List<Header> headers = change.due().stream()
                .mapToObj(due -> new Header("deliver-at", bytes(Long.toString(due))))
                .toList();
        return new Record(0, 0, bytes(change.key()), headers.isEmpty() ? null : bytes(change.value()), headers);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
