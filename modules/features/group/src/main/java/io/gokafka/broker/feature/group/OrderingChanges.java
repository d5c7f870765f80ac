package io.gokafka.broker.feature.group;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.AlterGroupConfig;
import io.gokafka.api.request.AlterTopicConfig.Change;
import io.gokafka.api.request.AlterTopicConfig.Operation;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.config.ConsumerTimes;
import io.gokafka.broker.feature.contract.ShareGroupSetting;
import io.gokafka.broker.feature.contract.ShareSettings;
import io.gokafka.broker.feature.group.config.GroupConfigRules;
import io.gokafka.broker.request.ClusterCaller;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Stores settings that change a share group's ordering mode. The metadata leader knows whether the mode changes, and the group's
 * coordinator knows the workers.
 *
 * <ol>
 *   <li>The metadata leader rejects the ordinary request; see {@link GroupConfigRules#checkChange}.
 *   <li>The originating broker sends the request to the coordinator, which rejects it if the group has workers, and otherwise keeps them
 *       out.
 *   <li>The coordinator asks the metadata leader to store the settings, and admits workers again once all reachable brokers know the mode.
 * </ol>
 *
 * <p>Between brokers, an extra change in the request identifies the step. It is never stored, and is rejected if a client sends it.
 *
 * <p>Threading: thread-safe; blocks.
 */
record OrderingChanges(ClusterCaller cluster, ShareGroupService shares, ConsumerTimes times, ShareSettings share) {
    private static final String MODE = ShareGroupSetting.ORDERING_MODE.key();
    private static final String STEP = "__ordering.step";
    private static final Change CLOSE_GROUP = new Change(STEP, Operation.SET, Optional.of("close-group"));
    private static final Change STORE = new Change(STEP, Operation.SET, Optional.of("store"));
    private static final Duration COORDINATOR_WAIT = Duration.ofSeconds(15);
    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration PAUSE = Duration.ofMillis(20);

    /** Writes a request the ordinary way, or through the group's coordinator if it turns out to change the mode. */
    void write(AlterGroupConfig request, ClusterCaller.Action<AlterGroupConfig> ordinary) throws InterruptedException {
        try {
            ordinary.run(request);
        } catch (RequestException e) {
            if (e.code() != ErrorCode.NOT_COORDINATOR) {
                throw e;
            }
            var _ = ClusterCaller.retry(COORDINATOR_WAIT, PAUSE, ClusterCaller.NOT_DONE, _ -> askCoordinator(request));
        }
    }

    /**
     * Writes a request even if it changes the mode of a group with workers. This is for a restore, whose topics cannot be fetched yet. In
     * the group's other topics, leaders pause delivery until the in-flight jobs have finished.
     */
    void writeOverWorkers(AlterGroupConfig request) throws InterruptedException {
        var _ = store(request, RequestContext.LOCAL);
        var _ = cluster.kernel()
                .barrier()
                .confirm(); // a lagging broker sees the mode before it sees the end of the restore
    }

    /** Whether the request is a step requested by another broker. */
    static boolean isStep(AlterGroupConfig request) {
        return request.changes().contains(CLOSE_GROUP) || request.changes().contains(STORE);
    }

    /** Runs a step for another broker. */
    AlterGroupConfig.Result runStep(AlterGroupConfig step, RequestContext broker) throws InterruptedException {
        AlterGroupConfig request = with(
                step, step.changes().stream().filter(change -> !change.name().equals(STEP)));
        return step.changes().contains(STORE) ? store(request, broker) : coordinate(request);
    }

    private AlterGroupConfig.Result askCoordinator(AlterGroupConfig request) throws InterruptedException {
        BrokerId coordinator = cluster.coordinatorOf(request.group(), COORDINATOR_WAIT);
        return coordinator.equals(cluster.kernel().self())
                ? coordinate(request)
                : cluster.askWhileReachable(coordinator, asStep(request, CLOSE_GROUP), CHANGE_TIMEOUT);
    }

    private AlterGroupConfig.Result coordinate(AlterGroupConfig request) throws InterruptedException {
        return cluster.await(shares.changeOrdering(request.group(), () -> storeInBackground(request)), CHANGE_TIMEOUT);
    }

    /** Uses a separate thread, so that workers stay out even if the caller gives up. */
    private CompletableFuture<AlterGroupConfig.Result> storeInBackground(AlterGroupConfig request) {
        CompletableFuture<AlterGroupConfig.Result> done = new CompletableFuture<>();
        Thread.ofVirtual().name("share-ordering").start(() -> {
            try {
                AlterGroupConfig.Result stored = store(request, RequestContext.LOCAL);
                if (!request.validateOnly()) {
                    awaitBrokers();
                }
                done.complete(stored);
            } catch (InterruptedException | RuntimeException e) {
                done.completeExceptionally(e);
            }
        });
        return done;
    }

    private AlterGroupConfig.Result store(AlterGroupConfig request, RequestContext caller) throws InterruptedException {
        GroupConfigRules rules = new GroupConfigRules(times, share, true);
        return cluster.kernel()
                .leader()
                .apply(asStep(request, STORE), () -> cluster.kernel().metadata().alterConfig(request, rules), caller);
    }

    /** A partition leader without the change would serve the first worker in the old mode. */
    private void awaitBrokers() throws InterruptedException {
        Set<BrokerId> behind = cluster.kernel().barrier().confirm();
        if (!behind.isEmpty()) {
            throw new RequestException(
                    ErrorCode.INDETERMINATE,
                    MODE + " was saved, but brokers " + behind
                            + " have not confirmed the new mode; check them with 'gokafka status' before you start workers");
        }
    }

    private static AlterGroupConfig asStep(AlterGroupConfig request, Change step) {
        return with(request, Stream.concat(request.changes().stream(), Stream.of(step)));
    }

    private static AlterGroupConfig with(AlterGroupConfig request, Stream<Change> changes) {
        return new AlterGroupConfig(request.group(), changes.toList(), request.replace(), request.validateOnly());
    }
}
