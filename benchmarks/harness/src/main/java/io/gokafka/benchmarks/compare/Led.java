package io.gokafka.benchmarks.compare;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.network.ConnectionMode;
import org.apache.kafka.common.security.ssl.SslFactory;

/** The partitions of a topic that one broker leads. */
public record Led(InetSocketAddress broker, String topic, List<Integer> partitions, Optional<SslFactory> tls) {
    /** For a broker without TLS. */
    public Led(InetSocketAddress broker, String topic, List<Integer> partitions) {
        this(broker, topic, partitions, Optional.empty());
    }

    static List<Led> of(Round round, String topic) throws ExecutionException, InterruptedException {
        Map<InetSocketAddress, List<Integer>> byLeader = new HashMap<>();
        for (var partition : Objects.requireNonNull(round.admin()
                        .describeTopics(List.of(topic))
                        .allTopicNames()
                        .get()
                        .get(topic))
                .partitions()) {
            InetSocketAddress leader = new InetSocketAddress(
                    partition.leader().host(), partition.leader().port());
            byLeader.computeIfAbsent(leader, _ -> new ArrayList<>()).add(partition.partition());
        }
        Optional<SslFactory> tls = tlsOf(round.peer().client());
        return byLeader.entrySet().stream()
                .map(led -> new Led(led.getKey(), topic, led.getValue(), tls))
                .toList();
    }

    private static Optional<SslFactory> tlsOf(Map<String, Object> client) {
        if (!"SSL".equals(client.get(AdminClientConfig.SECURITY_PROTOCOL_CONFIG))) {
            return Optional.empty();
        }
        SslFactory factory = new SslFactory(ConnectionMode.CLIENT);
        factory.configure(new AdminClientConfig(client).values());
        return Optional.of(factory);
    }

    /** Something that a thread does with one broker; returns a number of bytes. */
    interface Work {
        long with(Led led) throws IOException;
    }

    /** Works with all the brokers at once, and gives the sum. */
    static CompletableFuture<Long> start(List<Led> brokers, Work work) {
        return brokers.stream()
                .map(led -> CompletableFuture.supplyAsync(
                        () -> {
                            try {
                                return work.with(led);
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        },
                        task -> Thread.ofPlatform().daemon().start(task)))
                .reduce(CompletableFuture.completedFuture(0L), (one, other) -> one.thenCombine(other, Long::sum));
    }
}
