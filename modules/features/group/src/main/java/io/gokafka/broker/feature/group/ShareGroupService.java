package io.gokafka.broker.feature.group;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.DeleteGroup;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareGroupHeartbeat;
import io.gokafka.broker.coordinator.CoordinatorRuntime;
import io.gokafka.broker.feature.contract.ShareGroups;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Finds a group's coordinator for {@link ShareGroups}, and for joins and deletions, which need the share feature. Thread-safe. */
final class ShareGroupService implements ShareGroups {
    private final CoordinatorRuntime<GroupCoordinator> coordinators;
    private volatile Function<String, CompletableFuture<Void>> deleteState =
            _ -> CompletableFuture.completedFuture(null);

    private volatile BiConsumer<String, RequestContext> admit = (_, _) -> {};

    ShareGroupService(CoordinatorRuntime<GroupCoordinator> coordinators) {
        this.coordinators = coordinators;
    }

    @Override
    public CompletableFuture<Void> require(String group) {
        return ask(group, coordinator -> coordinator.requireShareGroup(group));
    }

    @Override
    public CompletableFuture<Void> create(String group, RequestContext client) {
        return ask(
                group, coordinator -> coordinator.createShareGroup(group, client, () -> admit.accept(group, client)));
    }

    @Override
    public <T> CompletableFuture<T> whileEmpty(String group, boolean create, Supplier<CompletableFuture<T>> operation) {
        return ask(group, coordinator -> coordinator.whileShareGroupIsEmpty(group, create, operation));
    }

    @Override
    public CompletableFuture<Void> reportStalled(String group, List<TopicPartition> partitions) {
        return ask(group, coordinator -> coordinator.reportStalled(group, partitions));
    }

    @Override
    public CompletableFuture<Map<String, List<String>>> sharedTopics() {
        Map<String, List<String>> all = new ConcurrentHashMap<>();
        return CompletableFuture.allOf(coordinators.leading().stream()
                        .map(coordinator -> coordinator.sharedTopics().thenAccept(all::putAll))
                        .toArray(CompletableFuture<?>[]::new))
                .handle((_, _) -> all);
    }

    @Override
    public void beforeDeletion(Function<String, CompletableFuture<Void>> deleteState) {
        this.deleteState = deleteState;
    }

    @Override
    public void beforeCreation(BiConsumer<String, RequestContext> admit) {
        this.admit = admit;
    }

    CompletableFuture<ShareGroupHeartbeat.Result> heartbeat(ShareGroupHeartbeat request, RequestContext caller) {
        return coordinators
                .require(request.group())
                .heartbeat(request, caller, () -> admit.accept(request.group(), caller));
    }

    /** Runs the change unless the group has workers, and keeps workers out meanwhile. */
    <T> CompletableFuture<T> changeOrdering(String group, Supplier<CompletableFuture<T>> change) {
        return ask(group, coordinator -> coordinator.changeOrdering(group, change));
    }

    /** Deletes a group of any type. */
    CompletableFuture<DeleteGroup.Result> delete(DeleteGroup request) {
        return ask(request.group(), coordinator -> coordinator.delete(request, deleteState));
    }

    private <T> CompletableFuture<T> ask(String group, Function<GroupCoordinator, CompletableFuture<T>> request) {
        try {
            return request.apply(coordinators.require(group));
        } catch (RequestException e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}
