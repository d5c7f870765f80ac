package io.gokafka.broker.feature.group;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.RedriveProgress;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.group.RestoredPositions.Position;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.GroupRecord;
import io.gokafka.broker.feature.group.state.Outcome;
import io.gokafka.broker.feature.group.state.RestoreMark;
import io.gokafka.broker.feature.group.state.StoredOffset;
import io.gokafka.broker.feature.group.topics.Topics;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.text.Printable;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Keeps a position in a replaced topic from overwriting the offset that a restore has stored, because the group would then skip restored records.
 * Members with an epoch are fenced by their group. Any other consumer must have started reading at the restored offset, which {@link RestoredReads}
 * finds out.
 *
 * <p>Threading: thread-safe.
 */
final class RestoredOffsets {
    private static final System.Logger LOG = System.getLogger(RestoredOffsets.class.getName());
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(10);

    private final Topics topics;
    private final Supplier<FeatureLevel> level;
    private final AtomicLong nextLog = new AtomicLong(Long.MIN_VALUE);

    RestoredOffsets(Topics topics, Supplier<FeatureLevel> level) {
        this.topics = topics;
        this.level = level;
    }

    /** A stored offset that still has its mark. */
    private record Marked(Position position, StoredOffset stored, RestoreMark mark) {
        boolean equalsCommit(CommittedOffset commit) {
            return commit.offset() == position.offset()
                    && commit.metadata().equals(stored.offset().metadata());
        }
    }

    /**
     * The mark for an imported offset. A link's offsets get none, because the clients' positions stay valid when they fail over. Nor does the progress
     * of a redrive, which keeps no position in memory.
     */
    Optional<RestoreMark> markFor(Group group, OffsetImport.Source source) {
        return source != OffsetImport.Source.LINK
                        && level.get().includes(FeatureLevel.RESTORED_OFFSETS)
                        && !RedriveProgress.isKeptBy(group.name())
                ? Optional.of(RestoreMark.UNREAD)
                : Optional.empty();
    }

    /** The restored offsets at which this caller may be about to start. Consumers ask for their partitions by name, so a listing has none. */
    List<Position> toWatch(Group group, FetchOffsets request, RequestContext caller) {
        return request.partitions().orElse(List.of()).stream()
                .flatMap(partition -> marked(group, partition).stream())
                .filter(marked -> !marked.mark().readers().contains(RestoreMark.Reader.of(caller)))
                .map(Marked::position)
                .toList();
    }

    /** Adds a reader to the marks of some of the offsets. The answer is whether nothing was left to add. */
    Outcome<Boolean> addReader(Group group, RestoredPositions read) {
        List<GroupRecord> changes = read.positions().stream()
                .flatMap(position ->
                        marked(group, position.partition())
                                .filter(marked -> marked.position().equals(position))
                                .stream())
                .filter(marked -> !marked.mark().readers().contains(read.client()))
                .limit(OffsetUpkeep.NOTED_AT_ONCE)
                .<GroupRecord>map(marked -> new GroupRecord.Offset(
                        group.name(),
                        marked.position().partition(),
                        Optional.of(marked.stored().with(marked.mark().with(read.client())))))
                .toList();
        return new Outcome<>(changes, changes.isEmpty());
    }

    /** What to do with one offset of a commit. */
    enum Verdict {
        /** Store it, which ends any protection. */
        STORE,

        /** Store it and keep protecting it. A tool has moved it back, but an old position looks the same, and its next commit may skip records. */
        REWIND,

        /** Acknowledge it only. It repeats the restored offset, as a consumer does before its first fetch. */
        IGNORE
    }

    /**
     * Throws {@code UNKNOWN_MEMBER} if the commit may carry a position from before the restore. A member that has left is rejected until somebody
     * else has committed.
     *
     * @return the verdicts other than {@link Verdict#STORE}
     */
    Map<TopicPartition, Verdict> checkCommit(Group group, CommitOffsets request, RequestContext caller, long now) {
        if (!needsProof(request)) {
            return Map.of();
        }
        Map<TopicPartition, Verdict> verdicts = new HashMap<>();
        request.offsets()
                .forEach((partition, offset) -> marked(group, partition)
                        .filter(marked -> !hasRead(marked.mark(), request, caller))
                        .ifPresent(marked -> {
                            boolean isRewind = isRewind(marked, request, offset);
                            if (!isRewind && !marked.equalsCommit(offset)) {
                                throw reject(group, marked.position(), caller, now);
                            }
                            verdicts.put(partition, isRewind ? Verdict.REWIND : Verdict.IGNORE);
                        }));
        return verdicts;
    }

    private static boolean needsProof(CommitOffsets request) {
        return request.member()
                .map(member -> member.epoch() < 0)
                .orElse(request.fromConsumer() || request.transaction().isPresent());
    }

    private static boolean hasRead(RestoreMark mark, CommitOffsets request, RequestContext caller) {
        return request.member().isEmpty()
                && mark.admits(
                        RestoreMark.Reader.of(caller), request.transaction().isPresent());
    }

    /** Reset tools, such as that of Kafka Streams, commit as consumers do, but without a leader epoch. */
    private static boolean isRewind(Marked marked, CommitOffsets request, CommittedOffset offset) {
        return request.member().isEmpty()
                && request.transaction().isEmpty()
                && offset.term() < 0
                && offset.offset() < marked.position().offset();
    }

    /** Kafka's commit responses have no room for a message, so the log has it too. */
    private RequestException reject(Group group, Position restored, RequestContext caller, long now) {
        String message = ("the offset for %s is %d after a restore, and this client has not started reading there;"
                        + " restart the consumer, or set the offset with 'gokafka groups reset %s'")
                .formatted(restored.partition(), restored.offset(), group.name());
        long due = nextLog.get();
        if (now >= due && nextLog.compareAndSet(due, now + LOG_INTERVAL.toMillis())) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Rejected an offset commit from {0} at {1}: {2}",
                    Printable.text(caller.clientId()),
                    Printable.text(caller.remote()),
                    Printable.message(message));
        }
        return new RequestException(ErrorCode.UNKNOWN_MEMBER, message);
    }

    private Optional<Marked> marked(Group group, TopicPartition partition) {
        StoredOffset stored = group.offsets().get(partition);
        if (stored == null || stored.restore().isEmpty() || topics.isGone(stored)) {
            return Optional.empty();
        }
        Position position = new Position(
                partition, stored.topic().orElseThrow().id(), stored.offset().offset());
        return Optional.of(new Marked(position, stored, stored.restore().orElseThrow()));
    }
}
