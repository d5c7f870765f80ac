package io.gokafka.transport.kafka.group;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.DescribeGroup;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Requests;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.transport.kafka.api.Answers;
import io.gokafka.transport.kafka.api.Call;
import io.gokafka.transport.kafka.api.KafkaErrors;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The offsets that a client wants to commit, through any API. A nonexistent partition is rejected individually, and the rest are stored.
 *
 * <p>Not thread-safe.
 */
final class WantedOffsets {
    private final Map<TopicPartition, CommittedOffset> offsets = new HashMap<>();
    private final List<Pending> pending = new ArrayList<>();

    private final boolean knowsTopics;

    /**
     * Creates an empty instance.
     *
     * @param knowsTopics false while the broker is starting or stopping, when a topic that it cannot find may still exist
     */
    WantedOffsets(boolean knowsTopics) {
        this.knowsTopics = knowsTopics;
    }

    /**
     * The commit requested for one partition.
     *
     * @param index the partition number
     * @param offset the offset
     * @param leaderEpoch the leader epoch of the last consumed record; -1 if unknown
     * @param note the metadata that the client wants to store with the offset
     */
    record Wanted(
            int index,
            long offset,
            int leaderEpoch,
            @Nullable String note) {}

    private record Pending(TopicPartition partition, Consumer<Errors> refusal) {}

    /**
     * Adds one partition's offset.
     *
     * @param topic its topic, if it exists
     * @param unknown the error to report if the topic does not exist
     * @param refusal called, now or later, with the reason that the offset was not stored; not called on success
     */
    void add(Optional<TopicDirectory.Topic> topic, Errors unknown, Wanted wanted, Consumer<Errors> refusal) {
        if (!knowsTopics) {
            refusal.accept(Errors.NOT_COORDINATOR);
            return;
        }
        if (topic.isEmpty()) {
            refusal.accept(unknown);
            return;
        }
        if (wanted.index() < 0 || wanted.index() >= topic.get().partitions()) {
            refusal.accept(Errors.UNKNOWN_TOPIC_OR_PARTITION);
            return;
        }
        String note = Optional.ofNullable(wanted.note()).orElse("");
        if (note.length() > CommittedOffset.MAX_METADATA) {
            refusal.accept(Errors.OFFSET_METADATA_TOO_LARGE);
            return;
        }
        TopicPartition partition = new TopicPartition(topic.get().name(), wanted.index());
        offsets.put(partition, new CommittedOffset(wanted.offset(), note, 0, wanted.leaderEpoch()));
        pending.add(new Pending(partition, refusal));
    }

    /** The offsets that passed validation. */
    Map<TopicPartition, CommittedOffset> offsets() {
        return offsets;
    }

    /** The committing member; empty for a client outside the group. */
    static Optional<CommitOffsets.Member> member(String id, int epoch, @Nullable String instanceId) {
        return id.isEmpty() && epoch < 0
                ? Optional.empty()
                : Optional.of(new CommitOffsets.Member(id, epoch, Optional.ofNullable(instanceId)));
    }

    /**
     * Commits the offsets, and completes with the response once every rejection has been reported.
     *
     * @param error maps a failure of the entire commit to a Kafka error
     */
    <R> CompletableFuture<R> commit(
            Requests requests, CommitOffsets commit, Call call, Function<ErrorCode, Errors> error, R response) {
        return Answers.map(
                submit(requests, commit, call),
                stored -> {
                    // The coordinator may already know that a topic was deleted.
                    pending.forEach(one -> Optional.ofNullable(stored.failures().get(one.partition()))
                            .ifPresent(failure -> one.refusal().accept(KafkaErrors.of(failure.code()))));
                    return response;
                },
                failure -> {
                    pending.forEach(one -> one.refusal().accept(error.apply(failure.code())));
                    return response;
                });
    }

    /**
     * If the group does not exist, the coordinator reports an unknown member, as gokafka's own clients expect, whereas Kafka reports an
     * unknown group.
     */
    private static CompletableFuture<CommitOffsets.Result> submit(Requests requests, CommitOffsets commit, Call call) {
        return requests.submit(commit, call.context())
                .exceptionallyComposeAsync(
                        fault -> KafkaErrors.failure(fault).code() != ErrorCode.UNKNOWN_MEMBER
                                ? CompletableFuture.failedFuture(fault)
                                : Answers.map(
                                                requests.submit(new DescribeGroup(commit.group()), call.context()),
                                                _ -> fault,
                                                failure -> failure.code() == ErrorCode.UNKNOWN_GROUP
                                                        ? failure.toException()
                                                        : fault)
                                        .thenCompose(CompletableFuture::failedFuture),
                        Thread::startVirtualThread);
    }
}
