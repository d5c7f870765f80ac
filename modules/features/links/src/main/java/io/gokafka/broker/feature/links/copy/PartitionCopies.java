package io.gokafka.broker.feature.links.copy;

import java.util.List;
import java.util.UUID;

/**
 * The copies of partitions that this broker leads. The metadata steers them: a leader copies, pauses, tries again, accepts a gap and promotes
 * its partition as the records of the link say.
 *
 * <p>Threading: safe for use by several threads.
 */
public interface PartitionCopies {
    /**
     * Refuses links on a broker whose consensus plugin cannot append at a given offset.
     *
     * @throws RequestException {@code UNSUPPORTED}, which names the missing method
     */
    void requireSupport();

    /** The partitions of a link that this broker leads, promoted ones included. A new leader is left out until it knows the committed end. */
    List<CopyProgress> progress(UUID link);

    /**
     * Compares some megabytes of a partition with its source. Blocks for some seconds at most.
     *
     * @param fromOffset 0 at first, then {@link CopyComparison#nextOffset}
     * @throws RequestException {@code NOT_LEADER} when this broker does not lead the partition; {@code INVALID_REQUEST} when the topic
     *     belongs to no link; {@code UNAVAILABLE} when the source does not answer
     */
    CopyComparison verify(UUID topic, int partition, long fromOffset) throws InterruptedException;
}
