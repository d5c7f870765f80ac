package io.gokafka.cli.command.topics;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestException;
import io.gokafka.client.OperationTimeoutException;
import io.gokafka.client.Topics;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Fetches the offsets of a topic's partitions concurrently, so that the transport can batch the requests. */
final class PartitionOffsets {
    private static final int CONCURRENCY = 4000;

    private PartitionOffsets() {}

    /**
     * The offsets in partition order. They are unknown for a partition that has no leader or does not respond in time.
     *
     * @param atMost the total time to wait
     */
    static List<TopicViews.Offsets> of(Topics topics, Metadata.Topic topic, Duration atMost) {
        Deadline deadline = Deadline.in(atMost);
        ExecutorService executor =
                Executors.newFixedThreadPool(CONCURRENCY, Thread.ofVirtual().factory());
        try {
            List<Future<TopicViews.Offsets>> asked = topic.partitions().stream()
                    .map(partition -> executor.submit(() -> of(topics, topic.name(), partition)))
                    .toList();
            List<TopicViews.Offsets> offsets = new ArrayList<>(asked.size());
            for (Future<TopicViews.Offsets> answer : asked) {
                offsets.add(await(answer, deadline));
            }
            return offsets;
        } finally {
            executor.shutdownNow();
        }
    }

    private static TopicViews.Offsets await(Future<TopicViews.Offsets> answer, Deadline deadline) {
        try {
            return answer.get(deadline.remainingNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | CancellationException e) {
            return TopicViews.Offsets.UNKNOWN;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return TopicViews.Offsets.UNKNOWN;
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        }
    }

    /** The rest of the description is still useful without the offsets. */
    private static TopicViews.Offsets of(Topics topics, String topic, Metadata.Partition partition) {
        if (partition.leader().isEmpty()) {
            return TopicViews.Offsets.UNKNOWN;
        }
        TopicPartition which = new TopicPartition(topic, partition.partition());
        try {
            return new TopicViews.Offsets(
                    OptionalLong.of(topics.offset(which, new ListOffsets.Query.Earliest())),
                    OptionalLong.of(topics.offset(which, new ListOffsets.Query.Latest())));
        } catch (RequestException | OperationTimeoutException e) {
            return TopicViews.Offsets.UNKNOWN;
        }
    }
}
