package io.gokafka.broker.feature.links.mirror;

import java.util.OptionalLong;

/**
 * Why a partition has stopped mirroring until an operator acts. What was already copied is kept.
 *
 * @param kind the machine-readable cause
 * @param message what happened and what to do
 * @param gapEnd the offset below which an operator can accept missing records; empty if accepting a gap would not help
 */
public record MirrorStop(Kind kind, String message, OptionalLong gapEnd) {
    /** The causes. */
    public enum Kind {
        /** The source has lost records that were copied. */
        SOURCE_LOST_RECORDS,
        /** The source topic was deleted and re-created. */
        SOURCE_RECREATED,
        /** The source deleted records before they were copied. */
        GAP,
        /** The source's compaction may have removed tombstones or markers before they were copied. */
        BEHIND_COMPACTION,
        /** A batch is corrupt, too large, or in a format older than v2. */
        BAD_BATCH,
        /** The consensus plugin cannot append at a given offset. */
        UNSUPPORTED
    }
}
