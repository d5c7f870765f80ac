package io.gokafka.api.source;

import io.gokafka.api.TopicPartition;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** The topics of a {@link Source}. */
public interface SourceTopics {
    /** The ID of a topic whose source does not provide IDs. */
    UUID NO_ID = new UUID(0, 0);

    /**
     * The ID of the source cluster; empty if the source provides none. After this call, the source must not return responses from another
     * cluster.
     */
    String clusterId();

    /** The topics that the link's user may describe, sorted by name. A topic's absence does not prove that it was deleted. */
    List<Topic> list();

    /**
     * Those of the names that the link's user may not describe, whether or not such topics exist. {@link #list} omits them without an
     * error. The default suits a source that hides nothing.
     */
    default List<String> hidden(Collection<String> topics) {
        return List.of();
    }

    /** The settings of topics. The result has an entry for each topic. */
    Map<String, Outcome<Settings>> settings(Collection<String> topics);

    /** The size in bytes of one replica of each partition. Partitions whose size the source does not report are omitted. */
    Map<TopicPartition, Long> sizes(Collection<TopicPartition> partitions);

    /**
     * The size in bytes of each tiered partition, in the object store and on disk combined. Partitions whose size the source does not
     * report are omitted.
     */
    default Map<TopicPartition, Long> tieredSizes(Collection<TopicPartition> partitions) {
        return Map.of();
    }

    /**
     * A topic.
     *
     * @param id changes when the topic is deleted and re-created; or {@link #NO_ID}
     * @param internal whether the source keeps its own state in the topic
     */
    record Topic(String name, UUID id, int partitions, int replicationFactor, boolean internal) {}

    /**
     * The settings of a topic, under Kafka's names.
     *
     * @param effective all values in effect, including the source's defaults
     * @param overridden the names of the settings that are set on the topic itself
     */
    record Settings(Map<String, String> effective, Set<String> overridden) {
        public Settings {
            effective = Map.copyOf(effective);
            overridden = Set.copyOf(overridden);
        }
    }
}
