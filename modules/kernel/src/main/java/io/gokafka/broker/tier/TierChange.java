package io.gokafka.broker.tier;

import io.gokafka.api.record.ControlBatch;
import io.gokafka.api.request.TieredObject;
import io.gokafka.common.request.DescribeLeaders;
import java.util.List;

/** A change to a {@link TierList}, stored as the value of a {@link ControlBatch.Type#TIERED} batch. */
public sealed interface TierChange {
    /** The {@link TierList#changes} of the list on which the leader based this change. */
    long number();

    /** Adds an uploaded object, with the terms of its batches. */
    record Append(long number, TieredObject object, List<TierList.Term> terms) implements TierChange {}

    /** Replaces the objects that cover the same offsets, either several objects with their index or the reverse. */
    record Replace(long number, List<TieredObject> objects) implements TierChange {}

    /** Allows the records below an offset to be removed from local disks, and preserves the recoveries that those entries recorded. */
    record MoveLocalStart(long number, long offset, List<DescribeLeaders.Recovery> recoveries) implements TierChange {}

    /** Drops all objects, so that the log starts at its local start offset. */
    record Clear(long number) implements TierChange {}
}
