package io.gokafka.broker.feature.tiering.upload;

import io.gokafka.api.BrokerId;
import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.TieredObject;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.broker.feature.tiering.store.BadObjectException;
import io.gokafka.broker.feature.tiering.store.ObjectBuilder;
import io.gokafka.broker.feature.tiering.store.ObjectFormat;
import io.gokafka.broker.feature.tiering.store.Upload;
import io.gokafka.broker.feature.tiering.sweep.UnlistedSearch;
import io.gokafka.broker.partition.PartitionTier;
import io.gokafka.broker.partition.TopicLog;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.tier.TierChange;
import io.gokafka.broker.tier.TierList;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.common.request.CheckTieringOff;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A partition leader's tiered storage work in one term. Each step blocks, and decides from the committed list. Not thread-safe. */
final class LeaderSteps {
    private static final System.Logger LOG = System.getLogger(LeaderSteps.class.getName());
    private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(30);

    /** Disk space is freed in steps, so that a long history frees some before all of its objects are verified. */
    private static final int VERIFIED_A_STEP = 16;

    private final UploadContext parts;
    private final TopicLog partition;
    private final PartitionTier tier;
    private final long term;
    private final UploadClock clock;
    private final Merges merges;
    private final PartitionObjects stored;

    private boolean isTermChecked;
    private boolean hasRolled;

    /** The end of the first local object, as last seen. An index would hide it from {@link #due}. */
    private long firstLocalEnd;

    private volatile long dueSince;
    private volatile boolean isUploadDue;

    LeaderSteps(UploadContext parts, TopicLog partition, long term) {
        this.parts = parts;
        this.partition = partition;
        this.tier = partition.tier();
        this.term = term;
        this.clock = new UploadClock(partition);
        this.merges = new Merges(parts, partition);
        this.stored = new PartitionObjects(parts, partition);
    }

    long term() {
        return term;
    }

    /** How long uploads have been continuously due. Thread-safe. */
    Duration lag() {
        return isUploadDue ? Duration.ofNanos(System.nanoTime() - dueSince) : Duration.ZERO;
    }

    /** The steps that are due now. Does not block. */
    List<UploadContext.Step> due() {
        TopicConfig config = partition.config();
        TierList list = tier.list();
        boolean uploads = config.tiering().uploads() && !config.cleanup().compacts();
        boolean isDue = uploads && clock.isDue();
        noteDue(isDue || (uploads && clock.isHeldBack()));
        if (!isTermChecked) {
            return List.of(this::checkTerm);
        }
        if (config.tiering().deletesRemote()) {
            return list.isEmpty() ? List.of() : List.of(this::clear);
        }
        List<UploadContext.Step> steps = new ArrayList<>();
        if (uploads && !list.isEmpty() && wantedLocalStart(list) >= Math.max(localStart(list) + 1, firstLocalEnd)) {
            steps.add(this::moveLocalStart);
        }
        if (!hasRolled && keepsFreedSegment(list)) {
            steps.add(this::roll);
        }
        if (!list.isEmpty() && list.objects().getFirst().isIndex()) {
            steps.add(this::openFirstIndex);
        }
        if (uploads && !merges.next(list).isEmpty()) {
            steps.add(this::merge);
        }
        if (!IndexPlan.next(list.objects()).isEmpty()) {
            steps.add(this::makeIndex);
        }
        if (isDue) {
            steps.add(this::upload);
        }
        return List.copyOf(steps);
    }

    private static long localStart(TierList list) {
        return Math.max(list.localStart(), list.start());
    }

    private long wantedLocalStart(TierList list) {
        return tier.wantedLocalStart(partition.config(), list.end());
    }

    private void noteDue(boolean isDue) {
        if (isDue && !isUploadDue) {
            dueSince = System.nanoTime();
        }
        isUploadDue = isDue;
    }

