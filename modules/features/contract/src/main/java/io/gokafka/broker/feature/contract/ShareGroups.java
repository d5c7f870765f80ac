package io.gokafka.broker.feature.contract;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.RequestContext;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The membership of the share groups that this broker coordinates. Provided by the group feature.
 *
 * <p>Threading: thread-safe; nothing blocks. The futures fail with a {@code RequestException}: {@code NOT_COORDINATOR} if another broker
 * coordinates the group, and {@code UNKNOWN_GROUP} if the name belongs to a consumer group.
 */
public interface ShareGroups {
    /** Completes if the share group exists, and otherwise fails with {@code UNKNOWN_GROUP}. */
    CompletableFuture<Void> require(String group);

    /**
     * Creates a share group for a client if it does not exist. Fails with {@code STATE_LIMIT_REACHED} if the group's team is at its limit.
     */
    CompletableFuture<Void> create(String group, RequestContext client);

    /**
     * Runs an operation on an empty share group, and admits no members until it ends. Fails with {@code GROUP_NOT_EMPTY} if the group has
     * members.
     *
     * @param create whether to create a missing group, as an import does; otherwise it fails with {@code UNKNOWN_GROUP}
     * @param operation must not block, and its future must complete in bounded time
     */
    <T> CompletableFuture<T> whileEmpty(String group, boolean create, Supplier<CompletableFuture<T>> operation);

    /**
     * Temporarily assigns partitions that nobody is fetching to additional members. Does nothing unless the name belongs to a share group
     * with members.
     */
    CompletableFuture<Void> reportStalled(String group, List<TopicPartition> partitions);

    /**
     * For each of this broker's share groups, the topics with more than one subscriber. The result may be stale, and omits groups whose
     * coordinator cannot be read.
     */
    CompletableFuture<Map<String, List<String>>> sharedTopics();

    /**
     * Registers the hook that deletes a share group's stored offsets and delivery state. Call at most once, while features are being
     * installed.
     *
     * @param deleteState receives the name of an empty group, must not block, and may be called again. The group is deleted once the future
     *     completes, and kept if it fails
     */
    void beforeDeletion(Function<String, CompletableFuture<Void>> deleteState);

    /**
     * Registers the hook that admits a share group that a client is about to create. Call at most once, while features are being installed.
     *
     * @param admit receives the group name and the client, must not block, and rejects by throwing {@code RequestException}
     */
    void beforeCreation(BiConsumer<String, RequestContext> admit);
}
