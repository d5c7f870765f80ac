package io.gokafka.api.source;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommittedOffset;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The consumer groups and share groups of a {@link Source}. The default methods suit a source without share groups or group settings. */
public interface SourceGroups {
    /**
     * The consumer groups that the link's user may describe, sorted by ID. Never a partial list.
     *
     * @throws SourceException.NoAnswer if any broker of the source does not respond
     */
    List<Group> list();

    /**
     * The committed offsets of groups, without leader epochs or commit times. The result has an entry for each group; an unknown group has
     * no offsets. A link deletes the offsets that it has copied from such a group, so a group that the link's user may not describe must
     * fail.
     */
    Map<String, Outcome<Map<TopicPartition, CommittedOffset>>> offsets(Collection<String> groups);

    /**
     * Like {@link #offsets}, but only for these topics. A group fails with {@link SourceException.NoAnswer} while an unfinished transaction
     * holds one of its offsets in any of the topics.
     */
    Map<String, Outcome<Map<TopicPartition, CommittedOffset>>> stableOffsets(
            Collection<String> groups, Collection<String> topics);

    /**
     * Those of the IDs that the link's user may not describe, whether or not such groups exist. The listings may omit them without an
     * error. The default suits a source that hides nothing.
     */
    default List<String> hidden(Collection<String> groups) {
        return List.of();
    }

    /** The groups from {@link #list} that use Kafka's Streams protocol, {@code group.protocol=streams}. */
    default List<Group> streamsGroups() {
        return List.of();
    }

    /** The share groups that the link's user may describe, sorted by ID. Never a partial list. */
    default List<Group> shareGroups() {
        return List.of();
    }

    /**
     * The first unfinished offset in each partition that a share group has used. The result follows the same rules as that of
     * {@link #offsets}.
     */
    default Map<String, Outcome<Map<TopicPartition, Long>>> startOffsets(Collection<String> groups) {
        return groups.stream().distinct().collect(Collectors.toMap(id -> id, _ -> new Outcome.Answered<>(Map.of())));
    }

    /**
     * The finished jobs beyond the start offsets of a share group that has no members. Kafka stores a start offset with a delay, so these
     * include the last jobs of a queue. A source that cannot tell returns none.
     *
     * @param partitions partitions for which the group has a start offset
     * @throws SourceException.Refused if the link's user does not have permission
     */
    default List<FinishedJobs> finishedJobs(String group, Set<TopicPartition> partitions) {
        return List.of();
    }

    /** The IDs of the groups that have their own settings. Such a group need not exist yet. */
    default List<String> configured() {
        return List.of();
    }

    /** The settings that are set on the groups themselves, under Kafka's names. The result has an entry for each group. */
    default Map<String, Outcome<Map<String, String>>> settings(Collection<String> groups) {
        return groups.stream().distinct().collect(Collectors.toMap(id -> id, _ -> new Outcome.Answered<>(Map.of())));
    }

    /** A group, and whether it currently has members. */
    record Group(String id, boolean hasMembers) {}

    /** Consecutive offsets that a share group no longer delivers. {@code lastOffset} is inclusive. */
    record FinishedJobs(TopicPartition partition, long firstOffset, long lastOffset) {}
}
