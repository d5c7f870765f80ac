package io.gokafka.transport.kafka.share;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.SharedPartition;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.transport.kafka.api.Call;
import io.gokafka.transport.kafka.api.KafkaBrokers;
import io.gokafka.transport.kafka.api.Uuids;
import io.gokafka.transport.kafka.log.LeaderHints;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;

/**
 * The leaders of the partitions that a share consumer requested from the wrong broker (KIP-951).
 *
 * @param topics the topic names of those partitions
 */
record ShareLeaders(Map<SharedPartition, String> topics, LeaderHints hints) {
    /** Clients treat any other value as a hint, even the field's default of 0. */
    private static final LeaderHints.Leader UNKNOWN = new LeaderHints.Leader(-1, -1);

    /** Whether a failure indicates that another broker is the leader. */
    static boolean isElsewhere(Optional<Failure> failure) {
        return failure.isPresent() && failure.get().code() == ErrorCode.NOT_LEADER;
    }

    /** Looks up the leaders. Completes immediately if there are no partitions, and never fails. */
    static CompletableFuture<ShareLeaders> of(
            List<SharedPartition> partitions, Requests requests, TopicDirectory directory, Call call) {
        Map<SharedPartition, String> topics = new HashMap<>();
        partitions.forEach(partition ->
                partition.topicId().flatMap(directory::find).ifPresent(topic -> topics.put(partition, topic.name())));
        return LeaderHints.of(Set.copyOf(topics.values()), requests, directory, call)
                .thenApply(hints -> new ShareLeaders(topics, hints));
    }

    /** A partition's topic ID. This transport always identifies share partitions by ID. */
    static Uuid topicId(SharedPartition partition) {
        return partition.topicId().map(Uuids::of).orElse(Uuid.ZERO_UUID);
    }

    LeaderHints.Leader leader(SharedPartition partition) {
        String topic = topics.isEmpty() ? null : topics.get(partition);
        return topic == null
                ? UNKNOWN
                : hints.leader(topic, partition.partition()).orElse(UNKNOWN);
    }

    List<KafkaBrokers.Node> nodes() {
        return hints.nodes();
    }
}
