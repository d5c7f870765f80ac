package io.gokafka.broker.feature.contract;

import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.schema.SchemaKey;
import java.util.Optional;

/**
 * Finds registered schemas by id or GUID, without a check of rights. The schema registry provides this. Other questions are requests, such as
 * {@link io.gokafka.api.request.ListSubjects}.
 *
 * <p>An id never changes its meaning, so a caller may keep a schema and its dependencies. The versions of an id can change.
 * All that is said of an id holds for a GUID too.
 *
 * <p>Threading: safe for use by several threads.
 */
public interface SchemaDirectory {
    /**
     * What this broker knows of an id. Never waits, and takes about one look-up in a hash map. The versions may lack the newest changes.
     *
     * @return empty when this broker does not know the id. The id may exist all the same: ask {@link #find}
     */
    Optional<DescribeSchema.Result> known(SchemaKey key);

    /**
     * As {@link #known} for an id that this broker knows; else as {@link #confirm}. When the leader does not answer, an earlier answer counts.
     *
     * @return empty only when the registry's leader has confirmed that the id does not exist
     * @throws io.gokafka.api.request.RequestException with a retriable code when there is no answer
     */
    Optional<DescribeSchema.Result> find(SchemaKey key) throws InterruptedException;

    /**
     * Asks the registry's leader, so the versions have every change that was answered before the call. Waits for a round of messages, and
     * for some seconds when there is no leader. Call this before refusing something because a subject is missing among the versions.
     *
     * @return empty when the id does not exist
     * @throws io.gokafka.api.request.RequestException with a retriable code when there is no answer
     */
    Optional<DescribeSchema.Result> confirm(SchemaKey key) throws InterruptedException;
}
