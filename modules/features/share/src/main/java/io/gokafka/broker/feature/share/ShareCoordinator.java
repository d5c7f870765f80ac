package io.gokafka.broker.feature.share;

import io.gokafka.api.TopicNames;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareState;
import io.gokafka.broker.coordinator.Coordinator;
import io.gokafka.broker.coordinator.CoordinatorErrors;
import io.gokafka.broker.coordinator.TopicMark;
import io.gokafka.broker.coordinator.TopicView;
import io.gokafka.broker.feature.contract.QueuePositions;
import io.gokafka.broker.feature.share.StoredShare.Origin;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.state.Decision;
import io.gokafka.broker.state.StateOperations;
import io.gokafka.common.request.ListShareStates;
import io.gokafka.common.request.OpenShareState;
import io.gokafka.common.request.ResetShareStates;
import io.gokafka.common.request.WriteShareStates;
import io.gokafka.common.request.WriteShareStates.Outcome;
import io.gokafka.common.request.WriteShareStates.Write;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Handles requests for the stored states in one partition of {@code __share_group_state}.
 *
 * <p>Replay checks each record's epoch and term, so decisions need not be serialized. Each has its own key, many share one fsync, and the
 * response is read from the state after the commit.
 *
 * <p>Threading: thread-safe and non-blocking.
 */
final class ShareCoordinator implements Coordinator {
    static final String TOPIC = TopicNames.SHARE_GROUP_STATE;

    /** No state is created beyond this {@link ShareStates#weight}. */
    static final long MAX_WEIGHT = 500_000;

    private static final CoordinatorErrors ERRORS =
            new CoordinatorErrors("this broker is no longer the share coordinator for the group; try again");

    private final StateOperations<ShareStates> operations;
    private final TopicView topics;
    private final Supplier<ClusterImage> image;
    private final AtomicLong decisions = new AtomicLong();

    ShareCoordinator(StateOperations<ShareStates> operations, TopicView topics, Supplier<ClusterImage> image) {
        this.operations = operations;
        this.topics = topics;
        this.image = image;
    }

    /** {@link ShareMaintenance} does the periodic work, because that involves requests to other brokers. */
    @Override
    public CompletableFuture<Void> tick() {
        return CompletableFuture.completedFuture(null);
    }

    CompletableFuture<OpenShareState.Result> open(OpenShareState request) {
        return commit(states -> opening(states, request), states -> {
            Optional<StoredShare> share = states.find(request.key());
            share.ifPresent(found -> checkTerm(found, request.term()));
            // A reset may have followed this request's record, and its state is not open for the leader.
            if (share.filter(found -> found.term() < request.term()).isPresent()) {
                throw new RequestException(ErrorCode.UNAVAILABLE, "the share group state has just changed; try again");
            }
            return new OpenShareState.Result(share.map(StoredShare::toState));
        });
    }

    private List<ShareRecord> opening(ShareStates states, OpenShareState request) {
        ShareState.Key key = request.key();
        Optional<StoredShare> share = states.find(key);
        if (share.isPresent()) {
            checkTerm(share.get(), request.term());
            return List.of(
                    new ShareRecord.Opened(key, request.term(), -1, share.get().origin()));
        }
        long start = isAddedPartition(states, key) ? 0 : request.startOffset().orElse(-1);
        if (start < 0) {
            return List.of();
        }
        checkRoom(states, key.group(), ShareStates.weightOfNew(key.group()));
        return List.of(new ShareRecord.Opened(key, request.term(), start, origin(key)));
    }

    /** As in Kafka, a partition that was added after the group began to use the topic is read from its start. */
    private static boolean isAddedPartition(ShareStates states, ShareState.Key key) {
        return states.of(key.group()).stream()
                .anyMatch(other -> other.key().topicId().equals(key.topicId())
                        && other.origin().partitionCount() <= key.partition());
    }

    private static void checkTerm(StoredShare share, long term) {
        if (share.term() > term) {
            throw new RequestException(
                    ErrorCode.FENCED_TERM,
                    "the leader of term " + share.term() + " has taken over the share group state, so term " + term
                            + " is fenced");
        }
    }

    private static void checkRoom(ShareStates states, String group, long added) {
        states.checkGrowth(group, added);
        if (!states.hasRoom(group, added, MAX_WEIGHT)) {
            throw full();
        }
    }

