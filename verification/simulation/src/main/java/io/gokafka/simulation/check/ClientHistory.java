package io.gokafka.simulation.check;

import io.gokafka.api.TopicPartition;
import io.gokafka.kit.queue.Delivery;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What all clients of a run have sent, were told and have read. */
public final class ClientHistory {
    private final List<Sent> plain = new ArrayList<>();
    private final List<Transaction> transactions = new ArrayList<>();
    private final Set<Transaction> fetchedOffsets = new LinkedHashSet<>();
    private final Map<TopicPartition, List<Stored>> read = new LinkedHashMap<>();

    private final Map<OffsetKey, Long> finalOffsets = new HashMap<>();

    private final List<Delivery> deliveries = new ArrayList<>();

    private final Function<String, Optional<String>> keyOfValue;

    record OffsetKey(String group, TopicPartition partition) {}

    /** Each record has its value as its key. */
    public ClientHistory() {
        this(Optional::of);
    }

    /** The value of a record decides its key. */
    public ClientHistory(Function<String, Optional<String>> keyOfValue) {
        this.keyOfValue = keyOfValue;
    }

    /** Adds a record outside of transactions. */
    public Sent write(String producer, TopicPartition partition) {
        Sent sent = new Sent(producer, partition, producer + "." + plain.size(), keyOfValue);
        plain.add(sent);
        return sent;
    }

    /** Adds a transaction. */
    public Transaction begin(String producer) {
        Transaction transaction = new Transaction(producer, transactions.size() + 1, keyOfValue);
        transactions.add(transaction);
        return transaction;
    }

    /** Adds what the one reader of a partition has read next. The reader begins at offset 0. */
    public void read(TopicPartition partition, List<Stored> records) {
        read.computeIfAbsent(partition, _ -> new ArrayList<>()).addAll(records);
    }

    /** Adds a stable offset that a client has fetched. The client's transactions commit their own numbers as offsets. */
    public void fetchedOffset(long transactionNumber) {
        fetchedOffsets.add(transactions.get((int) transactionNumber - 1));
    }

    /** Adds such an offset after the client's last transaction has ended; 0 when the group has none. */
    public void finalOffset(String group, TopicPartition partition, long transactionNumber) {
        finalOffsets.put(new OffsetKey(group, partition), transactionNumber);
    }

    /** Adds a record that a worker of the share group has got. */
    public void delivered(Delivery delivery) {
        deliveries.add(delivery);
    }

    /** All deliveries, in the order in which the workers got them. */
    public List<Delivery> deliveries() {
        return deliveries;
    }

    Map<OffsetKey, Long> finalOffsets() {
        return finalOffsets;
    }

    /** How many transactions are known to be committed. */
    public long committed() {
        return transactions.stream()
                .filter(each -> each.outcome() == Transaction.Outcome.COMMITTED)
                .count();
    }

    /** The values of all records that are known to be stored and committed by now. */
    public Set<String> acknowledged() {
        return Stream.concat(
                        plain.stream().filter(sent -> sent.offset().isPresent()),
                        transactions.stream()
                                .filter(each -> each.outcome() == Transaction.Outcome.COMMITTED)
                                .flatMap(each -> each.records().stream()))
                .map(Sent::value)
                .collect(Collectors.toSet());
    }

    /** The transactions whose offsets have taken effect. */
    Set<Transaction> fetchedOffsets() {
        return fetchedOffsets;
    }

    List<Sent> plain() {
        return plain;
    }

    List<Transaction> transactions() {
        return transactions;
    }

    Map<TopicPartition, List<Stored>> read() {
        return read;
    }
}
