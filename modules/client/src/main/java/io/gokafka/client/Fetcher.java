package io.gokafka.client;

import io.gokafka.api.HostPort;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.request.AbortedBatches;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.RequestException;
import io.gokafka.client.cluster.Cluster;
import io.gokafka.client.cluster.Leader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/**
 * Prefetches records in bounded memory, with one long poll per broker. Requests are sent and decoded on background threads.
 *
 * <p>Confined to the consumer's thread.
 */
final class Fetcher {
    /** A fetch is abandoned if the broker overruns its wait time by this much, since the read can be repeated anywhere. */
    private static final Duration MAX_DELAY = Duration.ofSeconds(5);

    /**
     * The wait of a fetch that may lack some of its broker's partitions. They cannot be read until it ends, so a full wait would delay their
     * records.
     */
    private static final Duration PARTIAL_WAIT = Duration.ofMillis(25);

    private final ConsumerConfig config;
    private final Cluster cluster;
    private final Duration timeout;
    private final Consumer<ConsumerEvent> events;
    private final Map<HostPort, Integer> inProgress = new HashMap<>();
    private final boolean isAnyReplica;
    /** Different consumers start with different brokers. */
    private final int firstTurn = ThreadLocalRandom.current().nextInt(1 << 16);

    private long reserved;

    /** The broker to fetch from. */
    private record Target(HostPort broker, Optional<Leader> leader) {}

    Fetcher(ConsumerConfig config, ClientConfig client, Cluster cluster, Consumer<ConsumerEvent> events) {
        this.config = config;
        this.cluster = cluster;
        Duration delay = client.requestTimeout().compareTo(MAX_DELAY) < 0 ? client.requestTimeout() : MAX_DELAY;
        this.timeout = config.fetchMaxWait().plus(delay);
        this.events = events;
        this.isAnyReplica = config.readFrom() == ReadFrom.ANY_REPLICA;
    }

    /** Starts the fetches that are possible now. Partitions with no known broker are passed to {@code leaderless}. */
    void fetch(Collection<PartitionState> partitions, Consumer<PartitionState> leaderless) {
        long buffered = 0;
        boolean isPositioning = false;
        Map<HostPort, List<ConsumerEvent.Wanted>> byBroker = new LinkedHashMap<>();
        for (PartitionState state : partitions) {
            buffered += state.buffered();
            isPositioning |= state.isBeingPositioned();
            if (state.canFetch()) {
                target(state).ifPresentOrElse(p -> want(state, p, byBroker), () -> leaderless.accept(state));
            }
        }
        int share = Math.max(1, config.fetchMaxBytes() / 2 / brokers(byBroker.keySet()));
        for (Map.Entry<HostPort, List<ConsumerEvent.Wanted>> entry : byBroker.entrySet()) {
            boolean hasRoom = buffered + reserved + share <= config.fetchMaxBytes() || buffered + reserved == 0;
            if (hasRoom) {
                boolean isPartial = isPositioning || inProgress.getOrDefault(entry.getKey(), 0) > 0;
                start(entry.getKey(), entry.getValue(), share, maxWait(isPartial));
            }
        }
    }

    /** The number of brokers that share the memory: those being fetched from now, and those that already were. */
    private int brokers(Set<HostPort> asked) {
        Set<HostPort> all = new HashSet<>(asked);
        inProgress.forEach((broker, count) -> {
            if (count > 0) {
                all.add(broker);
            }
        });
        return Math.max(1, all.size());
    }

    /** Records that a fetch has completed. */
    void ended(ConsumerEvent.Fetched fetched) {
        reserved -= fetched.reserved();
        inProgress.merge(fetched.broker(), -1, Integer::sum);
    }

    private Optional<Target> target(PartitionState state) {
        return switch (config.readFrom()) {
            case LEADER -> cluster.leader(state.partition()).map(l -> new Target(l.address(), Optional.of(l)));
            case ANY_REPLICA ->
                cluster.replica(state.partition(), firstTurn + state.turn()).map(a -> new Target(a, Optional.empty()));
        };
    }

