package io.gokafka.broker.feature.share;

import io.gokafka.api.request.DescribeQueues;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareState;
import io.gokafka.broker.coordinator.CoordinatorRuntime;
import io.gokafka.broker.feature.contract.QueueUsage;
import io.gokafka.broker.feature.contract.Shortlist;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Background work on stored states: cleans up deleted topics and groups, and resumes dead letters after a failover. Also lists statistics
 * for all states that this broker coordinates.
 *
 * <p>Threading: one worker calls {@link #check}, and {@link #queues} is thread-safe. Both block.
 */
final class ShareMaintenance implements QueueUsage {
    static final Duration INTERVAL = Duration.ofSeconds(2);

    /** Deleting a group deletes its states. Only a fetch that overlaps the deletion can leave a state behind. */
    private static final Duration ORPHANS_INTERVAL = Duration.ofMinutes(10);

    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Logger LOG = System.getLogger(ShareMaintenance.class.getName());

    private final ShareServices services;
    private final CoordinatorRuntime<ShareCoordinator> coordinators;
    private final QueueMeter meter;
    private final QueueRanking ranking = new QueueRanking();
    private long nextOrphans;

    ShareMaintenance(ShareServices services, CoordinatorRuntime<ShareCoordinator> coordinators, QueueMeter meter) {
        this.services = services;
        this.coordinators = coordinators;
        this.meter = meter;
        this.nextOrphans = services.clock().deadline(ORPHANS_INTERVAL);
    }

    @Override
    public DescribeQueues.Result queues(long maxBytes) throws InterruptedException {
        if (maxBytes <= 0) {
            List<ShareState> all = new ArrayList<>();
            boolean isWhole = read(ShareCoordinator::peekAll, all::addAll);
            return new DescribeQueues.Result(meter.stats(all), 0, !isWhole);
        }
        QueueRanking.Round round = ranking.begin(maxBytes);
        boolean isWhole = read(ShareCoordinator::peekAll, round::offer);
        Shortlist.Selection<ShareState> chosen = round.finish();
        return new DescribeQueues.Result(meter.stats(chosen.items()), chosen.omitted(), !isWhole);
    }

    private List<ShareState> states(Function<ShareCoordinator, CompletableFuture<List<ShareState>>> peek)
            throws InterruptedException {
        List<ShareState> states = new ArrayList<>();
        var _ = read(peek, states::addAll);
        return states;
    }

    /** Returns whether every coordinator reported all of its states. */
    private boolean read(
            Function<ShareCoordinator, CompletableFuture<List<ShareState>>> peek, Consumer<List<ShareState>> reader)
            throws InterruptedException {
        boolean isWhole = true;
        for (ShareCoordinator coordinator : coordinators.leading()) {
            try {
                isWhole &= coordinator.isLoaded();
                reader.accept(services.kernel().caller().await(peek.apply(coordinator), TIMEOUT));
            } catch (RequestException e) {
                LOG.log(Level.DEBUG, "Failed to read the state of some share groups: {0}", e.getMessage());
                isWhole = false;
            }
        }
        return isWhole;
    }

    void check() throws InterruptedException {
        if (!services.kernel().router().isOpen()
                || !services.kernel().metadata().isFreshSinceStart()) {
            return;
        }
        // Measuring makes a leader load a queue that has dead letters.
        var _ = meter.stats(states(ShareCoordinator::peekDeadLetters));
        boolean orphansAreDue = services.clock().isPast(nextOrphans);
        if (orphansAreDue) {
            nextOrphans = services.clock().deadline(ORPHANS_INTERVAL);
        }
        for (ShareCoordinator coordinator : coordinators.leading()) {
            try {
                var _ = services.kernel().caller().await(coordinator.forgetDeletedTopics(), TIMEOUT);
                if (orphansAreDue) {
                    forgetDeletedGroups(coordinator);
                }
            } catch (RequestException e) {
                LOG.log(Level.DEBUG, "Failed to clean up share group state; will retry: {0}", e.getMessage());
            }
        }
    }

    private void forgetDeletedGroups(ShareCoordinator coordinator) throws InterruptedException {
        for (Map.Entry<String, Long> group : services.kernel()
                .caller()
                .await(coordinator.versions(), TIMEOUT)
                .entrySet()) {
            if (!services.calls().groupExists(group.getKey())) {
                var _ = services.kernel()
                        .caller()
                        .await(coordinator.deleteIfUnused(group.getKey(), group.getValue()), TIMEOUT);
            }
        }
    }
}
