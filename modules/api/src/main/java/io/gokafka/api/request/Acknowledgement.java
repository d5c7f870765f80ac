package io.gokafka.api.request;

import java.util.List;

/**
 * Acknowledges consecutive offsets of one partition.
 *
 * @param firstOffset the first offset
 * @param lastOffset the last offset, inclusive
 * @param types one type for all offsets, or one type for each offset
 * @param unseen gives back records that have not reached the program: they are available at once, and their delivery does not count. There
 *     are no types then, so brokers of earlier versions refuse the acknowledgement with {@code INVALID_REQUEST}
 */
public record Acknowledgement(long firstOffset, long lastOffset, List<AcknowledgeType> types, boolean unseen) {
    /** Of records that the program has seen. */
    public Acknowledgement(long firstOffset, long lastOffset, List<AcknowledgeType> types) {
        this(firstOffset, lastOffset, types, false);
    }

    public Acknowledgement {
        types = List.copyOf(types);
    }

    /** The same type for all offsets. */
    public Acknowledgement(long firstOffset, long lastOffset, AcknowledgeType type) {
        this(firstOffset, lastOffset, List.of(type));
    }
}
