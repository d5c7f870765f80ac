package io.gokafka.api.source;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommittedOffset;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** The consumer groups of a {@link Source}. */
public interface SourceGroups {
    /**
     * The consumer groups that the link's user may describe, by id. Never a part of the list.
     *
     * @throws SourceException.NoAnswer when any broker of the source does not answer
     */
    List<Group> list();

    /**
     * The committed offsets of groups, without leader epochs and commit times. The result has an entry for each group; an unknown group has no
     * offsets.
     */
    Map<String, Outcome<Map<TopicPartition, CommittedOffset>>> offsets(Collection<String> groups);

    /**
     * As {@link #offsets}, for these topics only. A group fails with {@link SourceException.NoAnswer} while an unfinished transaction holds an
     * offset of the group in one of the topics.
     */
    Map<String, Outcome<Map<TopicPartition, CommittedOffset>>> stableOffsets(
            Collection<String> groups, Collection<String> topics);

    /** A group, and whether it has members now. */
    record Group(String id, boolean hasMembers) {}
}
