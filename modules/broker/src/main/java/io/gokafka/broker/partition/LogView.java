package io.gokafka.broker.partition;

import io.gokafka.api.record.BatchHeader;
import io.gokafka.api.request.AbortedTransaction;
import java.util.Iterator;
import java.util.List;

/**
 * What readers need to know of a log beside its entries.
 *
 * <p>Threading: safe for use by several threads.
 */
interface LogView {
    /** An offset counts for 32 MiB, which is the largest batch: rather too much than too little. */
    int BYTES_PER_OFFSET_BITS = 25;

    /** The first offset that there is for clients. */
    long logStart();

    /** A count that grows with what is committed, by its bytes or more; cheap. */
    long committedBytes();

    /** The offset up to which the log may have offsets without records: by compaction, or because the source of a copy had none. */
    long compactedTo();

    /** The last stable offset, given a high watermark that was read before this call. */
    long stableOffset(long highWatermark);

    /** Whether a transaction was aborted whose marker stands at an offset or later. */
    boolean hasAbortedFrom(long offset);

    /** The marker of an aborted transaction: of those at an offset or later, so many are passed over. {@code Long.MAX_VALUE} for none. */
    long abortMarkerFrom(long offset, int passedOver);

    /** Below this offset, aborted transactions were forgotten because compaction had removed their records. It only grows; cheap. */
    default long compactedAwayBelow() {
        return 0;
    }

    /** The aborted transactions that a reader of some batches below the last stable offset has to know, by their first offsets. */
    List<AbortedTransaction> aborted(Iterator<BatchHeader> batches);

    /** Of a replica whose log starts where its store does, and has no transactions. */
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
