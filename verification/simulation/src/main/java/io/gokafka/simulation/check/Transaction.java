package io.gokafka.simulation.check;

import io.gokafka.api.TopicPartition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** A transaction as its producer knows it. */
public final class Transaction {
    /** What the producer knows of the end. */
    public enum Outcome {
        /** No commit was sent. */
        NOT_COMMITTED,
        /** A commit was sent, and not acknowledged. */
        UNKNOWN,
        COMMITTED
    }

    private final String producer;
    private final String name;
    private final long number;
    private final Function<String, Optional<String>> keyOfValue;
    private final List<Sent> records = new ArrayList<>();
    private final Map<Sent, Input> inputs = new LinkedHashMap<>();
    private Optional<ClientHistory.OffsetKey> offsetKey = Optional.empty();
    private Outcome outcome = Outcome.NOT_COMMITTED;

    /** A record that a processor has read. */
    public record Input(TopicPartition partition, Stored record) {}

    Transaction(String producer, long number, Function<String, Optional<String>> keyOfValue) {
        this.keyOfValue = keyOfValue;
        this.name = producer + "/" + number;
        this.producer = producer;
        this.number = number;
    }

    /** Counts the transactions of a run, from 1. */
    public long number() {
        return number;
    }

    /** Adds a record. */
    public Sent write(TopicPartition partition) {
        Sent sent = new Sent(name, partition, name + "." + records.size(), keyOfValue);
        records.add(sent);
        return sent;
    }

    /** Adds the result of an input. The transaction is going to commit the offset after the input. */
    public Sent writeResult(TopicPartition partition, Input input) {
        Sent result = write(partition);
        inputs.put(result, input);
        return result;
    }

    /** Notes that the transaction has its own number as an offset, in the group that is named after its producer. */
    public void commitsItsNumberFor(TopicPartition partition) {
        offsetKey = Optional.of(new ClientHistory.OffsetKey(producer, partition));
    }

    Optional<ClientHistory.OffsetKey> offsetKey() {
        return offsetKey;
    }

    /** Notes what the producer knows now. */
    public void outcome(Outcome now) {
        outcome = now;
    }

    /** What the producer knows by now. */
    public Outcome outcome() {
        return outcome;
    }

    List<Sent> records() {
        return records;
    }

    Map<Sent, Input> inputs() {
        return inputs;
    }

    @Override
    public String toString() {
        return name;
    }
}
