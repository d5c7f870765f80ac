package io.gokafka.broker.feature.group;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.TransactionMarker;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.coordinator.TopicMark;
import io.gokafka.broker.feature.contract.GroupOffsets;
import io.gokafka.broker.feature.group.config.GroupSettings;
import io.gokafka.broker.feature.group.share.ShareDecisions;
import io.gokafka.broker.feature.group.state.ChangeSize;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.GroupHeader;
import io.gokafka.broker.feature.group.state.GroupRecord;
import io.gokafka.broker.feature.group.state.Outcome;
import io.gokafka.broker.feature.group.state.PendingOffset;
import io.gokafka.broker.feature.group.state.StoredOffset;
import io.gokafka.broker.feature.group.topics.Topics;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.common.topic.RedriveProgress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Decisions about a group's committed offsets. Pure; rejects a request by throwing {@link RequestException}. */
record OffsetDecisions(Topics topics, GroupSettings settings, CommitChecks checks, Supplier<FeatureLevel> level) {
    /** The maximum number of offsets removed in one decision. */
    static final int CHUNK = 1_000;

    /** An upper bound on the size of an offset tombstone, excluding the group name and assuming the longest topic name. */
    private static final int REMOVAL_BYTES = 300;

    Outcome<CommitOffsets.Result> commit(Group group, CommitOffsets request, long now) {
        checks.checkCommit(group, request.member(), request.offsets().keySet());
        return store(
                group,
                request,
                now,
                (partition, offset) -> new GroupRecord.Offset(
                        group.name(), partition, Optional.of(keepingSentLetters(group, partition, offset))));
    }

    /** A redrive commits in transactions, so any other commit to its group is a reset. */
    private static StoredOffset keepingSentLetters(Group group, TopicPartition partition, StoredOffset reset) {
        StoredOffset before =
                RedriveProgress.isProgressGroup(group.name()) ? group.offsets().get(partition) : null;
        boolean isOfSameTopic = before != null
                && before.topic().map(TopicMark::id).equals(reset.topic().map(TopicMark::id));
        return before != null && isOfSameTopic
                ? new StoredOffset(RedriveProgress.afterReset(before.offset(), reset.offset()), reset.topic())
                : reset;
    }

    /** Stores pending offsets for the transaction with this number. The response is never empty. */
    Outcome<Optional<CommitOffsets.Result>> commit(
            Group group, CommitOffsets request, long now, ProducerIdentity producer, long transaction) {
        checks.checkInTransaction(group, request.member(), request.offsets().keySet());
        checkRoomForPending(group, producer.id(), request.offsets().keySet());
        request.offsets().keySet().forEach(partition -> rejectIfRecreated(group, partition.topic()));
        Outcome<CommitOffsets.Result> stored = store(
                group,
                request,
                now,
                (partition, offset) -> new GroupRecord.Pending(
                        group.name(),
                        partition,
                        new PendingOffset(producer.id(), producer.epoch(), transaction, offset)));
        return new Outcome<>(stored.changes(), Optional.of(stored.response()));
    }

    /**
     * Ends a transaction, and returns whether the group had pending offsets in it.
     *
     * <p>A commit must apply only its own transaction's offsets. On replay, however, an end record also covers the producer's earlier
     * transactions, and all versions must replay alike. So if those have left offsets behind, an abort for them is written first.
     */
    static Outcome<Boolean> end(Group group, TransactionMarker marker) {
        GroupRecord.End end = endOf(group, marker, marker.number(), marker.commits());
        if (!group.pending().isEndedBy(end)) {
            return Outcome.unchanged(false);
        }
        long own = transactionOf(group, marker);
        GroupRecord.End earlier = endOf(group, marker, own - 1, false);
        boolean hasLeftovers = marker.commits() && own > 1 && group.pending().isEndedBy(earlier);
        return new Outcome<>(hasLeftovers ? List.of(earlier, end) : List.of(end), true);
    }

