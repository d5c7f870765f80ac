package io.gokafka.broker.feature.tiering.upload;

import io.gokafka.api.LogId;
import io.gokafka.broker.feature.tiering.store.Problems;
import io.gokafka.broker.feature.tiering.store.TierStore;
import io.gokafka.broker.hosting.HostedPartitions;
import io.gokafka.broker.partition.Partition;
import io.gokafka.broker.request.ClusterCaller;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Looks after the tiered partitions of this broker.
 *
 * <p>Threading: one worker calls {@link #pass}; {@link #lagOf} is for any thread.
 */
public final class UploadJob {
    private final UploadParts parts;
    private final Map<LogId, PartitionWork> works = new ConcurrentHashMap<>();

    /** Starts nothing. */
    public UploadJob(ClusterCaller cluster, TierStore store, Problems problems) {
        this.parts = UploadParts.of(cluster, store, problems);
    }

    /** The partitions of a broker that are tiered, or still have objects. */
    public static Stream<Partition> tiered(HostedPartitions hosted) {
        return hosted.all().stream()
                .flatMap(each -> each instanceof Partition partition ? Stream.of(partition) : Stream.empty())
                .filter(partition -> partition.config().tiering().isOn()
                        || !partition.tier().list().isEmpty());
    }

    /** Begins the work that is due, each partition on a thread of its own. */
    public void pass() {
        Map<LogId, PartitionWork> gone = new HashMap<>(works);
        tiered(parts.cluster().kernel().hosted()).forEach(partition -> {
            LogId id = partition.replica().id();
            PartitionWork work = gone.get(id);
            if (work != null && work.partition().equals(partition)) {
                gone.remove(id);
            } else {
                work = new PartitionWork(parts, partition);
                works.put(id, work);
            }
            work.beginIfDue();
        });
        gone.forEach((id, work) -> {
            works.remove(id, work);
            parts.problems()
                    .succeeded(Problems.Work.UPLOAD, work.partition().tier().log(), "");
        });
    }

    /** For how long a partition's uploads have been due without a pause. */
    public Duration lagOf(Partition partition) {
        return Optional.ofNullable(works.get(partition.replica().id()))
                .map(PartitionWork::lag)
                .orElse(Duration.ZERO);
    }
}
