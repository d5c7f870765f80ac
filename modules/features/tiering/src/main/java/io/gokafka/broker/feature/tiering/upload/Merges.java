package io.gokafka.broker.feature.tiering.upload;

import io.gokafka.api.request.TieredObject;
import io.gokafka.broker.feature.tiering.store.BadObjectException;
import io.gokafka.broker.feature.tiering.store.ObjectBuilder;
import io.gokafka.broker.feature.tiering.store.ObjectContent;
import io.gokafka.broker.feature.tiering.store.Upload;
import io.gokafka.broker.partition.TopicLog;
import io.gokafka.broker.tier.TierList;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Plans and builds merged objects for one partition's leader. Not thread-safe. */
final class Merges {
    private final UploadContext parts;
    private final TopicLog partition;

    /** The start and end offsets of unreadable objects, whose neighbors are merged without them. */
    private final Set<Long> unreadable = new HashSet<>();

    /** An idle partition is not planned again. */
    private long plannedAtChange = -1;

    Merges(UploadContext parts, TopicLog partition) {
        this.parts = parts;
        this.partition = partition;
    }

    /** The objects for the next merge, if any. Does not block. */
    List<TieredObject> next(TierList list) {
        if (list.changes() == plannedAtChange) {
            return List.of();
        }
        unreadable.removeIf(offset -> offset < list.start());
        // Local records are deleted by whole objects, so an object that crossed the end of a large segment would pin
        // that segment.
        Set<Long> barriers = new HashSet<>(unreadable);
        barriers.add(list.localStart());
        partition.replica().log().segments().stream()
                .filter(segment -> segment.sizeInBytes() >= ObjectBuilder.SMALL_BYTES)
                .forEach(segment -> barriers.add(segment.nextOffset()));
        List<TieredObject> next = new MergePlan(
                        partition.config().retention(),
                        barriers,
                        partition.tier().now())
                .next(list);
        if (next.isEmpty()) {
            plannedAtChange = list.changes();
        }
        return next;
    }

    /** Downloads the objects and merges them into one. Blocks. */
    Upload build(List<TieredObject> objects, long term, long number) throws InterruptedException {
        List<ObjectContent> sources = new ArrayList<>();
        for (TieredObject object : objects) {
            try {
                sources.add(parts.store().content(partition.tier().log(), object));
            } catch (BadObjectException e) {
                unreadable.addAll(List.of(object.from(), object.end()));
                throw e;
            }
        }
        return ObjectContent.merge(partition.tier().log(), sources, term, number);
    }
}