    private void want(PartitionState state, Target target, Map<HostPort, List<ConsumerEvent.Wanted>> byBroker) {
        // A partition that is new, or was just repositioned, does not wait for the others' long poll to end.
        if (state.isUrgent() || inProgress.getOrDefault(target.broker(), 0) == 0) {
            byBroker.computeIfAbsent(target.broker(), _ -> new ArrayList<>())
                    .add(new ConsumerEvent.Wanted(state, state.generation(), state.fetchOffset(), target.leader()));
        }
    }

    private Duration maxWait(boolean isPartial) {
        return isPartial && PARTIAL_WAIT.compareTo(config.fetchMaxWait()) < 0 ? PARTIAL_WAIT : config.fetchMaxWait();
    }

    private void start(HostPort broker, List<ConsumerEvent.Wanted> wanted, int share, Duration maxWait) {
        wanted.forEach(w -> w.state().begin());
        reserved += share;
        inProgress.merge(broker, 1, Integer::sum);
        Thread.ofVirtual()
                .name("gokafka-fetch-" + broker)
                .start(() ->
                        events.accept(new ConsumerEvent.Fetched(broker, share, ask(broker, wanted, share, maxWait))));
    }

    private List<ConsumerEvent.Part> ask(
            HostPort broker, List<ConsumerEvent.Wanted> wanted, int share, Duration maxWait) {
        List<Fetch.Partition> partitions =
                wanted.stream().map(w -> partition(w, share)).toList();
        Fetch request = new Fetch(partitions, 1, share, maxWait, isAnyReplica, config.isolation());
        try (Fetch.Result result = cluster.connections().call(broker, request, timeout)) {
            return parts(wanted, result);
        } catch (RequestException e) {
            return failed(wanted, e.failure());
        } catch (RuntimeException e) {
            return failed(wanted, Failure.of(ErrorCode.INTERNAL, "failed to read a response: " + e));
        }
    }

    private Fetch.Partition partition(ConsumerEvent.Wanted wanted, int share) {
        TopicPartition partition = wanted.state().partition();
        int max = Math.min(share, config.partitionMaxBytes());
        return new Fetch.Partition(partition.topic(), partition.partition(), wanted.offset(), max);
    }

    private static List<ConsumerEvent.Part> parts(List<ConsumerEvent.Wanted> wanted, Fetch.Result result) {
        if (result.partitions().size() != wanted.size()) {
            return failed(
                    wanted, Failure.of(ErrorCode.INTERNAL, "the partitions in the response do not match the request"));
        }
        List<ConsumerEvent.Part> parts = new ArrayList<>();
        for (int i = 0; i < wanted.size(); i++) {
            parts.add(part(wanted.get(i), result.partitions().get(i)));
        }
        return parts;
    }

    private static ConsumerEvent.Part part(ConsumerEvent.Wanted wanted, Fetch.PartitionResult result) {
        if (result.failure().isPresent()) {
            return new ConsumerEvent.Part.Failed(wanted, result.failure().get());
        }
        try {
            AbortedBatches aborted = new AbortedBatches(result.aborted());
            return new ConsumerEvent.Part.Records(
                    wanted,
                    FetchedChunk.decode(result.records().toBuffer(), aborted, wanted.offset()),
                    result.topicId());
        } catch (InvalidBatchException e) {
            String where = wanted.state().partition() + " from offset " + wanted.offset();
            return new ConsumerEvent.Part.Failed(
                    wanted, Failure.of(ErrorCode.CORRUPT_BATCH, where + ": " + e.getMessage()));
        }
    }

    private static List<ConsumerEvent.Part> failed(List<ConsumerEvent.Wanted> wanted, Failure why) {
        return wanted.stream()
                .<ConsumerEvent.Part>map(w -> new ConsumerEvent.Part.Failed(w, why))
                .toList();
    }
}
