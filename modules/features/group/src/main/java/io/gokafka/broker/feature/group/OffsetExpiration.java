package io.gokafka.broker.feature.group;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.GroupState;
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
import io.gokafka.common.topic.RedriveProgress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides which offsets and groups expire. Offsets are removed when their topic is deleted or they have been unused for the retention
 * period, and a group is removed with its last offset. Partitions with pending transactional offsets are skipped. Pure.
 */
record OffsetExpiration(
        Topics topics,
        GroupSettings settings,
        CommitChecks checks,
        CoordinatorClock clock,
        RecentSubscriptions recent) {
    /** How long a group without members or offsets is still described as empty. This is Kafka's default cleanup interval. */
    static final Duration EMPTY_GROUP_RETENTION = Duration.ofMinutes(10);

    /** Offsets rewritten in one decision. Each has up to 12 KiB of metadata, and a batch must stay under 1 MiB. */
    private static final int REWRITES_PER_BATCH = 50;

    OffsetExpiration(Topics topics, GroupSettings settings, CommitChecks checks, CoordinatorClock clock) {
        this(topics, settings, checks, clock, new RecentSubscriptions(settings.offsetsRetention(), clock));
    }

    /** Whether {@link #run} has something to do. */
    boolean isDue(Group group, long now) {
        return isEmptyGroup(group)
                || !obsolete(group).isEmpty()
                || !rewrites(group, now).isEmpty();
    }

    /** Takes one step, and returns whether the work is complete. */
    Outcome<Boolean> run(Group group, long now) {
        if (isEmptyGroup(group)) {
            return new Outcome<>(OffsetDecisions.removalOfEmpty(group), true);
        }
        List<TopicPartition> obsolete = obsolete(group);
        if (!obsolete.isEmpty()) {
            Outcome<Boolean> removal = OffsetDecisions.removal(group, obsolete);
            return new Outcome<>(removal.changes(), false);
        }
        List<GroupRecord> rewrites = rewrites(group, now);
        return new Outcome<>(rewrites, rewrites.isEmpty());
    }

    /** Whether the group has neither members nor offsets left. It stays visible for a while. */
    private boolean isEmptyGroup(Group group) {
        return !checks.hasMembers(group)
                && group.partitions().isEmpty()
                && (group.classic().isPresent() || !group.header().equals(GroupHeader.NONE))
                && clock.isUnusedFor(EMPTY_GROUP_RETENTION, emptySince(group));
    }

    /**
     * The offsets that have expired or belong to deleted topics. A group counts as used at its last commit and, if it has had members, when
     * the last one left (KIP-211).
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
        if (RedriveProgress.isProgressGroup(group.name())) {
            return _ -> true;
        }
        if (!checks.hasMembers(group)) {
            return _ -> false;
        }
        if (group.members().isEmpty() && !isStableGroupOfConsumers(group)) {
            return _ -> true;
        }
        // A pattern may match a topic that this broker has not seen yet.
        Set<String> known = topics.names();
        return recent.including(group, new OffsetRemoval(topics, checks.classic()).topicsRead(group))
                .or(topic -> !known.contains(topic));
    }

    private boolean isStableGroupOfConsumers(Group group) {
        ClassicCoordinator classic = checks.classic();
        return classic.state(group).equals(Optional.of(GroupState.STABLE))
                && classic.current(group).map(ClassicGeneration::protocolType).equals(Optional.of(Upgrade.CONSUMER));
    }

    /** A mirror topic's group is in use on the source, however long the source is unreachable. */
    private boolean followsSource(TopicPartition partition, StoredOffset stored) {
        return stored.isImported() || topics.isReadOnlyCopy(partition.topic());
    }

    /**
     * Records the topic of offsets that were stored without one, assuming the topic that has the name now. An imported offset becomes the
     * group's own when its topic is promoted, which starts its retention period.
     */
    private List<GroupRecord> rewrites(Group group, long now) {
        return group.offsets().entrySet().stream()
                .filter(e -> e.getValue().topic().isEmpty() || isPromoted(e.getKey(), e.getValue()))
                .filter(e -> !group.pending().has(e.getKey()))
                .flatMap(e -> topics
                        .mark(e.getKey().topic())
                        .map(topic -> noted(e.getValue(), topic, now))
                        .<GroupRecord>map(
                                recorded -> new GroupRecord.Offset(group.name(), e.getKey(), Optional.of(recorded)))
                        .stream())
                .limit(REWRITES_PER_BATCH)
                .toList();
    }

    /** A broker with stale metadata may still know a deleted topic of the same name that was not a mirror. */
    private boolean isPromoted(TopicPartition partition, StoredOffset stored) {
        return stored.isImported()
                && topics.mark(partition.topic())
                        .map(TopicMark::id)
                        .equals(stored.topic().map(TopicMark::id))
                && !topics.isReadOnlyCopy(partition.topic());
    }

    private static StoredOffset noted(StoredOffset stored, TopicMark topic, long now) {
        CommittedOffset offset = stored.offset();
        return stored.isImported()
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
