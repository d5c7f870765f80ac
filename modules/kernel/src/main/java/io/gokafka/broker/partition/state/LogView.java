package io.gokafka.broker.partition.state;

import io.gokafka.api.request.AbortedTransaction;
import io.gokafka.broker.partition.replica.Replica;
import io.gokafka.broker.tier.TierList;
import io.gokafka.common.storage.BatchHeader;
import java.util.Iterator;
import java.util.List;

/**
 * The state that readers need in addition to a log's entries.
 *
 * <p>Threading: safe for use by several threads.
 */
public interface LogView {
    /** One offset counts as 32 MiB, the largest batch, so that the estimate is never too low. */
    int BYTES_PER_OFFSET_BITS = 25;

    /** The log start offset: the first offset that clients can read. */
    long logStart();

    /** The committed log start offset. This replica may already have freed records above it. */
    default long committedLogStart() {
        return logStart();
    }

    /** The first offset that is read from the stored log. The offsets from the log start offset up to here are read from tiered storage. */
    default long localStart() {
        return logStart();
    }

    /** The committed list of objects in tiered storage; cheap. */
    default TierList tier() {
        return TierList.NONE;
    }

    /** A count that grows by at least the bytes of each commit; cheap. */
    long committedBytes();

    /** Below this offset, the log may have offsets without records, due to compaction here or gaps in the source of a copy. */
    long compactedTo();

    /** The last stable offset, given a high watermark that was read before this call. */
    long stableOffset(long highWatermark);

    /** Whether there is an abort marker at or after an offset. */
    boolean hasAbortedFrom(long offset);

    /** The offset of the first abort marker at or after an offset, after skipping {@code passedOver} markers; {@code Long.MAX_VALUE} for none. */
    long abortMarkerFrom(long offset, int passedOver);

    /** Below this offset, aborted transactions were forgotten because compaction had removed their records. It only grows; cheap. */
    default long compactedAwayBelow() {
        return 0;
    }

    /** The aborted transactions that a reader of these batches must know, sorted by first offset. The batches are below the last stable offset. */
    List<AbortedTransaction> aborted(Iterator<BatchHeader> batches);

    /** The view of a replica without transactions, whose log start offset is that of its stored log. */
    static LogView of(Replica replica) {
        return new LogView() {
            @Override
            public long logStart() {
                return replica.log().bounds().startOffset();
            }

            @Override
            public long committedBytes() {
                return replica.highWatermark().offset() << BYTES_PER_OFFSET_BITS;
            }

            @Override
            public long compactedTo() {
                return 0;
            }

            @Override
            public long stableOffset(long highWatermark) {
                return highWatermark;
            }

            @Override
            public boolean hasAbortedFrom(long offset) {
                return false;
            }

            @Override
            public long abortMarkerFrom(long offset, int passedOver) {
                return TransactionTable.NONE;
            }

            @Override
            public List<AbortedTransaction> aborted(Iterator<BatchHeader> batches) {
                return List.of();
            }
        };
    }
}
