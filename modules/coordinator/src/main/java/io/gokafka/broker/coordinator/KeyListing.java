package io.gokafka.broker.coordinator;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.control.MoveWatch;
import io.gokafka.broker.request.ClusterDirectory;
import io.gokafka.broker.request.Kernel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Handles a request to list groups or transactions, such that the merged lists of all brokers are complete. In addition to its own
 * partitions, a broker lists those that the client {@linkplain ListingGaps may miss}, by querying their leaders. As a result, a client may
 * get a key twice.
 *
 * <p>Threading: thread-safe.
 *
 * @param <C> the coordinator of one partition
 * @param <T> the type of a list entry
 */
public final class KeyListing<C extends Coordinator, T> {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Asks another broker for the entries that it coordinates. */
    public interface Remote<T> {
        /** Blocks. Throws {@link RequestException} if the list is unavailable. */
        List<T> list(BrokerId broker, Duration timeout) throws InterruptedException;
    }

    private final Kernel kernel;
    private final CoordinatorRuntime<C> runtime;
    private final Function<C, CompletableFuture<List<T>>> local;
    private final Remote<T> remote;
    private final Function<T, String> key;
    private final MoveWatch.Confirmation confirmation;

    /** Creates a listing from functions that read the entries. For {@code local}, see {@link CoordinatorRuntime#listAll}. */
    public KeyListing(
            Kernel kernel,
            CoordinatorRuntime<C> runtime,
            Function<C, CompletableFuture<List<T>>> local,
            Remote<T> remote,
            Function<T, String> key) {
        this(kernel, runtime, local, remote, key, kernel.peers()::confirmLeads);
    }

    KeyListing(
            Kernel kernel,
            CoordinatorRuntime<C> runtime,
            Function<C, CompletableFuture<List<T>>> local,
            Remote<T> remote,
            Function<T, String> key,
            MoveWatch.Confirmation confirmation) {
        this.kernel = kernel;
        this.runtime = runtime;
        this.local = local;
        this.remote = remote;
        this.key = key;
        this.confirmation = confirmation;
    }

    /**
     * Returns this broker's part of a listing. If the caller is another broker, it gets only the entries that this broker coordinates.
     * Blocks.
     *
     * @throws RequestException {@code NO_LEADER} if the part would be incomplete
     */
    public List<T> list(RequestContext context) throws InterruptedException {
        if (kernel.leader().isBroker(context)) {
            return runtime.listAll(local);
        }
        Map<Integer, Set<BrokerId>> gaps = runtime.gaps().open();
        try {
            return listWith(gaps);
        } catch (RequestException rejected) {
            runtime.gaps().keep(gaps);
            throw rejected;
        }
    }

    /** Adds the partitions without a serving leader to the gaps. */
    private List<T> listWith(Map<Integer, Set<BrokerId>> gaps) throws InterruptedException {
        Set<BrokerId> serving = kernel.directory().serving(kernel.peers());
        List<Metadata.Partition> partitions = kernel.metadata()
                .image()
                .topic(runtime.topic())
                .map(topic ->
                        kernel.directory().describeForListing(topic, serving).partitions())
                .orElse(List.of());
        List<Integer> leaderless = partitions.stream()
                .filter(p -> p.leader().isEmpty())
                .filter(p -> gaps.containsKey(p.partition())
                        || p.replicas().contains(kernel.self())
                        || p.replicas().stream().noneMatch(serving::contains))
                .map(Metadata.Partition::partition)
                .toList();
        if (!leaderless.isEmpty()) {
            leaderless.forEach(partition -> gaps.putIfAbsent(partition, serving));
            throw ClusterDirectory.incompleteList(runtime.topic(), runtime.name(), leaderless);
        }
        List<T> entries = new ArrayList<>();
        for (Map.Entry<BrokerId, List<Metadata.Partition>> led :
                toList(partitions, gaps).entrySet()) {
            entries.addAll(
                    led.getKey().equals(kernel.self())
                            ? listHere(led.getValue())
                            : listAt(led.getKey(), led.getValue(), partitions.size()));
        }
        return entries;
    }

    /** The partitions that this broker must list, grouped by leader. */
    private Map<BrokerId, List<Metadata.Partition>> toList(
            List<Metadata.Partition> partitions, Map<Integer, Set<BrokerId>> gaps) {
        Map<BrokerId, List<Metadata.Partition>> byLeader = new TreeMap<>();
        for (Metadata.Partition partition : partitions) {
            Set<BrokerId> asked = gaps.get(partition.partition());
            partition
                    .leader()
                    .filter(leader -> leader.equals(kernel.self()) || (asked != null && !asked.contains(leader)))
                    .ifPresent(leader -> byLeader.computeIfAbsent(leader, _ -> new ArrayList<>())
                            .add(partition));
        }
        return byLeader;
    }

    private List<T> listHere(List<Metadata.Partition> partitions) {
        List<C> coordinators = partitions.stream()
                .map(partition -> runtime.hosted(partition.partition()).orElseThrow(runtime::changing))
                .toList();
        return runtime.list(coordinators, local);
    }

    /** A leader's list covers a partition if the leader's term began before the request and is still current after the response. */
    private List<T> listAt(BrokerId leader, List<Metadata.Partition> partitions, int partitionCount)
            throws InterruptedException {
        try {
            List<T> entries = remote.list(leader, TIMEOUT);
            Set<Integer> covered = new HashSet<>();
            for (Metadata.Partition partition : partitions) {
                confirmation.confirmLeads(
                        leader, new TopicPartition(runtime.topic(), partition.partition()), partition.term());
                covered.add(partition.partition());
            }
            return entries.stream()
                    .filter(entry ->
                            covered.contains(CoordinatorPartitioner.partitionFor(key.apply(entry), partitionCount)))
                    .toList();
        } catch (RequestException _) {
            throw runtime.changing();
        }
    }
}
