package io.gokafka.broker.feature.tiering.store;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.request.TieredObject;
import io.gokafka.broker.partition.PartitionTier;
import io.gokafka.broker.tier.AbortedRange;
import io.gokafka.broker.tier.ObjectName;
import io.gokafka.broker.tier.TierLog;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * A complete, verified data object in memory. Pure.
 *
 * @param batches its position must not be changed
 */
public record ObjectContent(TieredObject object, ByteBuffer batches, List<AbortedRange> aborted) {
    /** Empty unless the bytes match the hash in the name. */
    static Optional<ObjectContent> parse(TierLog log, ObjectName name, ByteBuffer whole) {
        ObjectFormat.Place place = new ObjectFormat.Place(log, name.from(), name.end(), name.term(), name.number());
        OptionalInt section = ObjectFormat.sectionPosition(whole);
        if (section.isEmpty() || place.upload(whole, 0, -1, -1, 0).object().id() != name.id()) {
            return Optional.empty();
        }
        int bytes = section.getAsInt();
        ByteBuffer batches = whole.slice().limit(bytes);
        long maxTimestamp = -1;
        long ofRecords = -1;
        for (RecordBatch batch : RecordBatches.in(batches)) {
            maxTimestamp = Math.max(maxTimestamp, batch.maxTimestamp());
            ofRecords = batch.isControl() ? ofRecords : Math.max(ofRecords, batch.maxTimestamp());
        }
        TieredObject object =
                place.upload(whole, bytes, maxTimestamp, ofRecords, 0).object();
        return ObjectFormat.parse(whole.slice().position(bytes), place, Footer::read)
                .map(footer -> new ObjectContent(object, batches, footer.aborted()));
    }

    /** Merges consecutive objects into one. See {@link TieredObject} for {@code term} and {@code number}. */
    public static Upload merge(TierLog log, List<ObjectContent> sources, long term, long number) {
        return build(
                new ObjectFormat.Place(
                        log,
                        sources.getFirst().object().from(),
                        sources.getLast().object().end(),
                        term,
                        number),
                sources);
    }

    /** Rebuilds, byte for byte, an object that was merged into this one. Empty if this object has different records at those offsets. */
    Optional<Upload> extract(TierLog log, TieredObject part) {
        return Optional.of(build(ObjectFormat.Place.of(log, part), List.of(this)))
                .filter(upload -> upload.object().equals(part));
    }

    private static Upload build(ObjectFormat.Place place, List<ObjectContent> sources) {
        ObjectBuilder builder = new ObjectBuilder();
        Set<Long> markers = new HashSet<>();
        for (ObjectContent source : sources) {
            for (RecordBatch batch : RecordBatches.in(source.batches())) {
                if (batch.nextOffset() > place.from() && batch.baseOffset() < place.end()) {
                    builder.add(batch);
                    if (batch.isControl()) {
                        markers.add(batch.baseOffset());
                    }
                }
            }
        }
        // Selects as an upload from the log would. Without its marker, an aborted transaction would hide its producer's
        // later records.
        List<AbortedRange> aborted = sources.stream()
                .flatMap(source -> source.aborted().stream())
                .filter(each -> each.firstOffset() < place.end()
                        && (each.markerOffset() >= place.end() || markers.contains(each.markerOffset())))
                .distinct()
                .sorted(Comparator.comparingLong(AbortedRange::firstOffset))
                .toList();
        return builder.finish(
                place.log(),
                place.from(),
                new PartitionTier.Cut(place.end(), List.of(), aborted),
                place.term(),
                place.number());
    }
}
