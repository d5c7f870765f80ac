package io.gokafka.client;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.DeadLetter;
import io.gokafka.api.request.DescribeGroup;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FindHiddenReaders;
import io.gokafka.api.request.GroupType;
import io.gokafka.api.request.ListGroups;
import io.gokafka.api.request.QueueFigures;
import io.gokafka.api.request.RequestException;
import io.gokafka.client.cluster.Caller;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Refuses to send dead letters back to a topic where they would do harm. Not thread-safe. */
final class RedriveCheck {
    private static final int MAX_LISTED_GROUPS = 5;

    private final GokafkaClient client;
    private final Caller caller;
    private final Redrive redrive;
    private final Set<String> allowed = new HashSet<>();
    private final Set<String> trusted = new HashSet<>();

    RedriveCheck(GokafkaClient client, Caller caller, Redrive redrive) {
        this.caller = caller;
        this.client = client;
        this.redrive = redrive;
    }

    /**
     * Throws {@link RequestException} if a dead letter names an existing topic that the group does not read. Anyone who can write to the
     * dead-letter topic can forge one, and the redrive would then read or write that topic with its own user's permissions.
     */
    void checkOrigin(DeadLetter letter) {
        String topic = letter.partition().topic();
        if (redrive.isForced() || trusted.contains(topic)) {
            return;
        }
        if (client.queues().figures(redrive.group()).stream()
                        .noneMatch(each -> each.topic().equals(topic))
                && exists(topic)) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "a dead letter refers to " + letter.origin() + ", but group '" + redrive.group()
                            + "' has no offsets for that topic; check who writes to the dead-letter topic, or force the redrive (--force) if the group's offsets were deleted");
        }
        trusted.add(topic);
    }

    private boolean exists(String topic) {
        try {
            var _ = client.topics().describe(topic);
            return true;
        } catch (RequestException e) {
            if (e.code() == ErrorCode.UNKNOWN_TOPIC) {
                return false;
            }
            throw e;
        }
    }

    /** Throws {@link RequestException} unless the topic exists and may receive the records. */
    void checkTarget(String topic) {
        if (allowed.contains(topic)) {
            return;
        }
        // Also fails for a topic that does not exist, which the producer would create.
        String cleanup = client.topics().describe(topic).configs().getOrDefault("cleanup.policy", "");
        if (!redrive.isForced() && redrive.target().isEmpty()) {
            if (cleanup.contains("compact")) {
                throw refusal("topic '" + topic + "' is compacted, so the records would overwrite newer values");
            }
            List<String> others = otherReaders(topic);
            if (!others.isEmpty()) {
                throw refusal("other groups read topic '" + topic + "' and would receive the records again: "
                        + String.join(", ", others));
            }
            if (hasHiddenReaders(topic)) {
                throw refusal("a group you are not authorized to describe reads topic '" + topic
                        + "' and would receive the records again");
            }
        }
        allowed.add(topic);
    }

    private boolean hasHiddenReaders(String topic) {
        try {
            return caller.ask(new FindHiddenReaders(topic)).found();
        } catch (RequestException e) {
            // A user without write permission can only do a dry run.
            if (e.code() == ErrorCode.TOPIC_DENIED) {
                return false;
            }
            throw e;
        }
    }

    private List<String> otherReaders(String topic) {
        return client.groups().list().stream()
                .filter(group -> !group.name().equals(redrive.group()))
                .filter(group -> topicsOf(group).anyMatch(topic::equals))
                .map(ListGroups.Group::name)
                .limit(MAX_LISTED_GROUPS)
                .toList();
    }

    private Stream<String> topicsOf(ListGroups.Group group) {
        try {
            Stream<String> withOffsets = group.type() == GroupType.SHARE
                    ? client.queues().figures(group.name()).stream().map(QueueFigures::topic)
                    : client.groups().offsets(group.name()).keySet().stream().map(TopicPartition::topic);
            List<DescribeGroup.Member> members = group.members() == 0
                    ? List.of()
                    : client.groups().describe(group.name()).members();
            return Stream.concat(withOffsets, members.stream().flatMap(member -> member.topics().stream()));
        } catch (RequestException e) {
            if (e.code() == ErrorCode.UNKNOWN_GROUP || e.code() == ErrorCode.GROUP_DENIED) {
                return Stream.empty();
            }
            throw e;
        }
    }

    private RequestException refusal(String why) {
        return new RequestException(
                ErrorCode.INVALID_REQUEST,
                why + "; send the dead letters to a topic that only group '" + redrive.group()
                        + "' reads (--to), or force the redrive (--force)");
    }
}
