package io.gokafka.broker.feature.backups.restore;

import io.gokafka.api.BrokerInfo;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.backups.store.LogObject;
import io.gokafka.broker.feature.backups.store.Manifest;
import io.gokafka.broker.feature.backups.store.Problem;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.common.request.DescribeRestoredLogs;
import java.lang.System.Logger.Level;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;

/**
 * A restore's progress, according to the partition leaders.
 *
 * @param isWhole whether every partition's leader has confirmed its records
 */
record RestorePoll(boolean isWhole, long bytes, Problem problem) {
    private static final System.Logger LOG = System.getLogger(RestorePoll.class.getName());

    /** {@code created} maps each topic's ID in the backup to its ID here. */
    static RestorePoll of(
            RestorePlan plan, Map<UUID, UUID> created, Map<PartitionKey, DescribeRestoredLogs.Log> answers) {
        boolean isWhole = true;
        long bytes = 0;
        Problem worst = Problem.NONE;
        for (Manifest.Topic topic : plan.topics()) {
            for (int number = 0; number < topic.logs().size(); number++) {
                DescribeRestoredLogs.Log log =
                        answers.get(new PartitionKey(Objects.requireNonNull(created.get(topic.id())), number));
                isWhole &= log != null && log.isWhole();
                long end = log == null ? 0 : log.end();
                bytes += topic.logs().get(number).objects().stream()
                        .mapToLong(entry -> bytesBelow(end, entry))
                        .sum();
                Problem problem =
                        log == null ? new Problem("no leader", false) : new Problem(log.problem(), log.needsOperator());
                if (!problem.text().isEmpty()
                        && (worst.text().isEmpty() || (problem.needsOperator() && !worst.needsOperator()))) {
                    worst = new Problem(
                            "partition " + plan.nameOf(topic) + "-" + number + ": " + problem.text(),
                            problem.needsOperator());
                }
            }
        }
        return new RestorePoll(isWhole, bytes, worst);
    }

    /** The partitions of an unresponsive broker remain unknown. */
    static Map<PartitionKey, DescribeRestoredLogs.Log> askLeaders(ClusterCaller cluster, UUID restore)
            throws InterruptedException {
        Map<PartitionKey, DescribeRestoredLogs.Log> logs = new ConcurrentHashMap<>();
        ClusterCaller.forEach(
                cluster.kernel().directory().brokers().stream()
                        .filter(BrokerInfo::alive)
                        .toList(),
                broker -> {
                    try {
                        cluster.ask(broker.id(), new DescribeRestoredLogs(restore))
                                .logs()
                                .forEach(log -> logs.merge(
                                        new PartitionKey(log.topicId(), log.partition()),
                                        log,
                                        BinaryOperator.maxBy(Comparator.comparingLong(DescribeRestoredLogs.Log::end)
                                                .thenComparing(DescribeRestoredLogs.Log::isWhole))));
                    } catch (RequestException e) {
                        LOG.log(
                                Level.DEBUG,
                                "Failed to get restore progress from broker {0}: {1}",
                                broker.id(),
                                e.getMessage());
                    }
                });
        return logs;
    }

    /** An entry may list gigabytes of objects, so partial progress within it counts. */
    private static long bytesBelow(long offset, LogObject entry) {
        return offset >= entry.end()
                ? entry.bytes()
                : (long) ((double) entry.bytes() * Math.max(0, offset - entry.from()) / (entry.end() - entry.from()));
    }
}
