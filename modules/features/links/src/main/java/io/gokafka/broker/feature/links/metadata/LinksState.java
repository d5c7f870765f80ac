package io.gokafka.broker.feature.links.metadata;

import io.gokafka.broker.feature.links.metadata.LinkRecord.LinkSet;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.ClusterRecord.OwnerDeleted;
import io.gokafka.broker.metadata.MetadataPart;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The mutable link state, used only on the metadata thread. */
final class LinksState implements MetadataPart.State {
    private final TreeMap<String, LinkSet> links = new TreeMap<>();

    /** The inner maps and sets are replaced rather than modified, because images share them. */
    private final Map<UUID, Map<String, Set<String>>> marks = new TreeMap<>();

    private @Nullable LinksImage published;

    @Override
    public Map<MetadataPart.Kind, MetadataPart.Reader> readers() {
        return LinksCodec.READERS;
    }

    @Override
    public void apply(ClusterRecord change) {
        switch (change) {
            case LinkSet r -> links.put(r.name(), r);
            case OwnerDeleted r -> {
                links.values().removeIf(link -> link.id().equals(r.id()));
                marks.remove(r.id());
            }
            case LinkRecord.MarksChanged r -> change(r);
            default -> {
                return;
            }
        }
        published = null;
    }

    private void change(LinkRecord.MarksChanged change) {
        Map<String, Set<String>> ofLink = new TreeMap<>(marks.getOrDefault(change.link(), Map.of()));
        Set<String> ofKind = new LinkedHashSet<>(ofLink.getOrDefault(change.kind(), Set.of()));
        change.removed().forEach(ofKind::remove);
        ofKind.addAll(change.added());
        ofLink.put(change.kind(), Collections.unmodifiableSet(ofKind));
        marks.put(change.link(), Collections.unmodifiableMap(ofLink));
    }

    @Override
    public LinksImage view() {
        LinksImage view = published;
        if (view == null) {
            view = new LinksImage(Collections.unmodifiableMap(new TreeMap<>(links)), Map.copyOf(marks));
            published = view;
        }
        return view;
    }

    @Override
    public List<ClusterRecord> records() {
        List<ClusterRecord> records = new ArrayList<>(links.values());

        marks.forEach((link, kinds) -> kinds.forEach(
                (kind, all) -> records.add(new LinkRecord.MarksChanged(link, kind, List.copyOf(all), List.of()))));
        return records;
    }
}
