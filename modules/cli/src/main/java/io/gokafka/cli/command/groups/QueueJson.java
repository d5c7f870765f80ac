package io.gokafka.cli.command.groups;

import io.gokafka.api.request.QueueFigures;
import io.gokafka.api.request.QueueSummary;
import io.gokafka.cli.text.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The JSON views of share groups. An unknown statistic is null, and only queues that are ordered by key have the keys about ordering. */
public final class QueueJson {
    private record DeadLetters(@Nullable String deadLetterTopic) {}

    private record Ordering(boolean orderedByKey, @Nullable Long blocked) {}

    private record Statistics(
            @Nullable Long waiting,
            @Nullable Long inFlight,
            @Nullable Long retried,
            @Nullable Long dead,
            @Nullable Long deadPending,
            @Nullable Long oldestAgeSeconds,
            @Nullable Long delayed,
            @Nullable Long dropped,
            @Nullable Long expired) {}

    private record Partition(String topic, int partition, long startOffset) {}

    private record PartitionOrdering(@Nullable Waits keyWaits) {}

    private record Waits(
            long blocked, long longestLine, long blockingOffset, boolean holdsUpOthers, Optional<Key> blockingKey) {}

    private record Key(String text, int size, boolean base64, boolean cut) {}

    private QueueJson() {}

    /** A queue with its workers and partitions. */
    public static Object of(QueueViews.Queue queue) {
        List<QueueFigures> partitions = queue.partitions();
        return Json.merge(
                GroupJson.of(queue.group()),
                new DeadLetters(queue.deadLetterTopic().orElse(null)),
                queue.isOrderedByKey() ? new Ordering(true, Json.orNull(QueueSummary.blocked(partitions))) : Map.of(),
                statistics(queue.sums(partitions)),
                Map.of(
                        "partitions",
                        partitions.stream().map(each -> partition(queue, each)).toList()));
    }

    /** A queue's totals. */
    public static Object summary(QueueSummary queue) {
        return Json.merge(Map.of("group", queue.group()), statistics(queue));
    }

    private static Object partition(QueueViews.Queue queue, QueueFigures partition) {
        Optional<Key> key = queue.blockingKey(partition)
                .map(found -> new Key(found.text(), found.size(), found.isBase64(), found.isCut()));
        Optional<Waits> waits = partition
                .keyWaits()
                .map(found -> new Waits(
                        found.blocked(), found.longestLine(), found.blockingOffset(), found.holdsUpOthers(), key));
        return Json.merge(
                new Partition(partition.topic(), partition.partition(), partition.startOffset()),
                partition.orderedByKey() ? new PartitionOrdering(waits.orElse(null)) : Map.of(),
                statistics(queue.sums(List.of(partition))));
    }

    private static Statistics statistics(QueueSummary sums) {
        return new Statistics(
                Json.orNull(sums.waiting()),
                Json.orNull(sums.inFlight()),
                Json.orNull(sums.retried()),
                Json.orNull(sums.dead()),
                Json.orNull(sums.deadPending()),
                Json.orNull(sums.oldestAgeSeconds()),
                Json.orNull(sums.delayed()),
                Json.orNull(sums.dropped()),
                Json.orNull(sums.expired()));
    }
}
