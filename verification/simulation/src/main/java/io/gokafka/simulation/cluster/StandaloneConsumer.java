package io.gokafka.simulation.cluster;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.GroupHeartbeat;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.RequestException;
import io.gokafka.simulation.invariant.Violation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A consumer that is not a group member and has read to the end when the topics are deleted. After a restore, its position must still be valid and
 * committable, so that it reads every new record. A member that has left must not overwrite the restored offset.
 */
final class StandaloneConsumer {
    private static final String GROUP = "standalone";
    private static final TopicPartition PARTITION = new TopicPartition(Workload.TOPICS.getFirst(), 0);
    private static final String FORMER_MEMBER = "gone";
    private static final long BACKED_UP = 0;

    private final Operator calls;
    private boolean hasCommitted;
    private long position;

    StandaloneConsumer(Operator calls) {
        this.calls = calls;
    }

    /** Call before the first backup. */
    void commitFirstOffset() throws InterruptedException {
        var _ = calls.answer(new FindCoordinator(GROUP)); // creates the topic of the groups
        var _ = calls.answer(commit(Optional.empty(), BACKED_UP));
        hasCommitted = true;
    }

    /** Call while no broker is down, before the topic is deleted or replaced. */
    void readToTheEnd() throws InterruptedException {
        position = end();
    }

    /** Does nothing in a run that has no such consumer. */
    void checkRestored() throws InterruptedException {
        if (!hasCommitted) {
            return;
        }
        checkNoOffsetIsReused();
        expect(BACKED_UP);
        joinAndLeave();
        BrokersRun.await(this::commitAfterLeaving);
        expect(BACKED_UP);
        var _ = calls.answer(commit(Optional.empty(), position));
        expect(position);
    }

    void checkNoOffsetIsReused() throws InterruptedException {
        long end = end();
        if (end < position) {
            throw new Violation(
                    "the restored " + PARTITION + " continues at " + end + " and reuses the offsets below " + position);
        }
    }

    private long end() throws InterruptedException {
        return calls.answer(new ListOffsets(PARTITION.topic(), PARTITION.partition(), new ListOffsets.Query.Latest()))
                .offset();
    }

    private void joinAndLeave() throws InterruptedException {
        var _ = calls.answer(heartbeat(GroupHeartbeat.JOIN));
        calls.insist(heartbeat(GroupHeartbeat.LEAVE), ErrorCode.UNKNOWN_MEMBER);
    }

    private static GroupHeartbeat heartbeat(int epoch) {
        return new GroupHeartbeat(
                GROUP,
                FORMER_MEMBER,
                epoch,
                Duration.ofMinutes(1),
                Optional.of(List.of(PARTITION.topic())),
                Optional.of(List.of()));
    }

    private Optional<String> commitAfterLeaving() throws InterruptedException {
        try {
            var _ = calls.askCoordinator(commit(Optional.of(new CommitOffsets.Member(FORMER_MEMBER, -1)), position));
        } catch (RequestException e) {
            return e.code() == ErrorCode.UNKNOWN_MEMBER
                    ? Optional.empty()
                    : Optional.of("an old position gets no verdict: " + e.getMessage());
        }
        throw new Violation("an old position has overwritten a restored offset");
    }

    private void expect(long offset) throws InterruptedException {
        long committed = committed();
        if (committed != offset) {
            throw new Violation("group " + GROUP + " is at " + committed + " instead of " + offset);
        }
    }

    private long committed() throws InterruptedException {
        return calls.answer(new FetchOffsets(GROUP, Optional.of(List.of(PARTITION))))
                .offsets()
                .getOrDefault(PARTITION, CommittedOffset.of(-1))
                .offset();
    }

    private static CommitOffsets commit(Optional<CommitOffsets.Member> member, long offset) {
        return new CommitOffsets(GROUP, member, Map.of(PARTITION, CommittedOffset.of(offset)));
    }
}
