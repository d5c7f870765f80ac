package io.gokafka.broker.feature.links.mirror;

import io.gokafka.broker.partition.state.CopyHistory;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/**
 * The progress of one mirror partition, on its leader.
 *
 * @param topic the topic's ID in this cluster
 * @param partition the partition number
 * @param startOffset the local log start offset
 * @param endOffset the local high watermark
 * @param source the source partition as last seen; empty until this leader has confirmed that the source still has what was copied
 * @param hasOpenTransaction whether a copied transaction has no committed marker
 * @param promotion where mirroring ended, once the promotion is committed
 * @param copiedBytes the bytes copied since this broker became the leader
 * @param stop why the partition is stopped until an operator acts
 * @param lastError why the last attempt failed, or empty if it succeeded. The leader retries automatically
 */
public record MirrorProgress(
        UUID topic,
        int partition,
        long startOffset,
        long endOffset,
        Optional<SourceOffsets> source,
        boolean hasOpenTransaction,
        Optional<CopyHistory.Seal> promotion,
        long copiedBytes,
        Optional<MirrorStop> stop,
        Optional<String> lastError) {
    /**
     * The offsets of the source partition.
     *
     * @param startOffset its log start offset
     * @param endOffset its high watermark
     * @param age the time since they were requested
     */
    public record SourceOffsets(long startOffset, long endOffset, Duration age) {}
}
