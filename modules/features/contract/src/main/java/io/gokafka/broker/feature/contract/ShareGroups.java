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
 * The membership of the share groups that this broker coordinates. The group feature provides this.
 *
 * <p>Threading: safe for use by several threads; nothing blocks. Errors: the futures fail with a {@code RequestException}. Its code is
 * {@code NOT_COORDINATOR} when another broker coordinates the group, and {@code UNKNOWN_GROUP} when the name belongs to a consumer group.
 */
public interface ShareGroups {
    /** Completes when the share group exists. Fails with {@code UNKNOWN_GROUP} otherwise. */
    CompletableFuture<Void> require(String group);

    /** Creates a share group for a client, unless the group exists. Fails with {@code STATE_LIMIT_REACHED} when the group's team has no room. */
    CompletableFuture<Void> create(String group, RequestContext client);

    /**
     * Runs an operation on a share group without members. This coordinator lets no member join until the operation has ended. Fails with
     * {@code GROUP_NOT_EMPTY} when the group has members.
     *
     * @param create whether a missing group is created, as an import; else a missing group fails with {@code UNKNOWN_GROUP}
     * @param operation must not block, and its future must complete in a bounded time
     */
    <T> CompletableFuture<T> whileEmpty(String group, boolean create, Supplier<CompletableFuture<T>> operation);

    /**
     * Assigns partitions that no member fetches from to further members, for a limited time. Does nothing when the name belongs to no share group
     * with members.
     */
    CompletableFuture<Void> reportStalled(String group, List<TopicPartition> partitions);

    /**
     * For each share group of this broker, the topics with more than one subscriber. The result may be out of date, and lacks the groups whose
     * coordinator cannot be read.
     */
    CompletableFuture<Map<String, List<String>>> sharedTopics();

    /**
     * Names what deletes a share group's stored offsets and delivery state. Called at most once, while features are installed.
     *
     * @param deleteState gets the name of a group without members, must not block, and may be repeated. The group is deleted once the
     *     future completes, and stays when the future fails
     */
    void beforeDeletion(Function<String, CompletableFuture<Void>> deleteState);

    /**
     * Names what admits a share group that a client would create. Called at most once, while features are installed.
     *
     * @param admit gets the group's name and the client, must not block, and refuses by a {@code RequestException}
     */
    void beforeCreation(BiConsumer<String, RequestContext> admit);
}
