package io.gokafka.api.source;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommittedOffset;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The consumer groups and share groups of a {@link Source}. The default methods are those of a source without share groups and group settings. */
public interface SourceGroups {
    /**
     * The consumer groups that the link's user may describe, by id. Never a part of the list.
     *
     * @throws SourceException.NoAnswer when any broker of the source does not answer
     */
    List<Group> list();

    /**
     * The committed offsets of groups, without leader epochs and commit times. The result has an entry for each group; an unknown group has no
     * offsets. A link deletes the offsets that it has copied from such a group, so a group that the link's user may not describe must fail.
     */
    Map<String, Outcome<Map<TopicPartition, CommittedOffset>>> offsets(Collection<String> groups);

    /**
     * As {@link #offsets}, for these topics only. A group fails with {@link SourceException.NoAnswer} while an unfinished transaction holds an
     * offset of the group in one of the topics.
     */
    Map<String, Outcome<Map<TopicPartition, CommittedOffset>>> stableOffsets(
            Collection<String> groups, Collection<String> topics);

    /** Those groups of {@link #list} that use Kafka's Streams protocol, {@code group.protocol=streams}. */
    default List<Group> streamsGroups() {
        return List.of();
    }

    /** The share groups that the link's user may describe, by id. Never a part of the list. */
    default List<Group> shareGroups() {
        return List.of();
    }

    /** For each partition that a share group has used, the first offset that is not finished. The result is as that of {@link #offsets}. */
    default Map<String, Outcome<Map<TopicPartition, Long>>> startOffsets(Collection<String> groups) {
        return groups.stream().distinct().collect(Collectors.toMap(id -> id, _ -> new Outcome.Answered<>(Map.of())));
    }

    /**
     * The finished jobs behind the start offsets of a share group without members. Kafka stores a start offset late, so the last jobs of a queue
     * are among these. A source that cannot tell gives none.
     *
     * @param partitions partitions for which the group has a start offset
     * @throws SourceException.Refused when the link's user lacks the right
     */
    default List<FinishedJobs> finishedJobs(String group, Set<TopicPartition> partitions) {
        return List.of();
    }

    /** The ids of the groups that have settings of their own. Such a group need not exist yet. */
    default List<String> configured() {
        return List.of();
    }

    /** The settings that are set on groups themselves, under Kafka's names. The result has an entry for each group. */
    default Map<String, Outcome<Map<String, String>>> settings(Collection<String> groups) {
        return groups.stream().distinct().collect(Collectors.toMap(id -> id, _ -> new Outcome.Answered<>(Map.of())));
    }

    /** A group, and whether it has members now. */
    record Group(String id, boolean hasMembers) {}

    /** Consecutive offsets that a share group delivers no more. {@code lastOffset} is inclusive. */
    record FinishedJobs(TopicPartition partition, long firstOffset, long lastOffset) {}
}