    /** The member may already have read the new topic and will read it again, so the transaction's records must not be committed. */
    private void rejectIfRecreated(Group group, String topic) {
        if (topics.awaitsRestore(group, topic)
                || (topics.deleted(group, topic).isPresent()
                        && topics.mark(topic).isPresent())) {
            throw new RequestException(
                    ErrorCode.FENCED_MEMBER_EPOCH,
                    "topic " + topic + " was re-created and is not assigned yet; abort the transaction and poll again");
        }
    }

    /** The number of the transaction that a marker ends. A marker without a number ends the producer's latest transaction. */
    static long transactionOf(Group group, TransactionMarker marker) {
        return marker.number() != 0
                ? marker.number()
                : group.pending().of(marker.producerId()).values().stream()
                        .mapToLong(PendingOffset::transaction)
                        .max()
                        .orElse(0);
    }

    private static GroupRecord.End endOf(Group group, TransactionMarker marker, long transaction, boolean commits) {
        return new GroupRecord.End(group.name(), marker.producerId(), marker.producerEpoch(), transaction, commits);
    }

    private Outcome<CommitOffsets.Result> store(
            Group group,
            CommitOffsets request,
            long now,
            BiFunction<TopicPartition, StoredOffset, GroupRecord> record) {
        rejectFormerMember(group, request);
        checkRoom(group, request.offsets().keySet());
        List<GroupRecord> changes = new ArrayList<>();
        Map<TopicPartition, Failure> failures = new HashMap<>();
        request.offsets().forEach((partition, offset) -> {
            try {
                StoredOffset stored = stored(group, partition, offset, now);
                if (!isOfReplacedTopic(group, partition)) {
                    changes.add(record.apply(partition, stored));
                }
            } catch (RequestException e) {
                failures.put(partition, e.failure());
            }
        });
        if (!failures.isEmpty() && failures.size() == request.offsets().size()) {
            throw failures.values().iterator().next().toException();
        }
        return new Outcome<>(changes, new CommitOffsets.Result(failures));
    }

    /**
     * Java's consumer commits with its member ID but no epoch once it has left the group. That position may be from before a restore, and would keep
     * the group from replaying. librdkafka sends the same when it uses {@code assign()}, so a group that never had members accepts it.
     */
    private void rejectFormerMember(Group group, CommitOffsets request) {
        boolean hadMembers = group.header().epoch() > 0 || group.classic().isPresent();
        if (!hadMembers || request.member().filter(member -> member.epoch() < 0).isEmpty()) {
            return;
        }
        for (TopicPartition partition : request.offsets().keySet()) {
            StoredOffset stored = group.offsets().get(partition);
            if (stored != null && stored.isRestored() && !topics.isGone(stored)) {
                throw new RequestException(
                        ErrorCode.UNKNOWN_MEMBER,
                        "the offset for " + partition + " was restored, and this consumer has left group "
                                + group.name() + "; rejoin the group, or run 'gokafka groups reset --to-backup'");
            }
        }
    }

    /**
     * A position in a replaced topic must not overwrite a restored offset, or the group would skip restored records. Such a commit is acknowledged
     * like any commit for a deleted topic.
     */
    private boolean isOfReplacedTopic(Group group, TopicPartition partition) {
        if (topics.deleted(group, partition.topic()).isEmpty()) {
            return topics.awaitsRestore(group, partition.topic());
        }
        StoredOffset before = group.offsets().get(partition);
        return before != null && before.topic().isPresent() && !topics.isGone(before);
    }

    private StoredOffset stored(Group group, TopicPartition partition, CommittedOffset offset, long now) {
        TopicMark topic = topicOf(group, partition);
        CommittedOffset committed = new CommittedOffset(offset.offset(), offset.metadata(), now, offset.term());
        return new StoredOffset(committed, Optional.of(topic));
    }

    /** The offsets of a group, and which of them were imported. */
    GroupOffsets export(Group group) {
        Map<TopicPartition, CommittedOffset> offsets =
                fetch(group, new FetchOffsets(group.name(), Optional.empty())).offsets();
        Set<TopicPartition> copied = new HashSet<>(offsets.keySet());
        copied.removeIf(partition ->
                !Objects.requireNonNull(group.offsets().get(partition)).isImported());
        return new GroupOffsets(offsets, copied);
    }

