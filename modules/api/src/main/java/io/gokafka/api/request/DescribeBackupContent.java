package io.gokafka.api.request;

import io.gokafka.api.TopicPartition;
import java.util.List;
import java.util.Map;

/**
 * Lists the topics and groups of a backup that the client may describe. Fails with {@code UNKNOWN_BACKUP} or {@code OBJECT_STORE_FAILED}.
 *
 * @param backup a backup's ID, its leading number, or {@code latest}
 * @param store the URL of an object store; empty for the brokers' {@code object-store}
 * @param fromGroup 0, or the {@link Result#nextGroup} of the previous page
 */
public record DescribeBackupContent(String backup, String store, int fromGroup)
        implements Request<DescribeBackupContent.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * A topic in a backup.
     *
     * @param bytes the size of the topic's objects
     * @param offsets the number of offsets between the start and end of its partitions
     */
    public record Topic(String name, int partitions, int replicationFactor, long bytes, long offsets) {}

    /**
     * A group in a backup.
     *
     * @param isQueue whether the group is a share group
     * @param topics the topics in which the group has offsets
     * @param offsets the group's committed offsets, or a share group's start offsets
     */
    public record Group(String name, boolean isQueue, List<String> topics, Map<TopicPartition, Long> offsets) {
        public Group {
            topics = List.copyOf(topics);
            offsets = Copies.of(offsets);
        }
    }

    /**
     * Something that is missing from a partial backup.
     *
     * @param topic the affected topic; empty for other state, such as group offsets
     * @param text what is missing, and why
     * @param lastBackup the ID of the last backup that did include it; empty if there is none
     */
    public record Lack(String topic, String text, String lastBackup) {}

    /**
     * One page of the listing. Pages after the first contain only the backup and groups.
     *
     * @param backup the backup, whose ID to use in the next request
     * @param topics sorted by name
     * @param groups the consumer groups sorted by name, followed by the share groups
     * @param excludedTopics the topics that were deliberately excluded
     * @param lacks what is missing; empty for a complete backup
     * @param nextGroup the {@code fromGroup} of the next page; 0 on the last page
     */
    public record Result(
            Backup backup,
            List<Topic> topics,
            List<Group> groups,
            List<String> excludedTopics,
            List<Lack> lacks,
            int nextGroup)
            implements Response {
        public Result {
            topics = List.copyOf(topics);
            groups = List.copyOf(groups);
            excludedTopics = List.copyOf(excludedTopics);
            lacks = List.copyOf(lacks);
        }
    }
}