    private static RequestException full() {
        return new RequestException(
                ErrorCode.OVERLOADED, "the group's partition of " + TOPIC + " is full; delete unused share groups");
    }

    private Origin origin(ShareState.Key key) {
        Optional<ClusterImage.Topic> topic =
                image.get().topic(key.topicId()).filter(t -> key.partition() < t.partitionCount());
        return topic.flatMap(found -> topics.mark(found.name())
                        .filter(mark -> mark.id().equals(key.topicId()))
                        .map(mark -> new Origin(mark.index(), found.partitionCount())))
                .orElseThrow(() -> new RequestException(
                        ErrorCode.UNAVAILABLE,
                        "the share coordinator does not know about partition " + key.partition() + " of topic "
                                + key.topicId() + "; try again"));
    }

    CompletableFuture<WriteShareStates.Result> write(List<Write> writes) {
        // A write that was fenced when decided has no record, so it must not count as stored even if it matches the
        // state later.
        Outcome[] decided = new Outcome[writes.size()];
        return commit(
                states -> {
                    List<ShareRecord> records = new ArrayList<>();
                    for (int i = 0; i < decided.length; i++) {
                        decided[i] = states.check(writes.get(i));
                        if (decided[i] == Outcome.STORED
                                && !writes.get(i).ranges().isEmpty()) {
                            records.add(new ShareRecord.Written(writes.get(i)));
                        }
                    }
                    return records;
                },
                states -> new WriteShareStates.Result(IntStream.range(0, decided.length)
                        .mapToObj(i -> decided[i] == Outcome.STORED ? states.check(writes.get(i)) : decided[i])
                        .toList()));
    }

    /** A group's states. An added partition has waiting records before any member fetches them, so it gets a state at offset 0. */
    private List<ShareState> withAddedPartitions(ShareStates states, String group) {
        List<ShareState> all = new ArrayList<>();
        Map<UUID, Integer> firstAdded = new LinkedHashMap<>();
        for (StoredShare share : states.of(group)) {
            all.add(share.toState());
            firstAdded.merge(share.key().topicId(), share.origin().partitionCount(), Math::min);
        }
        firstAdded.forEach((topic, first) -> IntStream.range(
                        first,
                        image.get()
                                .topic(topic)
                                .map(ClusterImage.Topic::partitionCount)
                                .orElse(0))
                .mapToObj(partition -> new ShareState.Key(group, topic, partition))
                .filter(key -> states.find(key).isEmpty())
                .forEach(key -> all.add(new ShareState(key, 0, 0, 0, List.of(), 0, 0))));
        return all;
    }

    CompletableFuture<ListShareStates.Result> list(String group) {
        return ERRORS.translate(() ->
                operations.readConfirmed(states -> new ListShareStates.Result(withAddedPartitions(states, group))));
    }

    /** A consistent snapshot of all groups' states. */
    CompletableFuture<List<ShareState>> listAll() {
        return ERRORS.translate(() -> operations.readConfirmed(this::all));
    }

    private List<ShareState> all(ShareStates states) {
        return states.groups().stream()
                .flatMap(group -> withAddedPartitions(states, group).stream())
                .toList();
    }

    CompletableFuture<ResetShareStates.Result> reset(ResetShareStates request) {
        return commit(states -> resetting(states, request), _ -> new ResetShareStates.Result());
    }

    private List<ShareRecord> resetting(ShareStates states, ResetShareStates request) {
        List<ShareRecord> records = new ArrayList<>();
        if (request.deleteAll()) {
            records.add(new ShareRecord.GroupDeleted(request.group(), ShareRecord.GroupDeleted.ANY_VERSION));
        }
        request.deletedTopics().forEach(id -> records.add(new ShareRecord.TopicDeleted(request.group(), id)));
        long added = 0;
        for (ResetShareStates.Start start : request.starts()) {
            ShareState.Key key = new ShareState.Key(request.group(), start.topicId(), start.partition());
            records.add(new ShareRecord.Reset(key, start.offset(), origin(key)));
            // The term shows a later leader whether an unclean election has followed the reset; see RecoveredShares.
            ClusterImage.Leader leader = image.get().leaders().get(new PartitionKey(key.topicId(), key.partition()));
            if (leader != null && start.offset() > 0) {
                records.add(new ShareRecord.Opened(key, leader.term(), -1, origin(key)));
            }
            added += states.find(key).isEmpty() ? ShareStates.weightOfNew(key.group()) : 0;
        }
        checkRoom(states, request.group(), added);
        return records;
    }

