package io.gokafka.api.request;

import java.util.OptionalLong;
import java.util.UUID;

/**
 * One partition of a copy, as its leader sees it.
 *
 * @param topicId the topic's id here
 * @param end the offset after the last committed record. Once the partition is promoted, it is where the copy ended
 * @param sourceEnd the source's high watermark when the leader last saw it; empty when this leader has not seen it
 * @param copiedBytes what this leader has copied
 * @param problem why the partition has stopped or fails, and what to do; or empty
 * @param gapEnd of a partition that has stopped at a gap: the offset up to which records are missing. See {@link ResumeLink#acceptGaps}
 */
public record CopyStatus(
        UUID topicId,
        int partition,
        State state,
        long end,
        OptionalLong sourceEnd,
        boolean hasOpenTransaction,
        long copiedBytes,
        String problem,
        OptionalLong gapEnd) {
    /** What the leader does. */
    public enum State {
        /** It copies, or waits for new records. */
        COPYING,
        /** Its last attempt has failed, and it tries again by itself. */
        FAILING,
        /** It copies nothing until an operator acts. */
        STOPPED,
        /** The log is marked as promoted, and takes records of producers. */
        PROMOTED
    }

    /** The offsets that the source had when it was last seen, and that the copy lacks. */
    public OptionalLong lag() {
        return sourceEnd.stream().map(source -> Math.max(0, source - end)).findFirst();
    }
}
