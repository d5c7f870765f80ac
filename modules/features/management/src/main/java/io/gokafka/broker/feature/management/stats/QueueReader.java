package io.gokafka.broker.feature.management.stats;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicNames;
import io.gokafka.api.request.DescribeQueues;
import io.gokafka.api.request.RequestException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Polls all brokers for their share group statistics, in parallel with the rest of a poll. Single-threaded and single use. */
final class QueueReader {
    private static final System.Logger LOG = System.getLogger(QueueReader.class.getName());
    private static final Duration RESPONSE = Duration.ofSeconds(3);

    private final StatsCollector.Sources from;
    private final Map<BrokerId, DescribeQueues.Result> reported = new ConcurrentHashMap<>();
    private List<Thread> asking = List.of();

    private QueueReader(StatsCollector.Sources from) {
        this.from = from;
    }

    /** Sends no requests in a cluster that has never had a share group. */
    static QueueReader start(StatsCollector.Sources from) {
        QueueReader reader = new QueueReader(from);
        if (from.metadata().image().topic(TopicNames.SHARE_GROUP_STATE).isPresent()) {
            reader.asking = from.cluster().brokers().stream()
                    .filter(broker -> from.cluster().isReachable(broker.id())
                            || broker.id().equals(from.self()))
                    .map(broker -> Thread.startVirtualThread(() -> reader.ask(broker.id())))
                    .toList();
        }
        return reader;
    }

    ShareGroupStats await() throws InterruptedException {
        for (Thread thread : asking) {
            thread.join();
        }
        return ShareGroupStats.of(reported);
    }

    private void ask(BrokerId broker) {
        long ofPeer = StatsBudget.OF_HEAP.queuesOfPeer(from.cluster().brokers().size());
        try {
            reported.put(
                    broker,
                    broker.equals(from.self())
                            ? from.queues().queues(StatsBudget.OF_HEAP.ownQueues())
                            : from.peers().ask(broker, new DescribeQueues(ofPeer), RESPONSE));
        } catch (RequestException | InterruptedException e) {
            LOG.log(Level.DEBUG, "Failed to get share groups from {0}: {1}", broker, e.getMessage());
        }
    }
}
