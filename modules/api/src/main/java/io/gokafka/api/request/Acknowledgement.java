package io.gokafka.api.request;

import java.util.List;

/**
 * Acknowledges consecutive offsets of one partition.
 *
 * @param firstOffset the first offset
 * @param lastOffset the last offset, inclusive
 * @param types one type for all offsets, or one type for each offset
 */
public record Acknowledgement(long firstOffset, long lastOffset, List<AcknowledgeType> types) {
    public Acknowledgement {
        types = List.copyOf(types);
    }

    /** The same type for all offsets. */
    public Acknowledgement(long firstOffset, long lastOffset, AcknowledgeType type) {
        this(firstOffset, lastOffset, List.of(type));
    }
}