    private void checkTerm() throws InterruptedException {
        UploadContext.withPermit(parts.smallCalls(), () -> {
            parts.gate().pass();
            new UnlistedSearch(parts.store(), partition).holdIfTermIsUsed(term);
        });
        stored.restoreMerged();
        isTermChecked = true;
    }

    /** Data from older releases may have an active segment whose records have all moved to the store. */
    private boolean keepsFreedSegment(TierList list) {
        PartitionLog log = partition.replica().log();
        return list.localStart() > 0
                && list.localStart() == log.bounds().endOffset()
                && log.segments().getLast().sizeInBytes() >= ObjectBuilder.SMALL_BYTES;
    }

    /** Every replica rolls its segment when it applies this change. */
    private void roll() throws InterruptedException {
        TierList list = tier.list();
        commit(new TierChange.MoveLocalStart(list.changes(), list.localStart(), List.of()));
        hasRolled = true;
    }

    private void merge() throws InterruptedException {
        TierList list = tier.list();
        List<TieredObject> objects = merges.next(list);
        if (!objects.isEmpty()) {
            replace(list, () -> {
                try (var _ = parts.memory().forceReserve(ObjectBuilder.MAX_BYTES + MergePlan.MAX_BYTES)) {
                    return put(merges.build(objects, term, list.changes()));
                }
            });
        }
    }

    /** The new object is verified first, because the ones that it replaces may hold the only copy of its records. */
    private void replace(TierList list, UploadContext.Call<TieredObject> upload) throws InterruptedException {
        TieredObject replacement = UploadContext.callWithPermit(parts.uploads(), () -> {
            parts.gate().pass();
            TieredObject object = upload.run();
            stored.verify(object);
            return object;
        });
        commit(new TierChange.Replace(list.changes(), List.of(replacement)));
    }

    private TieredObject put(Upload upload) throws InterruptedException {
        requireTerm();
        parts.store().put(upload);
        return upload.object();
    }

    private void upload() throws InterruptedException {
        Optional<TierChange.Append> change = UploadContext.callWithPermit(parts.uploads(), this::putNextObject);
        if (change.isPresent()) {
            commit(change.get());
            clock.uploaded(change.get().object().bytes());
        }
    }

    private Optional<TierChange.Append> putNextObject() throws InterruptedException {
        parts.gate().pass();
        long number = tier.list().changes();
        long from = tier.nextOffset();
        if (from >= partition.reader().lastStableOffset()
                || partition.replica().role().term() != term) {
            return Optional.empty();
        }
        try (var _ = stored.reserveObject(from)) {
            PartitionObjects.Built built =
                    stored.build(from, tier.objectLimit(from, ObjectBuilder.MAX_BYTES), term, number);
            requireTerm(); // the object's name asserts that this term's leader had these records
            parts.store().put(built.upload());
            return Optional.of(new TierChange.Append(number, built.upload().object(), built.terms()));
        }
    }

    private void requireTerm() {
        if (!partition.replica().isLeader() || partition.replica().role().term() != term) {
            throw new RequestException(ErrorCode.NOT_LEADER, "the partition leader has changed");
        }
    }

    /**
     * The disks may hold the only good copy of an object, so each one is verified before its records are deleted locally. An object's
     * records are deleted together, because a partial object could not be uploaded again.
     */
    private void moveLocalStart() throws InterruptedException {
        TierList list = tier.list();
        long start = localStart(list);
        long wanted = wantedLocalStart(list);
        if (wanted <= start) {
            return;
        }
        List<TieredObject> local = nextObjects(list, start);
        firstLocalEnd = local.getFirst().end();
        if (wanted < firstLocalEnd) {
            return;
        }
        parts.gate().passToFree();
        long next = start;
        try {
            for (TieredObject object :
                    local.stream().takeWhile(each -> each.end() <= wanted).toList()) {
                UploadContext.withPermit(parts.uploads(), () -> stored.verifyOrUpload(object, start));
                next = object.end();
            }
        } catch (BadObjectException | ObjectStoreException e) {
            if (next == start && e instanceof BadObjectException lost) {
                replaceLost(list, lost);
                return;
            }
            if (next == start) {
                throw e;
            }
            // The verified records are deleted locally now, and the next step starts with this object.
        }
        commit(new TierChange.MoveLocalStart(list.changes(), next, tier.recoveriesUpTo(next)));
    }

