package io.gokafka.broker.feature.tiering.upload;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.CheckTieringOff;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.TieredObject;
import io.gokafka.broker.feature.tiering.store.BadObjectException;
import io.gokafka.broker.feature.tiering.store.ObjectBuilder;
import io.gokafka.broker.feature.tiering.store.ObjectFormat;
import io.gokafka.broker.feature.tiering.store.Upload;
import io.gokafka.broker.feature.tiering.sweep.UnlistedSearch;
import io.gokafka.broker.partition.Partition;
import io.gokafka.broker.partition.PartitionTier;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.tier.TierChange;
import io.gokafka.broker.tier.TierList;
import io.gokafka.broker.topic.TopicConfig;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** What a partition's leader does for tiered storage in one term. Each step blocks, and decides from the committed list. For one thread at a time. */
final class LeaderSteps {
    private static final System.Logger LOG = System.getLogger(LeaderSteps.class.getName());
    private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(30);

    private final UploadParts parts;
    private final Partition partition;
    private final PartitionTier tier;
    private final long term;
    private final UploadClock clock;

    /** This leader has found the objects below this offset in the store. */
    private long foundBelow;

    private boolean isTermChecked;
    private volatile long dueSince;
    private volatile boolean isUploadDue;

    LeaderSteps(UploadParts parts, Partition partition, long term) {
        this.parts = parts;
        this.partition = partition;
        this.tier = partition.tier();
        this.term = term;
        this.clock = new UploadClock(partition);
    }

    long term() {
        return term;
    }

    /** For how long uploads have been due without a pause. For any thread. */
    Duration lag() {
        return isUploadDue ? Duration.ofNanos(System.nanoTime() - dueSince) : Duration.ZERO;
    }

    /** The steps that are due now. Does not block. */
    List<UploadParts.Step> due() {
        TopicConfig config = partition.config();
        TierList list = tier.list();
        boolean uploads = config.tiering().uploads() && !config.cleanup().compacts();
        boolean isDue = uploads && clock.isDue();
        noteDue(isDue || (uploads && clock.isHeldBack()));
        if (!isTermChecked) {
            return List.of(() -> UploadParts.withPermit(parts.smallCalls(), this::checkTerm));
        }
        if (config.tiering().deletesRemote()) {
            return list.isEmpty() ? List.of() : List.of(this::clear);
        }
        List<UploadParts.Step> steps = new ArrayList<>();
        if (uploads && !list.isEmpty() && wantedLocalStart(list) > Math.max(list.localStart(), list.start())) {
            steps.add(() -> UploadParts.withPermit(parts.smallCalls(), this::moveLocalStart));
        }
        if (!list.isEmpty() && list.objects().getFirst().isIndex()) {
            steps.add(() -> UploadParts.withPermit(parts.smallCalls(), this::openFirstIndex));
        }
        if (!IndexPlan.next(list.objects()).isEmpty()) {
            steps.add(() -> UploadParts.withPermit(parts.smallCalls(), this::makeIndex));
        }
        if (isDue) {
            steps.add(() -> UploadParts.withPermit(parts.uploads(), this::upload));
        }
        return steps;
    }

    private long wantedLocalStart(TierList list) {
        return tier.freesAllUploaded() ? list.end() : tier.localStartBy(partition.config(), list.end());
    }

    private void noteDue(boolean isDue) {
        if (isDue && !isUploadDue) {
            dueSince = System.nanoTime();
        }
        isUploadDue = isDue;
    }

    private void checkTerm() throws InterruptedException {
        parts.gate().pass();
        new UnlistedSearch(parts.store(), partition).holdIfTermIsUsed(term);
        isTermChecked = true;
    }

    private void upload() throws InterruptedException {
        parts.gate().pass();
        long number = tier.list().changes();
        long from = tier.nextOffset();
        if (from >= partition.reader().lastStableOffset()
                || partition.replica().role().term() != term) {
            return;
        }
        TierChange.Append change;
        try (var _ = parts.memory().reserveAnyway(ObjectBuilder.MAX_BYTES + 2L * tier.batchBytesAt(from))) {
            ObjectBuilder builder = new ObjectBuilder();
            PartitionTier.Cut cut = tier.read(from, Long.MAX_VALUE, ObjectBuilder.MAX_BYTES, builder::add);
            Upload upload = builder.finish(tier.log(), from, cut, term, number);
            requireTerm(); // the object's name says that the leader of this term had these records
            parts.store().put(upload);
            change = new TierChange.Append(number, upload.object(), cut.terms());
        }
        commit(change);
        clock.uploaded(change.object().bytes());
    }

