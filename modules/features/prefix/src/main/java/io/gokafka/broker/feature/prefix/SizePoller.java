package io.gokafka.broker.feature.prefix;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.request.Kernel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Runs on the metadata leader: totals each prefix's size, and commits which prefixes are full. Sends no requests if there are no limits.
 *
 * <p>Threading: one worker; blocks.
 */
final class SizePoller {
    static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final System.Logger LOG = System.getLogger(SizePoller.class.getName());

    private final ClusterCaller cluster;
    private final LocalSizes local;
    private final PartitionSizes partitions = new PartitionSizes();
    private Map<String, PrefixSize> sums = Map.of();
    private long term;

    SizePoller(ClusterCaller cluster, LocalSizes local) {
        this.cluster = cluster;
        this.local = local;
    }

    void pass() throws InterruptedException {
        boolean isNeeded = !Prefixes.of(cluster.image()).isEmpty() && cluster.leads();
        if (!isNeeded || term != cluster.term()) {
            // Another leader may have seen newer sizes.
            partitions.clear();
            sums = Map.of();
            term = cluster.term();
        }
        if (isNeeded) {
            Map<PartitionKey, Long> reported = collect();
            ClusterImage image = cluster.image();
            sums = partitions.update(Prefixes.of(image).topicsIn(image), reported);
            local.remember(sums);
            if (!PrefixDecisions.measured(Prefixes.of(image), sums).isEmpty()) {
                commit(sums);
            }
        }
    }

    /** A deposed leader may also report a partition. The larger size wins. */
    private Map<PartitionKey, Long> collect() throws InterruptedException {
        Kernel kernel = cluster.kernel();
        List<BrokerId> others = cluster.image().brokers().stream()
                .map(ClusterRecord.BrokerRegistered::id)
                .filter(broker ->
                        !broker.equals(kernel.self()) && kernel.directory().isReachable(broker))
                .toList();
        Map<PartitionKey, Long> reported = new ConcurrentHashMap<>(local.measure());
        Map<String, PrefixSize> last = sums;
        ClusterCaller.forEach(others, broker -> {
            try {
                SizeExchange.REQUEST
                        .ask(last, call -> cluster.ask(broker, call, TIMEOUT))
                        .forEach((key, size) -> reported.merge(key, size, Math::max));
            } catch (RequestException e) {
                LOG.log(
                        System.Logger.Level.DEBUG,
                        "Failed to get partition sizes from broker {0}: {1}",
                        broker,
                        e.getMessage());
            }
        });
        return reported;
    }

    private void commit(Map<String, PrefixSize> sizes) throws InterruptedException {
        try {
            cluster.change(image -> PrefixDecisions.measured(Prefixes.of(image), sizes));
        } catch (RequestException e) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "Failed to record which prefixes are full; will retry: {0}",
                    e.getMessage());
        }
    }
}
