package io.gokafka.broker.feature.links.control;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.request.CopyStatus;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord.CopySet;
import io.gokafka.broker.metadata.CopyState;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.common.request.DescribeCopies;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Polls the leaders of mirror partitions for their progress. Remembers the source's last known end offsets, which a new leader cannot learn
 * if the source is gone. Thread-safe.
 */
final class LeaderPoller {
    private static final System.Logger LOG = System.getLogger(LeaderPoller.class.getName());
    private static final Duration ANSWER = Duration.ofSeconds(2);

    /** A deposed leader may still respond. Its data is committed, but may be stale. */
    private static final Comparator<CopyStatus> FURTHER = Comparator.<CopyStatus, Boolean>comparing(
                    status -> status.state() == CopyStatus.State.PROMOTED)
            .thenComparingLong(CopyStatus::end);

    private final ClusterCaller cluster;
    private final Map<ClusterImage.PartitionKey, Long> sourceEnds = new ConcurrentHashMap<>();

    LeaderPoller(ClusterCaller cluster) {
        this.cluster = cluster;
    }

    /** The partitions whose leaders respond within 2 s. */
    Map<ClusterImage.PartitionKey, CopyStatus> ask() throws InterruptedException {
        Map<ClusterImage.PartitionKey, CopyStatus> reports = new ConcurrentHashMap<>();
        List<BrokerInfo> alive = cluster.kernel().directory().brokers().stream()
                .filter(BrokerInfo::alive)
                .toList();
        ClusterCaller.forEach(alive, broker -> ask(broker.id(), reports));
        reports.replaceAll(this::withSourceEnd);
        var mirrors = cluster.image().copies();
        sourceEnds.keySet().removeIf(key -> !mirrors.isReadOnly(key.topic()));
        return reports;
    }

    private void ask(BrokerId broker, Map<ClusterImage.PartitionKey, CopyStatus> reports) throws InterruptedException {
        try {
            for (CopyStatus status :
                    cluster.ask(broker, new DescribeCopies(), ANSWER).partitions()) {
                reports.merge(
                        new ClusterImage.PartitionKey(status.topicId(), status.partition()),
                        status,
                        (one, other) -> FURTHER.compare(one, other) > 0 ? one : other);
            }
        } catch (RequestException e) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "Failed to get mirror topic status from broker {0}: {1}",
                    broker,
                    e.getMessage());
        }
    }

    private CopyStatus withSourceEnd(ClusterImage.PartitionKey key, CopyStatus status) {
        status.sourceEnd().ifPresent(end -> sourceEnds.put(key, end));
        return withKnownEnd(
                status,
                sourceEnds.get(key),
                cluster.image().copies().find(key.topic()).map(CopySet::state));
    }

    /** A planned promotion gets no remembered end offset, because it must wait until the current leader has checked the source itself. */
    static CopyStatus withKnownEnd(CopyStatus status, @Nullable Long known, Optional<CopyState> state) {
        return status.sourceEnd().isPresent() || known == null || state.equals(Optional.of(CopyState.CATCHING_UP))
                ? status
                : new CopyStatus(
                        status.topicId(),
                        status.partition(),
                        status.state(),
                        status.end(),
                        OptionalLong.of(known),
                        status.hasOpenTransaction(),
                        status.copiedBytes(),
                        status.problem(),
                        status.gapEnd());
    }
}
