package io.gokafka.broker.feature.tiering.sweep;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.tiering.store.TierStore;
import io.gokafka.broker.partition.PartitionTier;
import io.gokafka.broker.partition.TopicLog;
import io.gokafka.broker.tier.ObjectName;
import io.gokafka.broker.tier.TierList;
import io.gokafka.broker.tier.TierLog;
import io.gokafka.common.request.FindUnlistedObjects;
import io.gokafka.common.request.FindUnlistedObjects.Missing;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/** Compares a partition's stored objects with its list, on the partition's leader. Single use; blocks. */
public final class UnlistedSearch {

    private final TierStore store;
    private final TopicLog partition;
    private final TierLog log;

    private final OperatorMarkers marks;

    private final Set<Long> toAgree = new HashSet<>();
    private boolean isRecovered;
    private boolean hasHeldMark;

    // The highest term among the objects that no operator has accepted.
    private long highestTerm;
    private long highestEnd;
    private long highestNumber;

    /** Does not access the store. */
    public UnlistedSearch(TierStore store, TopicLog partition) {
        this.store = store;
        this.partition = partition;
        this.log = partition.tier().log();
        this.marks = new OperatorMarkers(store, log);
    }

    /**
     * See {@link FindUnlistedObjects}. The first proof of leadership settles the changes of earlier terms, and the second shows that no
     * later leader uploaded a listed key.
     */
    public FindUnlistedObjects.Result run(FindUnlistedObjects request) throws InterruptedException {
        PartitionTier tier = partition.tier();
        long term = partition.replica().role().term();
        proveLeadership(term);
        TierList list = tier.list();
        long logStart = partition.reader().committedLogStart();
        List<TierList.Term> terms = tier.terms();
        if (!request.agrees()
                && request.storedObjects() == list.objectCount()
                && (request.storedDigest() == 0 || request.storedDigest() == ObjectCount.digestOf(list))) {
            return new FindUnlistedObjects.Result(List.of(), false, 0, Optional.empty());
        }
        ListComparison comparison = compare(
                new ObjectClassifier(list, logStart, term, terms, Agreement.read(store, log)), request.agrees());
        Optional<Missing> missing = missing(comparison, request.agrees());
        if (request.agrees() && isRecovered) {
            new Agreement(term, toAgree).write(store, log);
            marks.endHold();
        }
        return isRecovered
                ? new FindUnlistedObjects.Result(List.of(), true, 0, missing)
                : new FindUnlistedObjects.Result(comparison.unlisted(), false, logStart, missing);
    }

    private Optional<Missing> missing(ListComparison comparison, boolean agrees) throws InterruptedException {
        Optional<Missing> missing =
                comparison.missing(partition.tier().list(), partition.reader().committedLogStart());
        if (missing.isEmpty()) {
            return missing;
        }
        var _ = store.shared().isHeld(); // fails if this broker listed the wrong store
        if (agrees && missing.get().lostEndOffset() > 0) {
            marks.accept(missing.get());
        }
        return Optional.of(marks.withAcceptance(missing.get()));
    }

    private ListComparison compare(ObjectClassifier classifier, boolean agrees) throws InterruptedException {
        ListComparison comparison = new ListComparison(store, log, classifier);
        String heldKey = log.prefix() + StoredLog.HELD;
        store.list(log.prefix(), key -> {
            hasHeldMark |= key.equals(heldKey);
            ObjectName.ofKey(key).ifPresent(object -> {
                judge(classifier, object, agrees);
                comparison.add(key, object);
            });
        });
        comparison.findMerged();
        comparison.askIndexes();
        isRecovered |= hasHeldMark && marks.isHeld();
        proveLeadership(classifier.term());
        // A leader uploads only committed records, and numbers each object from the committed list.
        isRecovered |= highestEnd > partition.reader().highWatermark()
                || highestNumber > partition.tier().list().changes();
        return comparison;
    }

    /**
     * A new leader calls this before its first upload. Restored data directories reuse terms, so an existing object from the leader's term
     * belongs to a lost history, and would later be indistinguishable from a failed upload.
     */
    public void holdIfTermIsUsed(long term) throws InterruptedException {
        Agreement agreement = Agreement.read(store, log);
        forEachStored((_, object) -> note(object, agreement));
        proveLeadership(term);
        if (highestTerm >= term) {
            store.mark(log, StoredLog.HELD);
        }
    }

    private void proveLeadership(long term) {
        partition.tier().proveLeadership();
        if (!partition.replica().isLeaderReady() || partition.replica().role().term() != term) {
            throw new RequestException(ErrorCode.NO_LEADER, "the partition leader has changed");
        }
    }

    private void forEachStored(BiConsumer<String, ObjectName> action) throws InterruptedException {
        store.list(log.prefix(), key -> ObjectName.ofKey(key).ifPresent(object -> action.accept(key, object)));
    }

    private void note(ObjectName object, Agreement agreement) {
        if (!agreement.covers(object)) {
            highestTerm = Math.max(highestTerm, object.term());
            highestEnd = Math.max(highestEnd, object.end());
            highestNumber = Math.max(highestNumber, object.number());
        }
    }

    private void judge(ObjectClassifier classifier, ObjectName object, boolean agrees) {
        isRecovered |= classifier.showsRecovery(object);
        note(object, classifier.agreement());
        if (agrees
                && toAgree.size() < Agreement.MAX_OBJECTS
                && (classifier.agreement().covers(object) || classifier.needsAgreement(object))) {
            toAgree.add(object.id());
        }
    }
}
