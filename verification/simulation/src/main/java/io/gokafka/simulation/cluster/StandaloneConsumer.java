package io.gokafka.simulation.cluster;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.RequestException;
import io.gokafka.simulation.invariant.Violation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A consumer that is no group member. After a restore, it may move its offset only once it has started reading there. */
final class StandaloneConsumer {
    private static final String GROUP = "standalone";
    private static final TopicPartition PARTITION = new TopicPartition(Workload.TOPICS.getFirst(), 0);
    private static final long BACKED_UP = 0;
    private static final long LATER = 1;

    private final Operator calls;
    private boolean hasCommitted;

    StandaloneConsumer(Operator calls) {
        this.calls = calls;
    }

    /** Call before the first backup. */
    void commitFirstOffset() throws InterruptedException {
        var _ = calls.answer(new FindCoordinator(GROUP)); // creates the topic of the groups
        var _ = calls.answer(commit(BACKED_UP));
        hasCommitted = true;
    }

    /** Does nothing in a run that has no such consumer. */
    void checkRestored() throws InterruptedException {
        if (!hasCommitted) {
            return;
        }
        expect(BACKED_UP);
        BrokersRun.await(this::commitWithoutReading);
        expect(BACKED_UP);
        BrokersRun.await(this::restartAndCommit);
        expect(LATER);
    }

    private Optional<String> commitWithoutReading() throws InterruptedException {
        try {
            var _ = calls.askCoordinator(commit(LATER));
        } catch (RequestException e) {
            return e.code() == ErrorCode.UNKNOWN_MEMBER
                    ? Optional.empty()
                    : Optional.of("an old position gets no verdict: " + e.getMessage());
        }
        throw new Violation("an old position has overwritten a restored offset");
    }

    private Optional<String> restartAndCommit() throws InterruptedException {
        Fetch.Partition start = new Fetch.Partition(PARTITION.topic(), PARTITION.partition(), committed(), 1);
        try {
            calls.askLeader(
                            PARTITION.topic(),
                            PARTITION.partition(),
                            new Fetch(List.of(start), 0, 1, Duration.ZERO, false))
                    .close();
            var _ = calls.askCoordinator(commit(LATER));
            return Optional.empty();
        } catch (RequestException e) {
            return Optional.of("a restarted consumer cannot commit: " + e.getMessage());
        }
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

    private static CommitOffsets commit(long offset) {
        return new CommitOffsets(
                GROUP, Optional.empty(), Map.of(PARTITION, CommittedOffset.of(offset)), Optional.empty(), true);
    }
}
