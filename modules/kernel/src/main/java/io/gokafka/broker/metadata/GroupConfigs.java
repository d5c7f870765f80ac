package io.gokafka.broker.metadata;

import io.gokafka.broker.metadata.ClusterRecord.GroupConfigured;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The settings of consumer groups in the cluster's metadata. For the thread of its {@link ClusterState}. */
final class GroupConfigs {
    private final TreeMap<String, Map<String, String>> byGroup = new TreeMap<>();
    private @Nullable Map<String, Map<String, String>> published = Map.of();

    void apply(GroupConfigured change) {
        published = null;
        if (change.configs().isEmpty()) {
            byGroup.remove(change.group());
        } else {
            byGroup.put(change.group(), change.configs());
        }
    }

    void clear() {
        published = Map.of();
        byGroup.clear();
    }

    /** What is set now, immutable; the same object until something changes, as there may be many groups. */
    Map<String, Map<String, String>> view() {
        Map<String, Map<String, String>> view = published;
        if (view == null) {
            view = Map.copyOf(byGroup);
            published = view;
        }
        return view;
    }

    /** The records that lead to this. */
    List<ClusterRecord> records() {
        List<ClusterRecord> records = new ArrayList<>();
        byGroup.forEach((group, configs) -> records.add(new GroupConfigured(group, configs)));
        return records;
    }
}
