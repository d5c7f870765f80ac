package io.gokafka.broker.feature.backups.store;

import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.tier.TierLog;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads and writes the object lists of logs. Lists are immutable and shared between backups, so a manifest needs only a few dozen entries
 * for a log of any length, and no method holds all of a log's objects in memory.
 *
 * <p>Threading: thread-safe; the methods block and throw {@link ObjectStoreException}.
 */
public record ObjectTree(Archive archive) {
    /** The number of entries per list. */
    static final int WIDTH = 32;

    private static final int MAX_MISSING_IN_A_LOG = 100;

    /** For more topics than this, the whole store is listed once instead. */
    private static final int LISTED_TOPICS = 8;

    /** The entries of a list. Fails when the list is missing or damaged. */
    public List<LogObject> children(LogObject list) throws InterruptedException {
        return archive.findEntries(list).orElseThrow(() -> archive.unreadable(list.key(), "missing or damaged"));
    }

    /** Visits the data objects that end after an offset, in offset order. */
    public void walk(List<LogObject> entries, long from, ClusterCaller.Action<LogObject> action)
            throws InterruptedException {
        for (LogObject entry : entries) {
            if (entry.end() > from && entry.isList()) {
                walk(children(entry), from, action);
            } else if (entry.end() > from) {
                action.run(entry);
            }
        }
    }

    /** The entries that overlap a range. A list that extends beyond the range is expanded, unless it is missing or damaged. */
    public List<LogObject> within(List<LogObject> entries, long from, long end) throws InterruptedException {
        List<LogObject> kept = new ArrayList<>();
        for (LogObject entry : entries) {
            if (entry.end() > from && entry.from() < end) {
                Optional<List<LogObject>> opened = entry.isList() && (entry.from() < from || entry.end() > end)
                        ? archive.findEntries(entry)
                        : Optional.empty();
                kept.addAll(opened.isPresent() ? within(opened.get(), from, end) : List.of(entry));
            }
        }
        return kept;
    }

    /**
     * Moves each full run of same-level entries into a new list. An entry that begins before the log start offset stays out, or the next
     * backup would have to expand the new list again.
     */
    public List<LogObject> fold(List<LogObject> entries, long start, long term) throws InterruptedException {
        List<LogObject> folded = new ArrayList<>();
        for (LogObject entry : entries) {
            folded.add(entry);
            while (endsWithFullRow(folded, start)) {
                List<LogObject> row = folded.subList(folded.size() - WIDTH, folded.size());
                LogObject list =
                        write(row, row.stream().mapToLong(LogObject::digest).sum(), term);
                row.clear();
                folded.add(list);
            }
        }
        return List.copyOf(folded);
    }

    private static boolean endsWithFullRow(List<LogObject> entries, long start) {
        int level = entries.getLast().level();
        return entries.size() >= WIDTH
                && entries.subList(entries.size() - WIDTH, entries.size()).stream()
                        .allMatch(each -> each.level() == level && each.from() >= start);
    }

    /** Uploads a list of these entries. */
    public LogObject write(List<LogObject> entries, long digest, long term) throws InterruptedException {
        LogObject first = entries.getFirst();
        LogObject last = entries.getLast();
        ByteBuffer content = LogContent.list(entries);
        LogObject.Listing listing = new LogObject.Listing(
                first.level() + 1,
                LogObject.countOf(entries),
                LogObject.bytesOf(entries),
                entries.stream().mapToLong(LogObject::newestTime).max().orElseThrow(),
                digest);
        LogObject list = new LogObject(
                first.partition(),
                first.from(),
                last.end(),
                term,
                LogObject.newId(),
                content.remaining(),
                LogContent.checksum(content),
                last.fingerprint(),
                Optional.empty(),
                Optional.of(listing));
        archive.write(list, content);
        return list;
    }

    /** See {@link #missing(Stream)}. */
    public List<LogObject> missing(Manifest.Topic topic) throws InterruptedException {
        return missing(Manifest.objectsOf(List.of(topic)));
    }

    /**
     * The objects and lists under these entries that are missing from the store or have the wrong size, up to 100 per log. Lists the store
     * and reads every list. Among millions of objects, a call may overlook a missing one, but each call overlooks different ones.
     */
    public List<LogObject> missing(Stream<LogObject> entries) throws InterruptedException {
        Map<PartitionKey, List<LogObject>> logs =
                entries.collect(Collectors.groupingBy(LogObject::partition, LinkedHashMap::new, Collectors.toList()));
        IdFilter stored = new IdFilter();
        for (String prefix : prefixes(logs)) {
            archive.objects()
                    .list(prefix, listed -> Archive.idOf(listed.key()).ifPresent(id -> stored.add(id + listed.size())));
        }
        return Parallel.map(logs.values(), Limits.SMALL_CALLS, log -> {
                    List<LogObject> missing = new ArrayList<>();
                    addMissing(log, stored, missing);
                    return missing;
                })
                .values()
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    private static Set<String> prefixes(Map<PartitionKey, List<LogObject>> logs) {
        boolean isByTopic =
                logs.keySet().stream().map(PartitionKey::topic).distinct().count() <= LISTED_TOPICS;
        Set<String> prefixes = new TreeSet<>();
        logs.forEach((key, entries) -> {
            String topic = isByTopic ? key.topic() + "/" : "";
            if (entries.stream().anyMatch(each -> each.tiered().isEmpty())) {
                prefixes.add(LogObject.PREFIX + topic);
            }
            if (entries.stream().anyMatch(each -> each.tiered().isPresent() || each.isList())) {
                prefixes.add(TierLog.ROOT + topic);
            }
        });
        return prefixes;
    }

    private void addMissing(List<LogObject> entries, IdFilter stored, List<LogObject> missing)
            throws InterruptedException {
        for (LogObject entry : entries) {
            if (missing.size() == MAX_MISSING_IN_A_LOG) {
                return;
            }
            Optional<List<LogObject>> below = entry.isList() ? archive.findEntries(entry) : Optional.empty();
            if (below.isPresent()) {
                addMissing(below.get(), stored, missing);
            } else if (entry.isList() || !stored.mayHave(entry.id() + entry.size())) {
                missing.add(entry);
            }
        }
    }
}
