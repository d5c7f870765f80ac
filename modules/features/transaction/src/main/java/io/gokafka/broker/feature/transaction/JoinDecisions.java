package io.gokafka.broker.feature.transaction;

import io.gokafka.api.TopicNames;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.JoinTransaction;
import io.gokafka.api.request.TransactionState;
import io.gokafka.broker.coordinator.CoordinatorPartitioner;
import io.gokafka.broker.coordinator.TopicMark;
import io.gokafka.broker.coordinator.TopicView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** Decides which partitions belong to a transaction. Adding the first one begins it. */
final class JoinDecisions {
    /** Limited, because the whole list is stored again with each addition. */
    static final int MAX_PARTITIONS = 10_000;

    private final TopicView topics;

    JoinDecisions(TopicView topics) {
        this.topics = topics;
    }

    Step<JoinTransaction.Result> decide(Optional<TransactionalProducer> stored, JoinTransaction request, long now) {
        TransactionalProducer producer =
                ProducerErrors.requireCurrent(stored, request.transactionalId(), request.producer());
        if (producer.isEnding()) {
            throw ProducerErrors.concurrent(producer);
        }
        return request.verifyOnly() ? verify(producer, request) : join(producer, request, now);
    }

    private Step<JoinTransaction.Result> verify(TransactionalProducer producer, JoinTransaction request) {
        Map<TopicPartition, Failure> failures = new HashMap<>();
        for (TopicPartition partition : partitions(request)) {
            if (producer.state() != TransactionState.ONGOING || !isIn(producer, partition)) {
                failures.put(
                        partition,
                        ProducerErrors.invalidState(producer, "write to " + partition)
                                .failure());
            }
        }
        return Step.unchanged(new JoinTransaction.Result(producer.number(), failures));
    }

    private Step<JoinTransaction.Result> join(TransactionalProducer producer, JoinTransaction request, long now) {
        Map<TopicPartition, Failure> failures = new HashMap<>();
        Map<TopicPartition, TopicMark> more = new HashMap<>();
        for (TopicPartition partition : partitions(request)) {
            Optional<Failure> failure = problem(partition);
            if (failure.isPresent()) {
                failures.put(partition, failure.get());
            } else if (!isIn(producer, partition)) {
                topic(producer, partition.topic())
                        .ifPresentOrElse(
                                topic -> more.put(partition, topic),
                                () -> failures.put(
                                        partition, unknown(partition.topic()))); // deleted since the first check
            }
        }
        if (producer.partitions().size() + more.size() > MAX_PARTITIONS) {
            Failure full = Failure.of(
                    ErrorCode.INVALID_REQUEST,
                    "a transaction can include at most " + MAX_PARTITIONS
                            + " partitions; end this one and continue in a new one");
            more.keySet().forEach(partition -> failures.put(partition, full));
        }
        if (!failures.isEmpty() || (more.isEmpty() && producer.state() == TransactionState.ONGOING)) {
            return Step.unchanged(new JoinTransaction.Result(producer.number(), failures));
        }
        TransactionalProducer joined = producer.joined(more, now);
        return Step.change(joined, new JoinTransaction.Result(joined.number(), Map.of()));
    }

    /** The request's partitions, plus the {@code __consumer_offsets} partition of its group. */
    private List<TopicPartition> partitions(JoinTransaction request) {
        List<TopicPartition> all = new ArrayList<>(request.partitions());
        request.group().ifPresent(group -> {
            int count = topics.partitionCount(TopicNames.CONSUMER_OFFSETS).orElse(1);
            all.add(new TopicPartition(
                    TopicNames.CONSUMER_OFFSETS, CoordinatorPartitioner.partitionFor(group, Math.max(1, count))));
        });
        return all;
    }

    /** False if the name now belongs to another topic. */
    private boolean isIn(TransactionalProducer producer, TopicPartition partition) {
        TopicMark joined = producer.partitions().get(partition);
        return joined != null && !topics.isGone(joined);
    }

    /** The topic that a name refers to. If the previous coordinator recorded a newer one than this broker knows, that one wins. */
    private Optional<TopicMark> topic(TransactionalProducer producer, String name) {
        return producer.partitions().tailMap(new TopicPartition(name, 0)).entrySet().stream()
                .limit(1)
                .filter(joined -> joined.getKey().topic().equals(name) && !topics.isGone(joined.getValue()))
                .map(Map.Entry::getValue)
                .findFirst()
                .or(() -> topics.mark(name));
    }

    private Optional<Failure> problem(TopicPartition partition) {
        String topic = partition.topic();
        if (TopicNames.isInternal(topic) && !topic.equals(TopicNames.CONSUMER_OFFSETS)) {
            return Optional.of(Failure.of(
                    ErrorCode.INTERNAL_TOPIC, "topic '" + topic + "' is internal: clients cannot write to it"));
        }
        OptionalInt count = topics.partitionCount(topic);
        if (count.isEmpty()) {
            return Optional.of(unknown(topic));
        }
        if (partition.partition() < 0 || partition.partition() >= count.getAsInt()) {
            return Optional.of(Failure.of(
                    ErrorCode.UNKNOWN_PARTITION,
                    "topic '" + topic + "' has no partition " + partition.partition() + " (valid range: 0 to "
                            + (count.getAsInt() - 1) + ")"));
        }
        return Optional.empty();
    }

    private static Failure unknown(String topic) {
        return Failure.of(ErrorCode.UNKNOWN_TOPIC, "topic '" + topic + "' does not exist");
    }
}
