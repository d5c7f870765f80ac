package io.gokafka.broker.feature.backups.store;

import io.gokafka.api.objects.ObjectStore;
import io.gokafka.api.request.TieredObject;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.tier.ObjectName;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Extends a backup's log using the keys of the partition's tiered objects. Leaders upload only committed records, so objects with the same
 * offsets hold the same records, unless a recovery rolled the log back. Not thread-safe.
 */
final class UploadedLog {
    /** The number of objects in a tiered storage index. */
    private static final int INDEXED = 64;

    private final PartitionKey key;
    private final List<LogObject> objects = new ArrayList<>();
    private final Map<Long, LogObject> indexesByEnd = new HashMap<>();
    private boolean hasTwoHistories;
    private Optional<String> omission = Optional.empty();

    UploadedLog(PartitionKey key) {
        this.key = key;
    }

    void add(ObjectStore.Listed listed) {
        // A store that forbids deletion keeps a released hold, with different content.
        hasTwoHistories |= listed.key().endsWith("/held") && listed.size() == "held\n".length();
        ObjectName.ofKey(listed.key()).ifPresent(name -> {
            LogObject entry = entry(name, Math.toIntExact(listed.size()), listed.size());
            if (name.isIndex()) {
                indexesByEnd.put(name.end(), entry);
            } else {
                objects.add(entry);
            }
        });
    }

    /** Excludes the objects that an operator abandoned after a recovery. The marker holds a term followed by their IDs. */
    void leaveOut(ByteBuffer agreed) {
        Set<Long> ids = new HashSet<>();
        for (int at = Long.BYTES; at + Long.BYTES <= agreed.remaining(); at += Long.BYTES) {
            ids.add(agreed.getLong(agreed.position() + at));
        }
        objects.removeIf(each -> ids.contains(each.id()));
        indexesByEnd.values().removeIf(each -> ids.contains(each.id()));
    }

    private LogObject entry(ObjectName name, int size, long bytes) {
        return LogObject.of(
                key,
                new TieredObject(
                        name.from(),
                        name.end(),
                        name.term(),
                        name.number(),
                        name.id(),
                        size,
                        0,
                        bytes,
                        -1,
                        -1,
                        name.isIndex() ? INDEXED : 0));
    }

    /** What is missing from the result of {@link #after}, phrased as the end of a sentence about the partition. */
    Optional<String> omission() {
        return omission;
    }

    Manifest.Log after(Manifest.Log base) {
        List<LogObject> later = objects.stream()
                .filter(each -> each.end() > base.end())
                .sorted(Comparator.comparingLong(LogObject::from)
                        .thenComparing(LogObject::end, Comparator.reverseOrder()))
                .toList();
        if (later.isEmpty()) {
            return base;
        }
        if (hasTwoHistories) {
            omission = Optional.of("is missing offsets from " + base.end()
                    + " onward because it has objects from both before and after a recovery");
            return base;
        }
        long start = base.start() == base.end()
                ? Math.max(base.end(), later.getFirst().from())
                : base.start();
        long next = Math.max(start, base.end());
        List<LogObject> chain = new ArrayList<>();
        for (LogObject object : later) {
            if (object.from() > next && omission.isEmpty()) {
                omission = Optional.of("is missing offsets " + next + " to " + (object.from() - 1)
                        + " because their objects were lost or deleted by retention");
            }
            if (object.end() > next) {
                chain.add(object);
                next = object.end();
                useIndex(chain);
            }
        }
        return new Manifest.Log(
                start,
                next,
                base.tiered(),
                Stream.concat(base.own().stream(), chain.stream()).toList());
    }

    /** Replaces the last objects in the chain with their index, so that a long history fits in the heap. */
    private void useIndex(List<LogObject> chain) {
        LogObject index = indexesByEnd.get(chain.getLast().end());
        if (index == null || chain.size() < INDEXED) {
            return;
        }
        TieredObject named = index.tiered().orElseThrow();
        List<LogObject> row = chain.subList(chain.size() - INDEXED, chain.size());
        if (row.getFirst().from() == index.from()
                && row.stream()
                        .allMatch(each ->
                                !each.isList() && each.tiered().orElseThrow().number() < named.number())) {
            LogObject entry = entry(ObjectName.of(named), index.size(), LogObject.bytesOf(row));
            row.clear();
            chain.add(entry);
        }
    }
}
