package io.gokafka.transport.kafka.source;

import io.gokafka.api.HostPort;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.source.Outcome;
import io.gokafka.api.source.SourceException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Asks the followers whether the leaders in one broker's view still lead. Kafka's replaced leader tells its old end until its metadata has caught
 * up, also for a moment after the controller has unfenced that broker. Only a follower can have replaced the leader. For one use.
 */
record FollowersCheck(Cluster cluster, Layout layout) {
    /** The view without the leaders of which a follower knows a later epoch, or whose follower is listed but silent. */
    Layout checked() {
        Map<HostPort, List<TopicPartition>> followed = layout.byFollower();
        Map<TopicPartition, SourceException> doubts = new HashMap<>();
        Outcomes.inParallel(
                        followed.keySet(),
                        follower -> withLaterEpoch(follower, followed.getOrDefault(follower, List.of())))
                .forEach((follower, answer) -> {
                    switch (answer) {
                        case Outcome.Answered<List<TopicPartition>>(var changed) ->
                            changed.forEach(partition -> doubts.put(partition, changing(partition)));
                        case Outcome.Failed<List<TopicPartition>>(var failure) -> {
                            SourceException doubt = unsure(failure);
                            followed.getOrDefault(follower, List.of())
                                    .forEach(partition -> doubts.put(partition, doubt));
                        }
                    }
                });
        return layout.doubting(doubts);
    }

    private List<TopicPartition> withLaterEpoch(HostPort follower, List<TopicPartition> partitions) {
        var request =
                Layout.request(partitions.stream().map(TopicPartition::topic).toList());
        Layout view = cluster.layoutOf(cluster.connections().call(follower, ReadRequest.METADATA, request));
        return partitions.stream()
                .filter(partition -> view.leaderEpoch(partition) > layout.leaderEpoch(partition))
                .toList();
    }

    private static SourceException changing(TopicPartition partition) {
        return new SourceException.NoAnswer("the leader of partition " + partition + " is changing at the source");
    }

    /** A refusal stays a refusal, because waiting does not mend its cause. */
    private static SourceException unsure(SourceException failure) {
        return failure instanceof SourceException.Refused
                ? failure
                : new SourceException.NoAnswer(
                        "a follower that the source lists may have become the leader: " + failure.getMessage());
    }
}
