package io.gokafka.broker.metadata;

import io.gokafka.broker.metadata.ClusterRecord.CopySet;
import io.gokafka.broker.metadata.ClusterRecord.LinkDeleted;
import io.gokafka.broker.metadata.ClusterRecord.LinkRecord;
import io.gokafka.broker.metadata.ClusterRecord.LinkSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The links and their topics in the cluster's metadata. For the thread of its {@link ClusterState}. */
final class LinksState {
    private final TreeMap<String, LinkSet> links = new TreeMap<>();
    private final Map<UUID, CopySet> copies = new TreeMap<>();

    /** The inner maps and their sets are replaced, and never changed: images share them. */
    private final Map<UUID, Map<String, Set<String>>> marks = new TreeMap<>();

    private @Nullable LinksImage published;

    void apply(LinkRecord change) {
        published = null;
        switch (change) {
            case LinkSet r -> links.put(r.name(), r);
            case LinkDeleted r -> {
                links.values().removeIf(link -> link.id().equals(r.id()));
                copies.values().removeIf(copy -> copy.link().equals(r.id()));
                marks.remove(r.id());
            }
            case CopySet r -> copies.put(r.topic(), r);
            case ClusterRecord.MarksChanged r -> change(r);
        }
    }

    private void change(ClusterRecord.MarksChanged change) {
        Map<String, Set<String>> ofLink = new TreeMap<>(marks.getOrDefault(change.link(), Map.of()));
        Set<String> ofKind = new LinkedHashSet<>(ofLink.getOrDefault(change.kind(), Set.of()));
        change.removed().forEach(ofKind::remove);
        ofKind.addAll(change.added());
        ofLink.put(change.kind(), Collections.unmodifiableSet(ofKind));
        marks.put(change.link(), Collections.unmodifiableMap(ofLink));
    }

    /** The link copies a deleted topic anew, unless the topic's promotion was past cancelling. */
    void topicDeleted(UUID topic) {
        CopySet copy = copies.get(topic);
        if (copy == null) {
            return;
        }
        published = null;
        if (copy.state().isCopying()) {
            copies.remove(topic);
        } else {
            copies.put(topic, copy.withState(CopyState.PROMOTED));
        }
    }

    void clear() {
        published = null;
        links.clear();
        copies.clear();
        marks.clear();
    }

    /** The state now; the same object until something changes. */
    LinksImage view() {
        LinksImage view = published;
        if (view == null) {
            view = new LinksImage(
                    Collections.unmodifiableMap(new TreeMap<>(links)), Map.copyOf(copies), Map.copyOf(marks));
            published = view;
        }
        return view;
    }

    /** The records that lead to this state. */
    List<ClusterRecord> records() {
        List<ClusterRecord> records = new ArrayList<>(links.values());
        records.addAll(copies.values());
        marks.forEach((link, kinds) -> kinds.forEach(
                (kind, all) -> records.add(new ClusterRecord.MarksChanged(link, kind, List.copyOf(all), List.of()))));
        return records;
    }
}
