package io.gokafka.transport.kafka.log;

import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.Requests;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.transport.kafka.api.Call;
import io.gokafka.transport.kafka.api.Endpoint;
import io.gokafka.transport.kafka.api.KafkaBrokers;
import io.gokafka.transport.kafka.api.KafkaBrokers.Node;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The current partition leaders, returned to clients that contacted the wrong broker to save them a Metadata request (KIP-951).
 *
 * @param leaders the known leaders, by topic and partition
 * @param nodes the leaders' addresses for Kafka clients
 */
public record LeaderHints(Map<String, Map<Integer, Leader>> leaders, List<Node> nodes) {
    /** No hints. */
    static final LeaderHints NONE = new LeaderHints(Map.of(), List.of());

    /**
     * A partition leader.
     *
     * @param node its node ID
     * @param epoch the term in which it leads
     */
    public record Leader(int node, int epoch) {}

    /** The leader of a partition. */
    public Optional<Leader> leader(String topic, int partition) {
        return Optional.ofNullable(leaders.getOrDefault(topic, Map.of()).get(partition));
    }

    /** Fetches hints from the broker. The future never fails, because hints are optional. */
    public static CompletableFuture<LeaderHints> of(
            Set<String> topics, Requests requests, TopicDirectory directory, Call call) {
        if (topics.isEmpty()) {
            return CompletableFuture.completedFuture(NONE);
        }
        CompletableFuture<LeaderHints> hints = new CompletableFuture<>();
        // The caller is on a thread that completes responses, and submitting a request may block.
        Thread.ofVirtual().name("kafka-leader-hints").start(() -> {
            var _ = requests.submit(new Metadata(List.copyOf(topics), false, false), call.context())
                    .handle((known, fault) -> fault == null ? of(known, directory, call.endpoint()) : NONE)
                    .whenComplete((known, fault) -> hints.complete(fault == null ? known : NONE));
        });
        return hints;
    }

    private static LeaderHints of(Metadata.Result known, TopicDirectory directory, Endpoint endpoint) {
        Map<String, Map<Integer, Leader>> leaders = new HashMap<>();
        Set<Node> nodes = new LinkedHashSet<>();
        for (Metadata.Topic topic : known.topics()) {
            for (Metadata.Partition partition : topic.partitions()) {
                Optional<Node> node = partition
                        .leader()
                        .flatMap(known::broker)
                        .flatMap(broker -> KafkaBrokers.node(broker, endpoint));
                if (node.isPresent() && directory.mayAdvertiseTerm(topic.id(), partition.term())) {
                    Leader leader = new Leader(node.get().id(), Math.toIntExact(partition.term()));
                    leaders.computeIfAbsent(topic.name(), _ -> new HashMap<>()).put(partition.partition(), leader);
                    nodes.add(node.get());
                }
            }
        }
        return new LeaderHints(leaders, List.copyOf(nodes));
    }
}
