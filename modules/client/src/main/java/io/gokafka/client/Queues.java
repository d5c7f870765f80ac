package io.gokafka.client;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.AlterShareOffsets;
import io.gokafka.api.request.DeleteShareOffsets;
import io.gokafka.api.request.DescribeQueues;
import io.gokafka.api.request.DescribeShareOffsets;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.QueueFigures;
import io.gokafka.client.cluster.Caller;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Manages share groups. {@link Groups} lists, describes and deletes share groups, and changes their settings. Every method blocks, and
 * fails with {@link io.gokafka.api.request.RequestException} or {@link OperationTimeoutException}.
 *
 * <p><b>Threading.</b> Thread-safe.
 *
 * {@snippet :
 * long waiting(GokafkaClient client) {
 *     return client.queues().figures("billing").stream().mapToLong(QueueFigures::waiting).sum();
 * }
 * }
 */
public final class Queues {
    private final GokafkaClient client;
    private final Caller caller;

    Queues(GokafkaClient client, Caller caller) {
        this.client = client;
        this.caller = caller;
    }

    /** A share group's progress in each partition that it has used; empty if the group does not exist. */
    public List<QueueFigures> figures(String group) {
        return caller.ask(new DescribeShareOffsets(group, Optional.empty())).partitions();
    }

    /** The statistics of all share groups, sorted by group, topic and partition. Every reachable broker is asked. */
    public List<QueueFigures> figures() {
        return caller.askAllBrokers(new DescribeQueues(0)).stream()
                .flatMap(result -> result.partitions().stream())
                .sorted(Comparator.comparing(QueueFigures::group)
                        .thenComparing(QueueFigures::topic)
                        .thenComparingInt(QueueFigures::partition))
                .toList();
    }

    /**
     * Resets the start offsets of an empty share group, discarding its acknowledgements and delivery counts in these partitions. The group
     * is created if it does not exist.
     *
     * @param offsets the first offset to deliver in each partition, 0 or more
     * @throws io.gokafka.api.request.RequestException with code {@code GROUP_NOT_EMPTY} if the group has members, or with {@code
     *     UNKNOWN_TOPIC} or {@code UNKNOWN_PARTITION} if a partition does not exist, in which case the other offsets are still set
     */
    public void reset(String group, Map<TopicPartition, Long> offsets) {
        throwFirst(caller.ask(new AlterShareOffsets(group, offsets)).failures().values());
    }

    /**
     * Deletes an empty share group's progress in a topic.
     *
     * @throws io.gokafka.api.request.RequestException with code {@code GROUP_NOT_EMPTY}, {@code UNKNOWN_GROUP} or {@code UNKNOWN_TOPIC}
     */
    public void deleteOffsets(String group, String topic) {
        throwFirst(caller.ask(new DeleteShareOffsets(group, List.of(topic)))
                .failures()
                .values());
    }

    /**
     * Redrives a group's dead letters, as described in {@link Redrive}. It blocks for as long as that takes, and can be called again after
     * a failure.
     *
     * @throws io.gokafka.api.request.RequestException with code {@code INVALID_REQUEST} if the group has no dead-letter topic, or if the
     *     dead letters would reach other groups or name a topic that the group does not read; with code {@code RECORD_TOO_LARGE} if the
     *     target rejects a record
     * @throws ProducerFencedException if another redrive of the group has started
     */
    public Redrive.Result redrive(Redrive redrive) {
        return new RedriveRun(client, caller, redrive).run();
    }

    private static void throwFirst(Collection<Failure> failures) {
        failures.stream().findFirst().ifPresent(failure -> {
            throw failure.toException();
        });
    }
}
