package io.gokafka.broker.feature.group;

import io.gokafka.api.TopicPartition;
import io.gokafka.broker.feature.contract.TransactionOutcomes.Transaction;
import io.gokafka.broker.feature.group.state.GroupsState;
import io.gokafka.broker.feature.group.state.PendingOffset;
import io.gokafka.broker.text.Printable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One transaction's pending offsets in one partition of {@code __consumer_offsets}.
 *
 * @param transaction the transaction
 * @param offsets its offsets
 */
public record TransactionOffsets(Transaction transaction, List<Offset> offsets) {

    /** The offset of a group in a partition. */
    public record Offset(String group, TopicPartition partition, long offset) {}

    public TransactionOffsets {
        offsets = List.copyOf(offsets);
    }

    /** All pending offsets in a state. Call on the state's thread. */
    static List<TransactionOffsets> in(GroupsState state) {
        Map<Transaction, List<Offset>> all = new LinkedHashMap<>();
        for (String name : state.groupsPending()) {
            var pending = state.group(name).pending();
            for (TopicPartition partition : pending.partitions()) {
                for (PendingOffset each : pending.of(partition)) {
                    all.computeIfAbsent(
                                    new Transaction(each.producerId(), each.producerEpoch(), each.transaction()),
                                    _ -> new ArrayList<>())
                            .add(new Offset(
                                    name, partition, each.offset().offset().offset()));
                }
            }
        }
        return all.entrySet().stream()
                .map(each -> new TransactionOffsets(each.getKey(), each.getValue()))
                .toList();
    }

    /** The warning for an offset that is dropped although its transaction may have been committed. */
    public static String dropped(String group, TopicPartition partition, long offset) {
        return "Group " + Printable.text(group) + ": dropped offset " + offset + " for " + partition
                + ": its transaction has ended, but no coordinator still knows whether it committed."
                + " The group resumes from its last valid offset and may reprocess records";
    }
}
