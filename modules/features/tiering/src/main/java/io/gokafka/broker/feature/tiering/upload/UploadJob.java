package io.gokafka.broker.feature.tiering.upload;

import io.gokafka.api.LogId;
import io.gokafka.broker.feature.tiering.store.Problems;
import io.gokafka.broker.feature.tiering.store.TierStore;
import io.gokafka.broker.hosting.LocalPartitions;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.partition.TopicLog;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.tier.TierLog;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Runs the tiered storage work of this broker's partitions.
 *
 * <p>Threading: one worker calls {@link #pass}; {@link #lagOf} is thread-safe.
 */
public final class UploadJob {
    private final UploadContext parts;
    private final Map<LogId, PartitionWork> works = new ConcurrentHashMap<>();

    /** Creates the job without starting it. */
    public UploadJob(ClusterCaller cluster, TierStore store, Problems problems) {
        this.parts = UploadContext.of(cluster, store, problems);
    }

    /** The broker's partitions that are tiered or still have objects. */
    public static Stream<TopicLog> tiered(LocalPartitions hosted) {
        return hosted.all().stream()
                .flatMap(each -> each instanceof TopicLog partition ? Stream.of(partition) : Stream.empty())
                .filter(TopicLog::isTiered);
    }

    /** Starts the work that is due, with one thread per partition. */
    public void pass() {
        LocalPartitions hosted = parts.cluster().kernel().hosted();
        // The work is kept when tiering is toggled, because it knows whether this leader has uploaded in its term.
        for (PartitionWork work : List.copyOf(works.values())) {
            TierLog log = work.partition().tier().log();
            if (!hosted.find(new ClusterImage.PartitionKey(log.topic(), log.partition()))
                    .equals(Optional.of(work.partition()))) {
                works.remove(work.partition().replica().id());
                parts.problems().succeeded(Problems.Work.UPLOAD, log, "");
            }
        }
        tiered(hosted)
                .forEach(partition ->
                        works.computeIfAbsent(partition.replica().id(), _ -> new PartitionWork(parts, partition)));
        works.values().forEach(PartitionWork::beginIfDue);
    }

    /** How long a partition's uploads have been continuously due. */
    public Duration lagOf(TopicLog partition) {
        return Optional.ofNullable(works.get(partition.replica().id()))
                .map(PartitionWork::lag)
                .orElse(Duration.ZERO);
    }
}