    /**
     * Imports offsets into a group without members. A link may also add missing offsets to an active consumer group, and a restore over
     * running clients may replace them. {@code group-max-offsets} does not apply, because the source has already limited their number.
     */
    Outcome<Boolean> importOffsets(Group group, OffsetImport wanted, OffsetImport.Source source, long now) {
        boolean overrides = source == OffsetImport.Source.RESTORE_OVER_CLIENTS;
        if (overrides || (source == OffsetImport.Source.LINK && onlyAdds(wanted, group))) {
            ShareDecisions.rejectIfShare(group, ErrorCode.UNKNOWN_GROUP);
        } else {
            checks.checkCommit(group, Optional.empty(), wanted.partitions());
        }
        boolean isRestored = source != OffsetImport.Source.LINK;
        OffsetImport allowed = overrides ? wanted : wanted.allowedBy(export(group));
        List<GroupRecord> changes = new ArrayList<>();
        allowed.put().forEach((partition, offset) -> {
            StoredOffset stored = stored(group, partition, offset, now);
            // The group's members may still hold the partitions of the replaced topic.
            Optional<TopicMark> topic = overrides ? Optional.of(present(partition)) : stored.topic();
            changes.add(new GroupRecord.Offset(
                    group.name(), partition, Optional.of(new StoredOffset(stored.offset(), topic, true, isRestored))));
        });
        allowed.removed()
                .forEach(partition -> changes.add(new GroupRecord.Offset(group.name(), partition, Optional.empty())));
        if (wanted.partitions().stream().anyMatch(group.pending()::has)) {
            throw new RequestException(
                    ErrorCode.GROUP_NOT_EMPTY, "the group has pending offsets in a transaction on this cluster");
        }
        return new Outcome<>(changes, true);
    }

    /** Whether an import only sets offsets that the group lacks. Its members are waiting for those; see {@code SourcePositions}. */
    private boolean onlyAdds(OffsetImport wanted, Group group) {
        return level.get().includes(FeatureLevel.REMOVALS) && wanted.equals(wanted.missingIn(export(group)));
    }

    /** Hides the offsets of deleted topics, even if they have not been removed yet. */
    FetchOffsets.Result fetch(Group group, FetchOffsets request) {
        CommitChecks.checkFetch(group, request.member());
        Map<TopicPartition, CommittedOffset> found = new HashMap<>();
        Set<TopicPartition> unstable = new HashSet<>();
        for (TopicPartition partition : request.partitions().orElseGet(() -> List.copyOf(group.partitions()))) {
            if (request.stable() && isAboutToChange(group, partition)) {
                unstable.add(partition);
                continue;
            }
            StoredOffset stored = group.offsets().get(partition);
            if (stored != null && !topics.isGone(stored)) {
                found.put(partition, stored.offset());
            } else if (request.stable() && awaitsImport(group, partition)) {
                unstable.add(partition);
            }
        }
        return new FetchOffsets.Result(found, unstable);
    }

    /**
     * A starting consumer that found no offset would skip the restored records. Existing members need not wait, because the restore resets
     * them.
     */
    private boolean awaitsImport(Group group, TopicPartition partition) {
        return topics.isFilledByRestore(partition.topic()) && !checks.hasMembers(group);
    }

    private boolean isAboutToChange(Group group, TopicPartition partition) {
        return group.pending().of(partition).stream().anyMatch(pending -> !topics.isGone(pending.offset()));
    }

    /** Deletes one chunk of a group, and returns whether it was the last. */
    Outcome<Boolean> delete(Group group) {
        if (group.isAbsent()) {
            throw new RequestException(ErrorCode.UNKNOWN_GROUP, "group " + group.name() + " does not exist");
        }
        if (group.isShare()) {
            throw new RequestException(
                    ErrorCode.OVERLOADED, "group " + group.name() + " has just become a share group; try again");
        }
        checks.checkNoMembers(group);
        return removal(group, List.copyOf(group.partitions()));
    }

