package io.gokafka.api.transport;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.Fetch;
import java.util.Set;

/**
 * Watches the partitions of one reader from one fetch to the next. A transport with fetch sessions waits here, and then fetches only the
 * partitions that have changed. A watch returns no records and checks no rights: watch only what the client may read.
 *
 * <p><b>Lifecycle.</b> A watch takes memory for each partition until it is closed. Close a watch whose wait has failed.
 *
 * <p><b>Threading.</b> For one thread at a time.
 */
public interface FetchWatch extends AutoCloseable {
    /**
     * Waits as long as a fetch of all watched partitions would wait.
     *
     * @param changes the limits of the fetch, with the partitions that are new or that the reader reads from another offset or term
     * @return the partitions to fetch. Each other partition waits for tiered storage, or is read to its end and unchanged since it was last returned
     */
    Set<TopicPartition> await(Fetch changes) throws InterruptedException;

    /** Stops watching a partition. Does nothing for a partition that is not watched. */
    void forget(TopicPartition partition);

    /** Stops watching all partitions. Does not block. */
    @Override
    void close();
}
