package io.gokafka.cli.command.shared;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.QueueFigures;
import io.gokafka.client.GokafkaClient;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Warns on standard error that a read-only command's output is incomplete or stale; see {@link Invocation#warnIncomplete}. Open this
 * resource after the client, so that the brokers that responded are checked when the command ends.
 */
public record OutageWarnings(Invocation invocation, GokafkaClient client) implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int EXAMPLES = 3;

    /** Names the partitions, groups or brokers whose statistics are missing from the output. Prints nothing if there are none. */
    public void noResponse(String kind, Stream<?> names) {
        List<String> all = names.map(String::valueOf).distinct().sorted().toList();
        if (!all.isEmpty()) {
            invocation.warnIncomplete(
                    "the output is incomplete because there was no response for " + all.size() + " " + kind
                            + (all.size() == 1 ? ": " : "s: ")
                            + all.stream().limit(EXAMPLES).collect(Collectors.joining(", "))
                            + (all.size() > EXAMPLES ? " and others" : "") + "; see 'gokafka status'");
        }
    }

    /** Names the partitions of queues whose statistics are unknown. */
    public void noResponse(Stream<QueueFigures> stats) {
        noResponse(
                "partition",
                stats.filter(each -> each.waiting() < 0)
                        .map(each -> new TopicPartition(each.topic(), each.partition())));
    }

    /** A broker responds from its own copy of the metadata, even while it is partitioned from the others. */
    @Override
    public void close() {
        client.brokers().views(TIMEOUT).entrySet().stream()
                .filter(each -> each.getValue().metadataLeader().isEmpty())
                .findFirst()
                .ifPresent(each -> {
                    String down = each.getValue().brokers().stream()
                            .filter(broker -> !broker.alive())
                            .map(broker -> broker.id().value())
                            .collect(Collectors.joining(", "));
                    invocation.warnIncomplete("the broker at " + each.getKey()
                            + " sees no metadata leader, so its responses may be stale"
                            + (down.isEmpty() ? "" : "; down or unreachable: " + down));
                });
    }
}