    private void requireTerm() {
        if (!partition.replica().isLeader() || partition.replica().role().term() != term) {
            throw new RequestException(ErrorCode.NOT_LEADER, "the partition's leader has changed");
        }
    }

    /** The disks may have the only good copy of an object, so each object is looked for before its records leave the disks. */
    private void moveLocalStart() throws InterruptedException {
        TierList list = tier.list();
        long start = Math.max(list.localStart(), list.start());
        long wanted = wantedLocalStart(list);
        if (wanted <= start) {
            return;
        }
        // The last object is looked for again, because the store may be down now.
        long from = Math.clamp(foundBelow, start, wanted - 1);
        for (TieredObject listed :
                list.from(from).stream().takeWhile(each -> each.from() < wanted).toList()) {
            for (TieredObject object : listed.isIndex() ? parts.store().listed(tier.log(), listed) : List.of(listed)) {
                if (object.end() > from && object.from() < wanted) {
                    requireOrUpload(object);
                    foundBelow = object.end();
                }
            }
        }
        commit(new TierChange.MoveLocalStart(list.changes(), wanted, tier.recoveriesUpTo(wanted)));
    }

    private void requireOrUpload(TieredObject object) throws InterruptedException {
        try {
            parts.store().require(tier.log(), object);
        } catch (BadObjectException lost) {
            if (object.from() < partition.replica().log().bounds().startOffset()) {
                throw lost;
            }
            UploadParts.withPermit(parts.uploads(), () -> uploadAgain(object, lost));
            parts.store().require(tier.log(), object);
        }
    }

    /** The same batches give the same bytes, and so the listed key. */
    private void uploadAgain(TieredObject object, BadObjectException lost) throws InterruptedException {
        parts.gate().pass();
        try (var _ = parts.memory().reserveAnyway(ObjectBuilder.MAX_BYTES + 2L * tier.batchBytesAt(object.from()))) {
            ObjectBuilder builder = new ObjectBuilder();
            PartitionTier.Cut cut = tier.read(object.from(), object.end(), ObjectBuilder.MAX_BYTES, builder::add);
            Upload upload = builder.finish(tier.log(), object.from(), cut, object.term(), object.number());
            if (!upload.object().equals(object)) {
                throw lost;
            }
            parts.store().put(upload);
            LOG.log(
                    Level.WARNING,
                    "the object {0} was missing or damaged, and is uploaded again",
                    tier.log().keyOf(object));
        }
    }

    private void makeIndex() throws InterruptedException {
        parts.gate().pass();
        TierList list = tier.list();
        List<TieredObject> objects = IndexPlan.next(list.objects());
        if (!objects.isEmpty()) {
            Upload index = ObjectFormat.index(tier.log(), objects, term, list.changes());
            requireTerm();
            parts.store().put(index);
            parts.store().require(tier.log(), index.object()); // after the change, only the index knows its objects
            commit(new TierChange.Replace(list.changes(), List.of(index.object())));
        }
    }

    private void openFirstIndex() throws InterruptedException {
        TierList list = tier.list();
        if (!list.isEmpty() && list.objects().getFirst().isIndex()) {
            commit(new TierChange.Replace(
                    list.changes(),
                    parts.store().listed(tier.log(), list.objects().getFirst())));
        }
    }

    /** This broker's metadata may be old. The list is read first, so the change deletes nothing that was tiered after the confirmation. */
    private void clear() throws InterruptedException {
        long number = tier.list().changes();
        CheckTieringOff question = new CheckTieringOff(tier.log().topic());
        ClusterCaller cluster = parts.cluster();
        BrokerId leader = cluster.kernel()
                .metadata()
                .leader()
                .orElseThrow(() -> new RequestException(ErrorCode.NO_LEADER, "the metadata has no leader"));
        if (!cluster.ask(leader, question).isOff()) {
            throw new RequestException(ErrorCode.UNAVAILABLE, "this broker is behind in the metadata");
        }
        commit(new TierChange.Clear(number));
    }

    /** Returns when the committed list shows the change. The group may complete a proposal before it tells its listeners. */
    private void commit(TierChange change) throws InterruptedException {
        var _ = parts.cluster().await(tier.propose(change, term), COMMIT_TIMEOUT);
        if (tier.list().changes() == change.number()) {
            tier.proveLeadership();
        }
    }
}
