package io.gokafka.broker.feature.links.copy;

import java.util.OptionalLong;

/**
 * Why a partition copies nothing more until an operator acts. What was copied stays as it is.
 *
 * @param kind the cause, for programs
 * @param message what has happened, and what to do
 * @param gapEnd the offset below which an operator can accept missing records; empty when no accepted gap helps
 */
public record CopyStop(Kind kind, String message, OptionalLong gapEnd) {
    /** The causes. */
    public enum Kind {
        /** The source has lost records that were copied. */
        SOURCE_LOST_RECORDS,
        /** The source's topic was deleted, and another one has its name. */
        SOURCE_RECREATED,
        /** The source has deleted records before they were copied. */
        GAP,
        /** The source's compaction may have removed tombstones or markers before they were copied. */
        BEHIND_COMPACTION,
        /** A batch is damaged, too large, or of a format before v2. */
        BAD_BATCH,
        /** The consensus plugin cannot append at a given offset. */
        UNSUPPORTED
    }
}
