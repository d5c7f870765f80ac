package io.gokafka.broker.hosting;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeReplicas;
import io.gokafka.api.request.DescribeReplicas.Missing;
import io.gokafka.api.request.DescribeReplicas.MoveVoters;
import io.gokafka.api.request.ReportLeaders;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * A broker's report of replicas that are offline or out of sync: its own replicas, and lagging followers of the partitions that it leads.
 *
 * @param version changes whenever the report changes, also after a restart of the broker
 * @param missing the reasons as text, by partition and by the replica's broker
 * @param ended the terms that the broker leads no longer, where it knows no later leader
 * @param moves the voters of the moving partitions that the broker leads, where the move has changed the voters
 */
public record ReplicaReport(
        long version,
        Map<PartitionKey, Map<BrokerId, String>> missing,
        Map<PartitionKey, Long> ended,
        Map<PartitionKey, MoveVoters> moves) {
    public ReplicaReport {
        missing = Map.copyOf(missing);
        ended = Map.copyOf(ended);
        moves = Map.copyOf(moves);
    }

    /** A report without moves. */
    public ReplicaReport(
            long version, Map<PartitionKey, Map<BrokerId, String>> missing, Map<PartitionKey, Long> ended) {
        this(version, missing, ended, Map.of());
    }

    private record Kind(UUID topic, BrokerId replica, String reason) {}

    /** The report in a broker's answer. */
    static ReplicaReport of(DescribeReplicas.Result answer) {
        Map<PartitionKey, Map<BrokerId, String>> missing = new HashMap<>();
        for (Missing some : answer.missing()) {
            for (int partition : some.partitions()) {
                missing.computeIfAbsent(new PartitionKey(some.topic(), partition), key -> new HashMap<>())
                        .put(some.replica(), some.reason());
            }
        }
        Map<PartitionKey, Long> ended = new HashMap<>();
        answer.ended().forEach(led -> ended.put(new PartitionKey(led.topicId(), led.partition()), led.term()));
        Map<PartitionKey, MoveVoters> moves = new HashMap<>();
        answer.moves().forEach(move -> moves.put(new PartitionKey(move.topicId(), move.partition()), move));
        return new ReplicaReport(answer.version(), missing, ended, moves);
    }

    /** The report as an answer, in which partitions with the same reason go together. */
    public DescribeReplicas.Result toAnswer() {
        Map<Kind, List<Integer>> kinds = new HashMap<>();
        missing.forEach((key, replicas) -> replicas.forEach((replica, reason) -> kinds.computeIfAbsent(
                        new Kind(key.topic(), replica, reason), k -> new ArrayList<>())
                .add(key.partition())));
        return new DescribeReplicas.Result(
                version,
                kinds.entrySet().stream()
                        .map(kind -> new Missing(
                                kind.getKey().topic(),
                                kind.getValue(),
                                kind.getKey().replica(),
                                kind.getKey().reason()))
                        .toList(),
                ended.entrySet().stream()
                        .map(term -> new ReportLeaders.Led(
                                term.getKey().topic(), term.getKey().partition(), term.getValue()))
                        .toList(),
                List.copyOf(moves.values()));
    }

    /** Why a replica is offline or out of sync; empty when the report does not name the replica. */
    Optional<String> reason(PartitionKey partition, BrokerId replica) {
        return Optional.ofNullable(missing.getOrDefault(partition, Map.of()).get(replica));
    }
}
