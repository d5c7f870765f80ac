package io.gokafka.api.request;

import java.util.OptionalLong;
import java.util.UUID;

/**
 * One partition of a mirror topic, as its leader sees it.
 *
 * @param topicId the topic's local ID
 * @param end the offset after the last committed record; after promotion, the offset at which mirroring ended
 * @param sourceEnd the source's high watermark when last seen; empty if this leader has not seen it
 * @param copiedBytes the bytes that this leader has copied
 * @param problem why the partition is stopped or failing, and what to do; otherwise empty
 * @param gapEnd if the partition stopped at a gap, the offset up to which records are missing. See {@link ResumeLink#acceptGaps}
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
    /** What the leader is doing. */
    public enum State {
        /** It is copying records, or waiting for new ones. */
        COPYING,
        /** Its last attempt failed, and it retries automatically. */
        FAILING,
        /** It copies nothing until an operator acts. */
        STOPPED,
        /** The log is marked as promoted, and accepts records from producers. */
        PROMOTED
    }

    /** The number of offsets by which the mirror trails the source as last seen. */
    public OptionalLong lag() {
        return sourceEnd.stream().map(source -> Math.max(0, source - end)).findFirst();
    }
}
