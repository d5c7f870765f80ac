package io.gokafka.broker.feature.tiering.upload;

import io.gokafka.api.request.TieredObject;
import io.gokafka.broker.feature.tiering.store.ObjectBuilder;
import io.gokafka.broker.feature.tiering.store.ObjectRepair;
import io.gokafka.broker.tier.TierList;
import io.gokafka.broker.topic.TopicConfig;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Decides which small objects to merge. Pure.
 *
 * <p>Retention deletes whole objects, so only objects from the same time window are merged. A window is a tenth of the retention, up to a
 * week. While it is open, each merge at least triples the size of the object that a byte is in, and one last merge follows when it closes.
 * A byte is therefore uploaded again at most ten times, and about three times with hourly uploads.
 *
 * @param retention the topic's retention
 * @param barriers the offsets that no merged object may cross
 * @param now in epoch milliseconds
 */
record MergePlan(TopicConfig.Retention retention, Set<Long> barriers, long now) {
    /** Half of a full object, because a merge also holds its sources in memory. */
    static final int MAX_BYTES = ObjectBuilder.MAX_BYTES / 2;

    /** Kafka's default {@code segment.ms}, which is how late Kafka's own retention can be. */
    private static final long MAX_WINDOW_MILLIS = Duration.ofDays(7).toMillis();

    private static final int PARTS_OF_RETENTION = 10;
    private static final int MIN_GROWTH = 3;
    private static final int MIN_OBJECTS = 8;
    private static final int MIN_OBJECTS_OF_LAST_MERGE = 3;

    /** The objects for the next merge, if any. Objects before the last index are left alone, as is an object with deleted records. */
    List<TieredObject> next(TierList list) {
        List<TieredObject> objects = list.objects();
        int first = objects.size();
        while (first > 0
                && !objects.get(first - 1).isIndex()
                && objects.get(first - 1).from() >= list.start()) {
            first--;
        }
        while (first < objects.size()) {
            int end = first + 1;
            while (end < objects.size() && belongTogether(objects.get(first), objects.get(end))) {
                end++;
            }
            List<TieredObject> chosen = choose(objects.subList(first, end), end < objects.size());
            if (!chosen.isEmpty()) {
                return chosen;
            }
            first = end;
        }
        return List.of();
    }

    private boolean belongTogether(TieredObject one, TieredObject other) {
        return ObjectRepair.isMergeable(one) && ObjectRepair.isMergeable(other) && windowOf(one) == windowOf(other);
    }

    /** All timestamps in the far future share one window. */
    private long windowOf(TieredObject object) {
        long millis = partOf(retention.maxAgeMillis(), MAX_WINDOW_MILLIS);
        return Math.floorDiv(Math.min(object.maxTimestamp(), now + 2 * MAX_WINDOW_MILLIS), millis);
    }

    private static long partOf(long limit, long max) {
        return limit == TopicConfig.Retention.FOREVER ? max : Math.clamp(limit / PARTS_OF_RETENTION, 1, max);
    }

    private List<TieredObject> choose(List<TieredObject> run, boolean hasEnded) {
        long maxBytes = partOf(retention.maxBytes(), MAX_BYTES);
        for (int first = 0; first < run.size(); first++) {
            long bytes = 0;
            long largest = 0;
            int end = first;
            while (end < run.size()
                    && bytes + run.get(end).size() <= maxBytes
                    && (end == first || !barriers.contains(run.get(end).from()))) {
                bytes += run.get(end).size();
                largest = Math.max(largest, run.get(end).size());
                end++;
            }
            int count = end - first;
            boolean isFull = end < run.size() && bytes + run.get(end).size() > maxBytes;
            boolean isLast = hasEnded && count == run.size() && count >= MIN_OBJECTS_OF_LAST_MERGE;
            if (isLast || (count > 1 && (count >= MIN_OBJECTS || isFull) && bytes >= MIN_GROWTH * largest)) {
                return run.subList(first, end);
            }
        }
        return List.of();
    }
}
