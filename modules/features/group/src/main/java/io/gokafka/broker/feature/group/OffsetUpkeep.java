package io.gokafka.broker.feature.group;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.GroupState;
import io.gokafka.api.request.RedriveProgress;
import io.gokafka.broker.coordinator.CoordinatorClock;
import io.gokafka.broker.coordinator.TopicMark;
import io.gokafka.broker.feature.group.classic.ClassicGeneration;
import io.gokafka.broker.feature.group.config.GroupSettings;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.GroupHeader;
import io.gokafka.broker.feature.group.state.GroupRecord;
import io.gokafka.broker.feature.group.state.Outcome;
import io.gokafka.broker.feature.group.state.StoredOffset;
import io.gokafka.broker.feature.group.topics.Topics;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Which offsets, and groups, are kept no longer: functions of the group's state and the topics. Those of a topic that was deleted
 * go, those that nobody has used for the retention go, and a group goes with its last one. Partitions whose offsets wait for the end of a
 * transaction are left alone until then.
 */
record OffsetUpkeep(
        Topics topics,
        GroupSettings settings,
        CommitChecks checks,
        CoordinatorClock clock,
        RecentSubscriptions recent) {
    /** How long a group without members and offsets is still described as empty: so often Kafka looks for such by default. */
    static final Duration HUSK_KEPT = Duration.ofMinutes(10);

    /** Offsets noted in one decision: they have notes of up to 12 KiB, and what is appended at once stays below 1 MiB. */
    private static final int NOTED_AT_ONCE = 50;

    OffsetUpkeep(Topics topics, GroupSettings settings, CommitChecks checks, CoordinatorClock clock) {
        this(topics, settings, checks, clock, new RecentSubscriptions(settings.offsetsRetention(), clock));
    }

    /** Whether {@link #run} has something to do. */
    boolean isDue(Group group, long now) {
        return isHusk(group)
                || !obsolete(group).isEmpty()
                || !unnoted(group, now).isEmpty();
    }

    /** Takes a step; the answer is whether nothing more is left to do. */
    Outcome<Boolean> run(Group group, long now) {
        if (isHusk(group)) {
            return new Outcome<>(OffsetDecisions.removalOfEmpty(group), true);
        }
        List<TopicPartition> obsolete = obsolete(group);
        if (!obsolete.isEmpty()) {
            Outcome<Boolean> removal = OffsetDecisions.removal(group, obsolete);
            return new Outcome<>(removal.changes(), false);
        }
        List<GroupRecord> unnoted = unnoted(group, now);
        return new Outcome<>(unnoted, unnoted.isEmpty());
    }

    /** A group of which nothing is left but that there was one; people see it for some time. */
    private boolean isHusk(Group group) {
        return !checks.hasMembers(group)
                && group.partitions().isEmpty()
                && (group.classic().isPresent() || !group.header().equals(GroupHeader.NONE))
                && clock.isUnusedFor(HUSK_KEPT, emptySince(group));
    }

    /**
     * The offsets of deleted topics, and those that are kept no longer. A group that never had members was in use when it
     * last committed, another one when the last member left as well (KIP-211).
     */
    private List<TopicPartition> obsolete(Group group) {
        Predicate<String> inUse = topicsInUse(group);
        long emptySince = emptySince(group);
        Duration kept = settings.offsetsRetention();
        return group.offsets().entrySet().stream()
                .filter(e -> !group.pending().has(e.getKey()))
                .filter(e -> topics.isGone(e.getValue())
                        || (!inUse.test(e.getKey().topic())
                                && clock.isUnusedFor(
                                        kept, Math.max(e.getValue().offset().commitTime(), emptySince))
                                && !followsSource(e.getKey(), e.getValue())))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** A group with members keeps the offsets of the topics that a member subscribes to (KIP-496), and all offsets while those topics are unknown. */
    private Predicate<String> topicsInUse(Group group) {
        // Without its progress, the next redrive would send all dead letters a second time.
        if (RedriveProgress.isKeptBy(group.name())) {
            return _ -> true;
        }
        if (!checks.hasMembers(group)) {
            return _ -> false;
        }
        if (group.members().isEmpty() && !isStableGroupOfConsumers(group)) {
            return _ -> true;
        }
        // A pattern may match a topic that this broker has not heard of yet.
        Set<String> known = topics.names();
        return recent.including(group, new OffsetRemoval(topics, checks.classic()).topicsRead(group))
                .or(topic -> !known.contains(topic));
    }

    private boolean isStableGroupOfConsumers(Group group) {
        ClassicCoordinator classic = checks.classic();
        return classic.state(group).equals(Optional.of(GroupState.STABLE))
                && classic.current(group).map(ClassicGeneration::protocolType).equals(Optional.of(Upgrade.CONSUMER));
    }

    /** The group of a copied topic is in use at the source, however long the source is away. */
    private boolean followsSource(TopicPartition partition, StoredOffset stored) {
        return stored.isCopied() || topics.isCopy(partition.topic());
    }

    /**
     * What was stored before topics were noted is of the topic that has the name now; from now on that is known. A copied offset becomes the
     * group's own when its topic is promoted, and its retention begins then.
     */
    private List<GroupRecord> unnoted(Group group, long now) {
        return group.offsets().entrySet().stream()
                .filter(e -> e.getValue().topic().isEmpty() || isPromoted(e.getKey(), e.getValue()))
                .filter(e -> !group.pending().has(e.getKey()))
                .flatMap(e -> topics
                        .mark(e.getKey().topic())
                        .map(topic -> noted(e.getValue(), topic, now))
                        .<GroupRecord>map(noted -> new GroupRecord.Offset(group.name(), e.getKey(), Optional.of(noted)))
                        .stream())
                .limit(NOTED_AT_ONCE)
                .toList();
    }

    /** A broker that is behind in the metadata may know a deleted topic of the same name, which was no copy. */
    private boolean isPromoted(TopicPartition partition, StoredOffset stored) {
        return stored.isCopied()
                && topics.mark(partition.topic())
                        .map(TopicMark::id)
                        .equals(stored.topic().map(TopicMark::id))
                && !topics.isCopy(partition.topic());
    }

    private static StoredOffset noted(StoredOffset stored, TopicMark topic, long now) {
        CommittedOffset offset = stored.offset();
        return stored.isCopied()
                ? new StoredOffset(
                        new CommittedOffset(offset.offset(), offset.metadata(), now),
                        stored.topic(),
                        false,
                        stored.isRestored())
                : new StoredOffset(offset, Optional.of(topic));
    }

    private static long emptySince(Group group) {
        return Math.max(
                group.header().emptySince(),
                group.classic().map(ClassicGeneration::emptySince).orElse(0L));
    }
}