    /**
     * Imports one group's positions. An empty position deletes a state.
     *
     * @param admit runs in order with the changes, and rejects the import by throwing
     */
    CompletableFuture<Boolean> importPositions(
            Map<ShareState.Key, Optional<QueuePositions.Position>> wanted, Runnable admit) {
        return commit(
                states -> {
                    admit.run();
                    List<ShareRecord> records = new ArrayList<>();
                    long added = 0;
                    for (var each : wanted.entrySet()) {
                        ShareState.Key key = each.getKey();
                        Optional<ShareState> present = states.find(key).map(StoredShare::toState);
                        if (QueueImport.changes(each.getValue(), present, image.get())) {
                            ShareState next = QueueImport.state(key, each.getValue(), present);
                            records.add(new ShareRecord.Imported(
                                    next, origin(key), QueueImport.partitionTerm(image.get(), key)));
                            added += next.ranges().size()
                                    - present.map(state -> (long) state.ranges().size())
                                            .orElse(-ShareStates.weightOfNew(key.group()));
                        }
                    }
                    states.checkImport(added);
                    if (added > 0 && states.weight() + added > MAX_WEIGHT) {
                        throw full();
                    }
                    return records;
                },
                _ -> true);
    }

    /** Copies of all states, for statistics. They may be out of date. */
    CompletableFuture<List<ShareState>> peekAll() {
        return operations.readUnconfirmed(this::all);
    }

    /** False while this coordinator replays its log. */
    boolean isLoaded() {
        return operations.isLeaderReady();
    }

    /** Copies of the states that have pending dead letters. They may be out of date. */
    CompletableFuture<List<ShareState>> peekDeadLetters() {
        return operations.readUnconfirmed(states -> states.all()
                .filter(StoredShare::hasDeadLetters)
                .map(StoredShare::toState)
                .toList());
    }

    /** The {@link ShareStates#version} of each group. They may be out of date. */
    CompletableFuture<Map<String, Long>> versions() {
        return operations.readUnconfirmed(states -> states.groups().stream()
                .collect(Collectors.toMap(group -> group, states::version, (first, _) -> first, TreeMap::new)));
    }

    /** Deletes a group's states, unless one was opened or reset since the version was read. */
    CompletableFuture<Boolean> deleteIfUnused(String group, long version) {
        return commit(_ -> List.of(new ShareRecord.GroupDeleted(group, version)), states -> states.version(group) == 0);
    }

    /** Deletes the states of deleted topics. Topic IDs are never reused, so an unconfirmed read is enough to find them. */
    CompletableFuture<Boolean> forgetDeletedTopics() {
        return operations
                .readUnconfirmed(states -> states.all()
                        .filter(share -> topics.isGone(new TopicMark(
                                share.key().topicId(), share.origin().index())))
                        .<ShareRecord>map(share -> new ShareRecord.TopicDeleted(
                                share.key().group(), share.key().topicId()))
                        .distinct()
                        .limit(100)
                        .toList())
                .thenCompose(gone ->
                        gone.isEmpty() ? CompletableFuture.completedFuture(false) : commit(_ -> gone, _ -> true));
    }

    /** Commits records, or confirms leadership if there are none, and then reads the response from a state that includes them. */
    private <T> CompletableFuture<T> commit(
            Function<ShareStates, List<ShareRecord>> decide, Function<ShareStates, T> response) {
        return ERRORS.translate(() -> operations
                .decide(
                        Long.toString(decisions.incrementAndGet()),
                        states -> new Decision<>(
                                decide.apply(states).stream()
                                        .map(ShareCodec::encode)
                                        .toList(),
                                true))
                .thenCompose(
                        _ -> operations.readUnconfirmed(response).exceptionallyCompose(ShareCoordinator::afterCommit)));
    }

    /** The records are committed, so a failed read must not claim that nothing was done. */
    private static <T> CompletableFuture<T> afterCommit(Throwable failure) {
        boolean isVerdict =
                CoordinatorErrors.hasCode(failure, ErrorCode.FENCED_TERM) || !CoordinatorErrors.isRetriable(failure);
        return CompletableFuture.failedFuture(
                isVerdict
                        ? failure
                        : new RequestException(
                                ErrorCode.INDETERMINATE,
                                String.valueOf(CoordinatorErrors.cause(failure).getMessage())));
    }
}