    /** Removes one chunk of the offsets, and the group too if nothing else remains. Returns whether that chunk was the last. */
    static Outcome<Boolean> removal(Group group, List<TopicPartition> partitions) {
        List<GroupRecord> changes = new ArrayList<>();
        int chunk = chunk(group.name());
        partitions.stream()
                .limit(chunk)
                .forEach(p -> changes.add(new GroupRecord.Offset(group.name(), p, Optional.empty())));
        if (changes.size() == group.partitions().size()) {
            changes.addAll(removalOfEmpty(group));
        }
        return new Outcome<>(changes, partitions.size() <= chunk);
    }

    /** How many tombstones fit in one batch. Each repeats the group's name, which may be long. */
    private static int chunk(String group) {
        int name = group.getBytes(StandardCharsets.UTF_8).length;
        return Math.min(CHUNK, ChangeSize.MAX / 2 / (name + REMOVAL_BYTES));
    }

    /** A group without members or offsets ceases to exist. */
    static List<GroupRecord> removalOfEmpty(Group group) {
        List<GroupRecord> changes = new ArrayList<>();
        if (group.members().isEmpty() && !group.header().equals(GroupHeader.NONE)) {
            changes.add(new GroupRecord.Header(group.name(), Optional.empty()));
        }
        if (group.classic().filter(g -> g.members().isEmpty()).isPresent()) {
            changes.add(new GroupRecord.Classic(group.name(), Optional.empty()));
        }
        return changes;
    }

    private void checkRoom(Group group, Set<TopicPartition> partitions) {
        int max = settings.bounds().offsets();
        long more = partitions.stream()
                .filter(p -> !group.offsets().containsKey(p) && !group.pending().has(p))
                .count();
        long known = more == 0 ? 0 : group.partitions().size();
        if (more > 0 && known + more > max) {
            throw tooMany(group, "would have offsets for " + (known + more) + " partitions", max);
        }
    }

    /** Several producers may have pending offsets for the same partition. */
    private void checkRoomForPending(Group group, long producerId, Set<TopicPartition> partitions) {
        int max = settings.bounds().offsets();
        long more = partitions.stream()
                .filter(p -> !group.pending().has(producerId, p))
                .count();
        if (more > 0 && group.pending().size() + more > max) {
            throw tooMany(
                    group, "would have " + (group.pending().size() + more) + " pending transactional offsets", max);
        }
    }

    private static RequestException tooMany(Group group, String what, int max) {
        return new RequestException(
                ErrorCode.INVALID_REQUEST,
                "group " + group.name() + " " + what + "; the maximum is " + max + " (group-max-offsets)");
    }

    /**
     * The topic that a name refers to. If the last commit was handled by a broker with newer metadata, the topic that it recorded wins,
     * because this broker has not seen it yet.
     */
    private TopicMark topicOf(Group group, TopicPartition partition) {
        TopicMark known = present(partition);
        Optional<TopicMark> deleted = topics.deleted(group, partition.topic());
        if (deleted.isPresent()) {
            return deleted
                    .get(); // no member was assigned the new topic yet, so the offset belongs to the deleted topic
        }
        return Stream.concat(
                        Stream.ofNullable(group.offsets().get(partition)),
                        group.pending().of(partition).stream().map(PendingOffset::offset))
                .flatMap(stored -> stored.topic().stream())
                .filter(recorded -> recorded.index() > known.index())
                .max(Comparator.comparingLong(TopicMark::index))
                .orElse(known);
    }

    private TopicMark present(TopicPartition partition) {
        OptionalInt count = topics.partitionCount(partition.topic());
        Optional<TopicMark> topic = topics.mark(partition.topic());
        if (count.isEmpty() || topic.isEmpty()) {
            throw new RequestException(ErrorCode.UNKNOWN_TOPIC, "topic " + partition.topic() + " does not exist");
        }
        if (partition.partition() >= count.getAsInt()) {
            throw new RequestException(
                    ErrorCode.UNKNOWN_PARTITION,
                    "partition " + partition + " does not exist: topic " + partition.topic() + " has "
                            + count.getAsInt() + (count.getAsInt() == 1 ? " partition" : " partitions"));
        }
        return topic.get();
    }
}
