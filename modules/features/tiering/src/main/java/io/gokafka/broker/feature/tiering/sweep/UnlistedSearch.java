package io.gokafka.broker.feature.tiering.sweep;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FindUnlistedObjects;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.TieredObject;
import io.gokafka.broker.feature.tiering.store.TierStore;
import io.gokafka.broker.partition.Partition;
import io.gokafka.broker.partition.PartitionTier;
import io.gokafka.broker.tier.ObjectName;
import io.gokafka.broker.tier.TierList;
import io.gokafka.broker.tier.TierLog;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Compares a partition's objects in the store with its list, on the partition's leader. For one use; blocks. */
public final class UnlistedSearch {
    /** The most keys of one answer. */
    static final int MAX_KEYS = 5_000;

    private static final int MAX_INDEXES = 100;

    private final TierStore store;
    private final Partition partition;
    private final TierLog log;

    /** The highest key comes first, so that the lowest keys stay. */
    private final PriorityQueue<String> unlisted = new PriorityQueue<>(Comparator.<String>reverseOrder());

    private final Map<TieredObject, Integer> storedInIndex = new LinkedHashMap<>();
    private final Set<Long> toAgree = new HashSet<>();
    private boolean isRecovered;

    // Of the objects to which no operator has agreed.
    private long highestTerm;
    private long highestEnd;
    private long highestNumber;

    /** Asks nothing yet. */
    public UnlistedSearch(TierStore store, Partition partition) {
        this.store = store;
        this.partition = partition;
        this.log = partition.tier().log();
    }

    /** See {@link FindUnlistedObjects}. The first proof settles the changes of earlier terms. The second proof shows that no later leader has uploaded a listed key. */
    public FindUnlistedObjects.Result run(FindUnlistedObjects request) throws InterruptedException {
        PartitionTier tier = partition.tier();
        long term = partition.replica().role().term();
        proveLeadership(term);
        TierList list = tier.list();
        long logStart = partition.reader().committedLogStart();
        List<TierList.Term> terms = tier.terms();
        if (request.agrees() || request.storedObjects() != list.objectCount()) {
            compare(new Judge(list, logStart, term, terms, Agreement.read(store, log)));
        }
        if (request.agrees() && isRecovered) {
            new Agreement(term, toAgree).write(store, log);
            store.delete(log.prefix() + StoredLog.HELD);
        }
        return new FindUnlistedObjects.Result(
                isRecovered ? List.of() : unlisted.stream().sorted().toList(), isRecovered);
    }

    private void compare(Judge judge) throws InterruptedException {
        store.list(log.prefix(), key -> {
            isRecovered |= key.equals(log.prefix() + StoredLog.HELD);
            ObjectName.ofKey(key).ifPresent(object -> judge(judge, key, object));
        });
        askIndexes(judge);
        proveLeadership(judge.term());
        // A leader uploads only committed records, and numbers an object by the committed list.
        isRecovered |= highestEnd > partition.reader().highWatermark()
                || highestNumber > partition.tier().list().changes();
    }

    /**
     * For a new leader, before its first upload. Restored data directories use terms again. So an object of the leader's term belongs to a lost
     * history, and could later not be told from a failed upload.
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
            throw new RequestException(ErrorCode.NO_LEADER, "the partition's leader has changed");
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

    private void judge(Judge judge, String key, ObjectName object) {
        isRecovered |= judge.showsRecovery(object);
        note(object, judge.agreement());
        if (toAgree.size() < Agreement.MAX_OBJECTS
                && (judge.agreement().covers(object) || judge.needsAgreement(object))) {
            toAgree.add(object.id());
        }
        switch (judge.verdictOn(object)) {
            case NEEDED -> {}
            case UNLISTED -> add(key);
            case ASK_INDEX -> storedInIndex.merge(judge.listedAt(object).orElseThrow(), 1, Integer::sum);
        }
    }

    /** Only an index whose range has more objects than it lists is read. */
    private void askIndexes(Judge judge) throws InterruptedException {
        Map<TieredObject, Set<Long>> idsByIndex = new HashMap<>();
        for (Map.Entry<TieredObject, Integer> stored : storedInIndex.entrySet()) {
            if (stored.getValue() > stored.getKey().objects() && idsByIndex.size() < MAX_INDEXES) {
                idsByIndex.put(
                        stored.getKey(),
                        store.listed(log, stored.getKey()).stream()
                                .map(TieredObject::id)
                                .collect(Collectors.toSet()));
            }
        }
        if (!idsByIndex.isEmpty()) {
            forEachStored((key, object) -> {
                if (judge.verdictOn(object) == Judge.Verdict.ASK_INDEX
                        && judge.listedAt(object)
                                .map(idsByIndex::get)
                                .filter(ids -> !ids.contains(object.id()))
                                .isPresent()) {
                    add(key);
                }
            });
        }
    }

    private void add(String key) {
        unlisted.add(key);
        if (unlisted.size() > MAX_KEYS) {
            unlisted.remove();
        }
    }
}