    /** An object whose first records were deleted cannot be rebuilt with the same bytes, so a new object takes its remaining records. */
    private void replaceLost(TierList list, BadObjectException lost) throws InterruptedException {
        TieredObject object = lost.object();
        long from = list.start();
        if (from <= object.from()
                || from < list.localStart()
                || !list.objects().getFirst().equals(object)) {
            throw lost;
        }
        replace(list, () -> {
            try (var _ = stored.reserveObject(from)) {
                Upload rest =
                        stored.build(from, object.end(), term, list.changes()).upload();
                if (rest.object().end() != object.end()) {
                    throw lost;
                }
                return put(rest);
            }
        });
        LOG.log(
                Level.WARNING,
                "Replaced missing or damaged object {0}",
                tier.log().keyOf(object));
    }

    /** The first data objects from an offset onward; at least one. */
    private List<TieredObject> nextObjects(TierList list, long from) throws InterruptedException {
        List<TieredObject> listed = list.from(from);
        List<TieredObject> objects =
                listed.getFirst().isIndex() ? TierList.from(stored.objectsOf(listed.getFirst()), from) : listed;
        return objects.stream()
                .takeWhile(each -> !each.isIndex())
                .limit(VERIFIED_A_STEP)
                .toList();
    }

    private void makeIndex() throws InterruptedException {
        TierList list = tier.list();
        List<TieredObject> objects = IndexPlan.next(list.objects());
        if (!objects.isEmpty()) {
            Upload index = ObjectFormat.index(tier.log(), objects, term, list.changes());
            UploadContext.withPermit(parts.smallCalls(), () -> putIndex(index));
            commit(new TierChange.Replace(list.changes(), List.of(index.object())));
        }
    }

    private void putIndex(Upload index) throws InterruptedException {
        parts.gate().pass();
        requireTerm();
        parts.store().put(index);
        parts.store().require(tier.log(), index.object()); // after the change, only the index knows its objects
    }

    private void openFirstIndex() throws InterruptedException {
        TierList list = tier.list();
        if (!list.isEmpty() && list.objects().getFirst().isIndex()) {
            commit(new TierChange.Replace(
                    list.changes(), stored.objectsOf(list.objects().getFirst())));
        }
    }

    /**
     * This broker's metadata may be stale. The list is read first, so the change deletes nothing that was tiered after the confirmation.
     */
    private void clear() throws InterruptedException {
        long number = tier.list().changes();
        CheckTieringOff question = new CheckTieringOff(tier.log().topic());
        ClusterCaller cluster = parts.cluster();
        BrokerId leader = cluster.kernel()
                .metadata()
                .leader()
                .orElseThrow(() -> new RequestException(ErrorCode.NO_LEADER, "there is no metadata leader"));
        if (!cluster.ask(leader, question).isOff()) {
            throw new RequestException(ErrorCode.UNAVAILABLE, "this broker's metadata is out of date");
        }
        commit(new TierChange.Clear(number));
    }

    /**
     * Returns once the committed list shows the change, since the group may complete a proposal before notifying its listeners.
     *
     * <p>The caller must hold no permit. Otherwise partitions that cannot commit would block those that can free disk space.
     */
    private void commit(TierChange change) throws InterruptedException {
        parts.gate().confirm(change);
        var _ = parts.cluster().await(tier.propose(change, term), COMMIT_TIMEOUT);
        if (tier.list().changes() == change.number()) {
            tier.proveLeadership();
        }
    }
}
