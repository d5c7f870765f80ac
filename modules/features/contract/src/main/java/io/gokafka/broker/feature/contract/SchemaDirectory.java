package io.gokafka.broker.feature.contract;

import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.schema.SchemaKey;
import java.util.Optional;

/**
 * Looks up registered schemas by ID or GUID, without checking permissions. Provided by the schema registry. Other queries are requests,
 * such as {@link io.gokafka.api.request.ListSubjects}.
 *
 * <p>An ID never changes its meaning, so callers may cache a schema and its dependencies, but the versions that use an ID can change. The
 * same holds for GUIDs.
 *
 * <p>Threading: thread-safe.
 */
public interface SchemaDirectory {
    /**
     * What this broker knows about an ID. Never blocks, and costs about one hash lookup. The versions may be slightly stale.
     *
     * @return empty if this broker does not know the ID. It may still exist, so use {@link #find}
     */
    Optional<DescribeSchema.Result> known(SchemaKey key);

    /**
     * Like {@link #known} if this broker knows the ID, and otherwise like {@link #confirm}. If the leader does not respond, an earlier
     * response is used.
     *
     * @return empty only if the registry's leader has confirmed that the ID does not exist
     * @throws io.gokafka.api.request.RequestException with a retriable code if there is no response
     */
    Optional<DescribeSchema.Result> find(SchemaKey key) throws InterruptedException;

    /**
     * Asks the registry's leader, so the versions reflect every change acknowledged before the call. Waits for a round trip, or for a few
     * seconds if there is no leader. Call this before rejecting something because a subject is missing from the versions.
     *
     * @return empty if the ID does not exist
     * @throws io.gokafka.api.request.RequestException with a retriable code if there is no response
     */
    Optional<DescribeSchema.Result> confirm(SchemaKey key) throws InterruptedException;
}
