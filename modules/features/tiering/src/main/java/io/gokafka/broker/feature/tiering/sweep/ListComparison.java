package io.gokafka.broker.feature.tiering.sweep;

import io.gokafka.api.request.TieredObject;
import io.gokafka.broker.feature.tiering.store.ObjectRepair;
import io.gokafka.broker.feature.tiering.store.TierStore;
import io.gokafka.broker.tier.ObjectName;
import io.gokafka.broker.tier.TierList;
import io.gokafka.broker.tier.TierLog;
import io.gokafka.common.request.FindUnlistedObjects.Missing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds a partition's unlisted and missing objects, without per-object memory for indexes. Single use; blocks. */
final class ListComparison {
    /** The maximum number of keys in one response. */
    static final int MAX_KEYS = 5_000;

    private static final int MAX_INDEXES = 100;

    /** A range with missing objects that belong to one list entry. */
    private record Gap(TieredObject entry, long objects, long from, long end) {
        static Gap of(TieredObject entry, TieredObject object) {
            return new Gap(entry, 1, object.from(), object.end());
        }
    }

    private final TierStore store;
    private final TierLog log;
    private final ObjectClassifier classifier;
    private final NavigableSet<String> unlisted = new TreeSet<>();

    /** The objects not yet seen in a listing, by ID. */
    private final Map<Long, Gap> unseen = new LinkedHashMap<>();

    private final Map<TieredObject, ObjectCount> storedInIndex = new LinkedHashMap<>();

    /** Objects with live offsets that are not in the list. */
    private final List<ObjectName> others = new ArrayList<>();

    private final List<Gap> inUnreadIndexes = new ArrayList<>();

    ListComparison(TierStore store, TierLog log, ObjectClassifier classifier) {
        this.store = store;
        this.log = log;
        this.classifier = classifier;
        for (TieredObject entry : classifier.list().from(classifier.logStart()).reversed()) {
            unseen.put(entry.id(), Gap.of(entry, entry));
            if (entry.isIndex()) {
                storedInIndex.put(entry, new ObjectCount());
            }
        }
    }

    /** Processes one object from the partition's listing. */
    void add(String key, ObjectName object) {
        ObjectClassifier.Verdict verdict = classifier.verdictOn(object);
        if (unseen.remove(object.id()) == null
                && verdict != ObjectClassifier.Verdict.ASK_INDEX
                && !object.isIndex()
                && object.end() > classifier.logStart()
                && others.size() < MAX_KEYS) {
            others.add(object);
        }
        switch (verdict) {
            case NEEDED -> {}
            case UNLISTED -> addUnlisted(key);
            case ASK_INDEX ->
                classifier
                        .listedAt(object)
                        .map(storedInIndex::get)
                        .orElseThrow()
                        .add(object);
        }
    }

    /**
     * Call after the listing. A list that was rolled back has objects that were since merged. Their records are not lost, and the merged
     * object is still needed.
     */
    void findMerged() {
        for (Gap gap : List.copyOf(unseen.values())) {
            for (ObjectName other : others) {
                if (ObjectRepair.isMergeable(gap.entry()) && other.mayHaveReplaced(gap.entry())) {
                    unseen.remove(gap.entry().id());
                    unlisted.remove(log.prefix() + other);
                }
            }
        }
    }

    /** Call after the listing. Reads some of the indexes that the stored objects do not fill exactly, and lists again. */
    void askIndexes() throws InterruptedException {
        // Indexes with too few objects come first, from the highest offset down, so that the end of a loss is exact.
        List<Map.Entry<TieredObject, ObjectCount>> doubtful = storedInIndex.entrySet().stream()
                .filter(each -> !unseen.containsKey(each.getKey().id())
                        && !each.getValue().fills(each.getKey()))
                .sorted(Comparator.comparingLong(each ->
                        Math.max(-1, each.getValue().objects() - each.getKey().objects())))
                .toList();
        Set<TieredObject> read = new HashSet<>();
        Set<Long> listed = new HashSet<>();
        for (Map.Entry<TieredObject, ObjectCount> each : doubtful) {
            TieredObject index = each.getKey();
            long lacking = index.objects() - each.getValue().objects();
            if (read.size() < MAX_INDEXES) {
                read.add(index);
                for (TieredObject object : store.listed(log, index)) {
                    listed.add(object.id());
                    unseen.put(object.id(), Gap.of(index, object));
                }
            } else if (lacking > 0 && index.from() >= classifier.logStart()) {
                inUnreadIndexes.add(new Gap(index, lacking, index.from(), index.end()));
            }
        }
        if (!read.isEmpty()) {
            listAgain(read, listed);
        }
    }

    private void listAgain(Set<TieredObject> readIndexes, Set<Long> listed) throws InterruptedException {
        store.list(
                log.prefix(),
                key -> ObjectName.ofKey(key).ifPresent(object -> {
                    unseen.remove(object.id());
                    if (!listed.contains(object.id())
                            && classifier.verdictOn(object) == ObjectClassifier.Verdict.ASK_INDEX
                            && readIndexes.contains(classifier.listedAt(object).orElseThrow())) {
                        addUnlisted(key);
                    }
                }));
    }

    private void addUnlisted(String key) {
        if (unlisted.add(key) && unlisted.size() > MAX_KEYS) {
            unlisted.removeLast();
        }
    }

    /** The keys with the lowest offsets. */
    List<String> unlisted() {
        return List.copyOf(unlisted);
    }

    /** An object is missing only if the partition needed it both before and after the listing. The arguments give the state afterward. */
    Optional<Missing> missing(TierList list, long logStart) {
        Set<TieredObject> entries = new HashSet<>(list.objects());
        long localStart = classifier.list().localStart();
        return Stream.concat(unseen.values().stream(), inUnreadIndexes.stream())
                .filter(gap -> gap.end() > logStart && entries.contains(gap.entry()))
                .map(gap -> {
                    long from = Math.max(gap.from(), logStart);
                    return new Missing(gap.objects(), from, gap.end(), from < localStart ? gap.end() : 0, false);
                })
                .reduce((one, other) -> new Missing(
                        one.objects() + other.objects(),
                        Math.min(one.firstOffset(), other.firstOffset()),
                        Math.max(one.endOffset(), other.endOffset()),
                        Math.max(one.lostEndOffset(), other.lostEndOffset()),
                        false));
    }
}
