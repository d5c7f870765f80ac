package io.gokafka.broker.feature.tiering.upload;

import io.gokafka.api.request.TieredObject;
import io.gokafka.broker.feature.tiering.store.BadObjectException;
import io.gokafka.broker.feature.tiering.store.Footer;
import io.gokafka.broker.feature.tiering.store.ObjectBuilder;
import io.gokafka.broker.feature.tiering.store.ObjectRepair;
import io.gokafka.broker.feature.tiering.store.Upload;
import io.gokafka.broker.partition.PartitionTier;
import io.gokafka.broker.partition.TopicLog;
import io.gokafka.broker.tier.TierList;
import io.gokafka.common.memory.Reservation;
import java.lang.System.Logger.Level;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds, verifies and repairs one partition's objects within one leader term, without changing its list. Not thread-safe; blocks. */
final class PartitionObjects {
    private static final System.Logger LOG = System.getLogger(PartitionObjects.class.getName());

    private final UploadContext parts;
    private final TopicLog partition;
    private final PartitionTier tier;
    private final ObjectRepair repair;

    /** Repairing an index downloads all of its objects, so a failed repair is not retried in this term. */
    private @Nullable TieredObject irreparableIndex;

    PartitionObjects(UploadContext parts, TopicLog partition) {
        this.parts = parts;
        this.partition = partition;
        this.tier = partition.tier();
        this.repair = new ObjectRepair(parts.store(), tier.log());
    }

    /** See {@link ObjectRepair#restoreMerged}. */
    void restoreMerged() throws InterruptedException {
        UploadContext.withPermit(
                parts.uploads(), () -> repair.restoreMerged(tier.list().objects()));
    }

    record Built(Upload upload, List<TierList.Term> terms) {}

    Reservation reserveObject(long from) {
        return parts.memory().forceReserve(ObjectBuilder.MAX_BYTES + 2L * tier.batchBytesAt(from));
    }

    Built build(long from, long limit, long objectTerm, long number) {
        ObjectBuilder builder = new ObjectBuilder();
        PartitionTier.Cut cut = tier.read(from, limit, ObjectBuilder.MAX_BYTES, builder::add);
        return new Built(builder.finish(tier.log(), from, cut, objectTerm, number), cut.terms());
    }

    List<TieredObject> objectsOf(TieredObject index) throws InterruptedException {
        UploadContext.Call<List<TieredObject>> read = () -> parts.store().listed(tier.log(), index);
        try {
            return UploadContext.callWithPermit(parts.smallCalls(), read);
        } catch (BadObjectException lost) {
            parts.gate().pass();
            if (index.equals(irreparableIndex)
                    || !UploadContext.callWithPermit(parts.uploads(), () -> repair.restoreIndex(index))) {
                irreparableIndex = index;
                throw lost;
            }
            return UploadContext.callWithPermit(parts.smallCalls(), read);
        }
    }

    void verifyOrUpload(TieredObject object, long localStart) throws InterruptedException {
        if (object.from() < partition.replica().log().bounds().startOffset()) {
            verifyRest(object, localStart);
            return;
        }
        try {
            verify(object);
        } catch (BadObjectException lost) {
            uploadAgain(object, lost);
            verify(object);
        }
    }

    /** Damage to an object's deleted records does no harm. */
    private void verifyRest(TieredObject object, long offset) throws InterruptedException {
        for (Footer.Chunk chunk : parts.store().footer(tier.log(), object).from(offset)) {
            try (var _ = parts.memory().forceReserve(chunk.size())) {
                var _ = parts.store().batches(tier.log(), object, chunk);
            }
        }
    }

    void verify(TieredObject object) throws InterruptedException {
        try (var _ = parts.memory().forceReserve(object.size())) {
            parts.store().verify(tier.log(), object);
        }
    }

    /** The same batches produce the same bytes, and therefore the listed key. */
    private void uploadAgain(TieredObject object, BadObjectException lost) throws InterruptedException {
        parts.gate().pass();
        try (var _ = reserveObject(object.from())) {
            Upload upload = build(object.from(), object.end(), object.term(), object.number())
                    .upload();
            if (!upload.object().equals(object)) {
                throw lost;
            }
            parts.store().put(upload);
            LOG.log(
                    Level.WARNING,
                    "Re-uploaded missing or damaged object {0}",
                    tier.log().keyOf(object));
        }
    }
}
