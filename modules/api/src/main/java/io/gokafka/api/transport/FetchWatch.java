package io.gokafka.api.transport;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.Fetch;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Watches one reader's partitions between fetches. A transport with fetch sessions waits here, and then fetches only the partitions that
 * have changed. A watch returns no records and checks no permissions, so watch only what the client may read.
 *
 * <p><b>Lifecycle.</b> A watch holds memory for each partition until it is closed. Close a watch after a failed wait.
 *
 * <p><b>Threading.</b> For use by one thread at a time.
 */
public interface FetchWatch extends AutoCloseable {
    /**
     * Waits as long as a fetch of all watched partitions would wait.
     *
     * @param changes the limits of the fetch, with the partitions that are new or that the reader now reads from a different offset or term
     * @return the partitions to fetch. Every other partition is either waiting for tiered storage, or has been read to its end and is
     *     unchanged since it was last returned
     */
    Set<TopicPartition> await(Fetch changes) throws InterruptedException;

    /**
     * Like {@link #await(Fetch)}, for a thread that must not be interrupted. The default implementation waits the full time.
     *
     * @param abandoned ends the wait when it completes
     * @throws InterruptedException also if the wait was abandoned
     */
    default Set<TopicPartition> await(Fetch changes, CompletableFuture<?> abandoned) throws InterruptedException {
        return await(changes);
    }

    /** Stops watching a partition. Does nothing for a partition that is not watched. */
    void forget(TopicPartition partition);

    /** Stops watching all partitions. Does not block. */
    @Override
    void close();
}
