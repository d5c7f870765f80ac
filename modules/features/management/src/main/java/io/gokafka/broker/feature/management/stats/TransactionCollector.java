package io.gokafka.broker.feature.management.stats;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.TopicNames;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ListTransactions;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.peer.Peers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The transactional producers of all brokers, regardless of a user's permissions. A coordinator confirms its list with its replicas, so
 * brokers are only queried on demand. Thread-safe.
 */
public final class TransactionCollector {
    /** Five times the default timeout of Kafka's producers. */
    static final Duration OLD = Duration.ofMinutes(5);

    private static final Duration RESPONSE = Duration.ofSeconds(1);
    private static final long RECENT_NANOS = Duration.ofSeconds(10).toNanos();

    /** A producer, and the broker that listed it. */
    public record Listed(BrokerId coordinator, ListTransactions.Transaction transaction) {
        /** The transactional ID. */
        public String id() {
            return transaction.transactionalId();
        }

        /** Whether the transaction has been open for so long that it needs attention; {@code now} is in epoch milliseconds. */
        public boolean isOld(long now) {
            return transaction.started() >= 0 && now - transaction.started() > OLD.toMillis();
        }
    }

    /** The producers of the brokers in {@code unanswered} are missing, and {@code omitted} further producers did not fit. */
    public record Result(List<Listed> transactions, List<BrokerId> unanswered, int omitted) {}

    private record Open(long askedAt, List<Listed> transactions) {}

    private final Supplier<ClusterImage> image;
    private final Supplier<List<BrokerInfo>> brokers;
    private final Peers peers;
    private final AtomicReference<@Nullable CompletableFuture<Result>> listing = new AtomicReference<>();
    private volatile @Nullable Open open;

    public TransactionCollector(Supplier<ClusterImage> image, Supplier<List<BrokerInfo>> brokers, Peers peers) {
        this.image = image;
        this.brokers = brokers;
        this.peers = peers;
    }

    /** Queries all live brokers, waiting up to a second. Concurrent callers share one list, which bounds the memory. */
    public Result now() throws InterruptedException {
        CompletableFuture<Result> own = new CompletableFuture<>();
        CompletableFuture<Result> running = listing.compareAndExchange(null, own);
        if (running != null) {
            try {
                return running.get();
            } catch (ExecutionException _) {
                throw new RequestException(ErrorCode.UNAVAILABLE, "failed to list transactions; try again");
            }
        }
        try {
            own.complete(list(false));
            return own.join();
        } catch (InterruptedException | RuntimeException e) {
            own.completeExceptionally(e);
            throw e;
        } finally {
            listing.set(null);
        }
    }

    private Result list(boolean openOnly) throws InterruptedException {
        long askedAt = System.nanoTime();
        if (image.get().topic(TopicNames.TRANSACTION_STATE).isEmpty()) {
            return new Result(List.of(), List.of(), 0);
        }
        Map<BrokerId, ListTransactions.Result> lists = new ConcurrentHashMap<>();
        List<BrokerInfo> all = brokers.get();
        ListTransactions request = new ListTransactions(openOnly, StatsBudget.OF_HEAP.transactions(all.size()));
        List<Thread> asking = all.stream()
                .filter(BrokerInfo::alive)
                .map(broker -> Thread.startVirtualThread(() -> ask(broker.id(), request, lists)))
                .toList();
        for (Thread thread : asking) {
            thread.join();
        }
        List<Listed> listed = new ArrayList<>();
        lists.forEach((broker, list) -> list.transactions().forEach(each -> listed.add(new Listed(broker, each))));
        open = new Open(
                askedAt,
                listed.stream()
                        .filter(each -> each.transaction().started() >= 0)
                        .toList());
        return new Result(
                listed,
                all.stream()
                        .map(BrokerInfo::id)
                        .filter(id -> !lists.containsKey(id))
                        .toList(),
                lists.values().stream()
                        .mapToInt(ListTransactions.Result::omitted)
                        .sum());
    }

    /** The transactions that were open at most ten seconds ago. */
    List<Listed> recentlyOpen() throws InterruptedException {
        Open known = open;
        if (known == null || System.nanoTime() - known.askedAt() > RECENT_NANOS) {
            var _ = list(true);
            known = open;
        }
        return known == null ? List.of() : known.transactions();
    }

    private void ask(BrokerId broker, ListTransactions request, Map<BrokerId, ListTransactions.Result> lists) {
        try {
            lists.put(broker, peers.ask(broker, request, RESPONSE));
        } catch (RequestException | InterruptedException _) {
            // The result lists the broker as unanswered.
        }
    }
}
