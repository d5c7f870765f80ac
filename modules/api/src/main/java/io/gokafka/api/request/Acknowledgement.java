package io.gokafka.api.request;

import java.util.List;

/**
 * Acknowledges consecutive offsets of one partition.
 *
 * @param firstOffset the first offset
 * @param lastOffset the last offset, inclusive
 * @param types one type for all offsets, or one type for each offset
 * @param unseen whether this returns records that never reached the application. They become available immediately, their delivery does not
 *     count, and {@code types} is empty
 */
public record Acknowledgement(long firstOffset, long lastOffset, List<AcknowledgeType> types, boolean unseen) {
    /** Acknowledges records that the application has seen. */
    public Acknowledgement(long firstOffset, long lastOffset, List<AcknowledgeType> types) {
        this(firstOffset, lastOffset, types, false);
    }

    public Acknowledgement {
        types = List.copyOf(types);
    }
}
