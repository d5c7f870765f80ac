package io.gokafka.broker.feature.group;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.DeleteOffsets;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.group.classic.ClassicGeneration;
import io.gokafka.broker.feature.group.classic.ClassicMember;
import io.gokafka.broker.feature.group.migration.ConsumerSubscription;
import io.gokafka.broker.feature.group.share.ShareDecisions;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.GroupRecord;
import io.gokafka.broker.feature.group.state.Outcome;
import io.gokafka.broker.feature.group.topics.Topics;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Deletes a group's offsets for some partitions, except those that its members still subscribe to. */
record OffsetRemoval(Topics topics, ClassicCoordinator classic) {
    /** Throws {@link RequestException} with {@code UNKNOWN_GROUP}, or {@code GROUP_NOT_EMPTY}. */
    Outcome<DeleteOffsets.Result> delete(Group group, DeleteOffsets request) {
        if (group.isAbsent()) {
            throw new RequestException(ErrorCode.UNKNOWN_GROUP, "group " + group.name() + " does not exist");
        }
        ShareDecisions.rejectIfShare(group, ErrorCode.UNKNOWN_GROUP);
        Predicate<String> isRead = topicsRead(group);
        Map<TopicPartition, Failure> failures = new HashMap<>();
        List<GroupRecord> changes = new ArrayList<>();
        for (TopicPartition partition : request.partitions()) {
            if (isRead.test(partition.topic())) {
                failures.put(
                        partition,
                        Failure.of(
                                ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC,
                                "members of group " + group.name() + " are subscribed to " + partition.topic()
                                        + "; stop them first"));
            } else if (group.offsets().containsKey(partition) || group.pending().has(partition)) {
                changes.add(new GroupRecord.Offset(group.name(), partition, Optional.empty()));
            }
        }
        return new Outcome<>(changes, new DeleteOffsets.Result(failures));
    }

    /** The topics that members subscribe to. Throws {@code GROUP_NOT_EMPTY} if the members are not consumers. */
    Predicate<String> topicsRead(Group group) {
        Optional<ClassicGeneration> generation = group.members().isEmpty() ? classic.current(group) : Optional.empty();
        if (generation.filter(g -> !g.members().isEmpty()).isPresent()) {
            return topicsRead(group.name(), generation.get());
        }
        Set<String> read = new TreeSet<>();
        group.members().values().forEach(member -> read.addAll(topics.wanted(member.subscription())));
        return read::contains;
    }

    private static Predicate<String> topicsRead(String group, ClassicGeneration generation) {
        if (!generation.protocolType().equals(Upgrade.CONSUMER)) {
            throw new RequestException(
                    ErrorCode.GROUP_NOT_EMPTY,
                    "group " + group + " has active members whose subscriptions are unknown; stop them first");
        }
        Set<String> read = new TreeSet<>();
        for (ClassicMember member : generation.members().values()) {
            try {
                member.protocols()
                        .forEach(p -> read.addAll(
                                ConsumerSubscription.read(p.metadata()).topics()));
            } catch (IllegalArgumentException e) {
                return topic -> true; // its subscription is unknown, so it may read any topic
            }
        }
        return read::contains;
    }
}
