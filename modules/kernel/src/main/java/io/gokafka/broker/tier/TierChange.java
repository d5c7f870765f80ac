package io.gokafka.broker.tier;

import io.gokafka.api.record.ControlBatch;
import io.gokafka.api.request.DescribeLeaders;
import io.gokafka.api.request.TieredObject;
import java.util.List;

/** A change of a {@link TierList}: the value of a {@link ControlBatch.Type#TIERED} batch. */
public sealed interface TierChange {
    /** The {@link TierList#changes} of the list from which the leader has decided this change. */
    long number();

    /** Adds an uploaded object, with the terms of its batches. */
    record Append(long number, TieredObject object, List<TierList.Term> terms) implements TierChange {}

    /** Puts objects in the place of the objects with the same offsets: an index for its objects, or the reverse. */
    record Replace(long number, List<TieredObject> objects) implements TierChange {}

    /** Lets the records below an offset leave the disks, with the entries that show some recoveries. */
    record MoveLocalStart(long number, long offset, List<DescribeLeaders.Recovery> recoveries) implements TierChange {}

    /** Forgets all objects. The log starts at its local start offset. */
    record Clear(long number) implements TierChange {}
}
