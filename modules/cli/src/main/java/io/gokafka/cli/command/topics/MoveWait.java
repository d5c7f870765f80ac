package io.gokafka.cli.command.topics;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.PlannedMove;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.io.Terminal;
import io.gokafka.client.GokafkaClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Implements {@code --wait} for the commands that start reassignments. */
final class MoveWait {
    private static final Duration INTERVAL = Duration.ofMillis(500);

    private MoveWait() {}

    /** Shows progress until none of these partitions is being reassigned. */
    static void untilEnded(GokafkaClient client, Terminal terminal, Predicate<TopicPartition> counts)
            throws InterruptedException {
        try (MoveProgress _ = new MoveProgress(client, terminal, counts)) {
            do {
                Thread.sleep(INTERVAL);
            } while (client.partitions().moving().stream()
                    .anyMatch(move -> counts.test(new TopicPartition(move.topic(), move.partition()))));
        }
    }

    /** Fails unless the partitions are on their target brokers. */
    static void checkArrived(GokafkaClient client, Map<TopicPartition, List<BrokerId>> targets) {
        Map<TopicPartition, List<BrokerId>> present = new HashMap<>();
        for (String topic :
                targets.keySet().stream().map(TopicPartition::topic).distinct().toList()) {
            client.topics()
                    .describe(topic)
                    .partitions()
                    .forEach(each -> present.put(new TopicPartition(topic, each.partition()), each.replicas()));
        }
        targets.forEach((where, wanted) -> {
            List<BrokerId> now = present.getOrDefault(where, List.of());
            if (!Set.copyOf(now).equals(Set.copyOf(wanted))) {
                throw CliException.failed(
                        "the reassignment was canceled or changed: " + where + " is now on " + TopicViews.joined(now));
            }
        });
    }

    static Map<TopicPartition, List<BrokerId>> targets(List<PlannedMove> moves) {
        return moves.stream().collect(Collectors.toMap(PlannedMove::partition, PlannedMove::to));
    }
}
