package io.gokafka.broker.feature.links.mirror;

import java.util.List;
import java.util.UUID;

/**
 * The mirror partitions that this broker leads. The metadata controls them: a leader mirrors, pauses, retries, accepts a gap or promotes
 * its partition as the link's records direct. Thread-safe.
 */
public interface MirrorPartitions {
    /**
     * Rejects links on a broker whose consensus plugin cannot append at a given offset.
     *
     * @throws RequestException {@code UNSUPPORTED}, naming the missing method
     */
    void requireSupport();

    /**
     * The partitions of a link that this broker leads, including promoted ones. A new leader is omitted until it knows the committed end
     * offset.
     */
    List<MirrorProgress> progress(UUID link);

    /**
     * Compares a few megabytes of a partition with its source. Blocks for a few seconds at most.
     *
     * @param fromOffset 0 at first, then {@link MirrorComparison#nextOffset}
     * @throws RequestException {@code NOT_LEADER} if this broker does not lead the partition; {@code INVALID_REQUEST} if the topic belongs
     *     to no link; {@code UNAVAILABLE} if the source does not respond
     */
    MirrorComparison verify(UUID topic, int partition, long fromOffset) throws InterruptedException;
}
