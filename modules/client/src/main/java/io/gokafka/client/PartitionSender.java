package io.gokafka.client;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.TransactionRef;
import io.gokafka.client.cluster.Backoff;
import io.gokafka.client.cluster.Blocking;
import io.gokafka.client.cluster.Cluster;
import io.gokafka.client.cluster.Leader;
import io.gokafka.client.cluster.Outcomes;
import io.gokafka.client.cluster.TopicView;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends one partition's batches in order and exactly once.
 *
 * <p>Several batches are in flight as long as nothing fails. After a failure, the sender waits until nothing is in flight, finds the
 * leader, and resends from the oldest batch, one at a time until one is acknowledged. So nothing is sent to a new leader while an old one
 * may still append, and a broker that does not know the producer never sees a gap.
 *
 * <p>It runs on its own thread; see {@link PartitionQueue} for the state that it shares.
 */
final class PartitionSender implements Runnable {
    private static final long TOPIC_GONE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Extra time for the broker to report a timeout itself, before the client gives up. */
    private static final Duration ANSWER_GRACE = Duration.ofMillis(250);

    /** Leader hints are followed immediately, unless brokers keep pointing at each other. */
    private static final int MAX_HINTS = 3;

    private final TopicPartition partition;
    private final PartitionQueue queue;
    private final Shared shared;
    private @Nullable SequenceNumbers numbering;
    private @Nullable Leader target;
    private @Nullable Failure lastFailure;
    private int failures;
    private long topicUnknownSince;

    /**
     * What all partitions of a producer share.
     *
     * @param transaction the transaction that all its records belong to, if any
     */
    record Shared(
            ProducerConfig config,
            Duration requestTimeout,
            Cluster cluster,
            ProducerIds ids,
            ProducerBuffer budget,
            Backoff backoff,
            Optional<TransactionRef> transaction) {}

    PartitionSender(TopicPartition partition, PartitionQueue queue, Shared shared) {
        this.partition = partition;
        this.queue = queue;
        this.shared = shared;
    }

    @Override
    public void run() {
        try {
            while (act(queue.next(isPipelined()))) {
                // keep taking steps
            }
        } catch (InterruptedException e) {
            throw Blocking.interrupted("records to send"); // nothing else references this thread
        } catch (RuntimeException | Error e) {
            // After a bug or an out-of-memory error, whatever depends on this thread must not wait forever.
            queue.abort().forEach(batch -> settle(batch, new IllegalStateException("the sender thread failed", e)));
            throw e;
        }
    }

    private boolean act(SenderStep step) {
        switch (step) {
            case SenderStep.Transmit(ProducerBatch batch) -> transmit(batch);
            case SenderStep.Acknowledge(ProducerBatch batch, AppendOutcome.Appended appended) ->
                acknowledge(batch, appended);
            case SenderStep.Recover() -> recover();
            case SenderStep.CheckLeader() -> checkLeader();
            case SenderStep.Stop() -> {
                return false;
            }
        }
        return true;
    }

    private boolean isPipelined() {
        return isFireAndForget() || (numbering != null && numbering.isProven());
    }

    /** Without acknowledgements there are no retries, and so no need for sequence numbers. */
    private boolean isFireAndForget() {
        return shared.config().acks() == Acks.NONE;
    }

    private void transmit(ProducerBatch batch) {
        OptionalInt attempt = queue.begin(batch);
        if (attempt.isEmpty()) {
            return;
        }
        if (queue.isAlone()) {
            target = shared.cluster().leader(partition).orElse(null);
        }
        Optional<Failure> failure = prepare(batch);
        Leader leader = target;
        if (failure.isPresent() || leader == null) {
            Failure why = failure.orElse(Failure.of(ErrorCode.NO_LEADER, partition + " currently has no leader"));
            queue.answered(batch, attempt.getAsInt(), AppendOutcome.Failed.definite(why));
            return;
        }
        submit(batch, attempt.getAsInt(), leader);
    }

    private Optional<Failure> prepare(ProducerBatch batch) {
        if (batch.deadline().passed()) {
            Failure unsent = Failure.of(ErrorCode.TIMEOUT, "timed out waiting for earlier batches");
            return Optional.of(lastFailure == null ? unsent : lastFailure);
        }
        try {
            number(batch);
            return Optional.empty();
        } catch (RequestException e) {
            return Optional.of(e.failure());
        }
    }

    private void number(ProducerBatch batch) {
        if (isFireAndForget() || batch.isNumbered()) {
            return;
        }
        if (numbering == null) {
            numbering = new SequenceNumbers(
                    shared.ids(),
                    () -> shared.cluster().known(partition.topic()).map(TopicView::id),
                    shared.transaction().isPresent());
        }
        if (numbering.isBroken()) {
            numbering.renew(); // nothing is in flight, because a broken sequence is not pipelined
        }
        numbering.number(batch);
    }

    private void submit(ProducerBatch batch, int attempt, Leader leader) {
        Duration timeout = batch.deadline().remaining(shared.requestTimeout());
        Produce request = new Produce(
                partition.topic(),
                Optional.empty(),
                partition.partition(),
                shared.config().acks(),
                batch.copy(),
                timeout,
                shared.transaction());
        var _ = shared.cluster()
                .connections()
                .send(leader.address(), request, timeout.plus(ANSWER_GRACE))
                .whenComplete((result, failure) -> queue.answered(batch, attempt, answer(result, failure)));
    }

    private static AppendOutcome answer(Produce.@Nullable Result result, @Nullable Throwable failure) {
        if (result != null) {
            return new AppendOutcome.Appended(result.baseOffset(), result.appendTime());
        }
        Failure why = Blocking.asRequestException(failure == null ? new IllegalStateException() : failure)
                .failure();
        return new AppendOutcome.Failed(why, Outcomes.mayHaveHappened(why.code()));
    }

    private void acknowledge(ProducerBatch batch, AppendOutcome.Appended appended) {
        failures = 0;
        lastFailure = null;
        topicUnknownSince = 0;
        if (numbering != null) {
            numbering.acknowledged();
        }
        shared.budget().release(batch.charged());
        batch.succeed(partition, appended);
    }

    private void recover() {
        if (numbering != null) {
            numbering.failed();
        }
        Optional<ProducerBatch> oldest = queue.oldest();
        while (oldest.isPresent() && oldest.get().answer().orElse(null) instanceof AppendOutcome.Failed failed) {
            if (willRetry(oldest.get(), failed.why())) {
                return;
            }
            oldest = queue.oldest();
        }
    }

    /** Whether the batch will be resent, as opposed to having failed permanently. */
    private boolean willRetry(ProducerBatch batch, Failure failure) {
        BatchRecovery recovery = BatchRecovery.of(situation(batch, failure.code()));
        if (recovery == BatchRecovery.GIVE_UP) {
            giveUp(batch, failure);
            return false;
        }
        if (recovery != BatchRecovery.RETRY) {
            renumber(recovery);
        }
        findLeader(failure);
        return true;
    }

    private BatchRecovery.Situation situation(ProducerBatch batch, ErrorCode code) {
        long now = System.nanoTime();
        if (code != ErrorCode.UNKNOWN_TOPIC) {
            topicUnknownSince = 0;
        } else if (topicUnknownSince == 0) {
            topicUnknownSince = now;
        }
        return new BatchRecovery.Situation(
                code,
                shared.config().acks(),
                batch.deadline().passed(),
                topicUnknownSince != 0 && now - topicUnknownSince > TOPIC_GONE_NANOS,
                batch.isUncertain(),
                numbering != null && numbering.isForOldTopic(batch),
                numbering != null && numbering.isBroken(),
                code == ErrorCode.OUT_OF_ORDER_SEQUENCE ? batch.refused() : 0,
                shared.transaction().isPresent());
    }

    private void giveUp(ProducerBatch batch, Failure failure) {
        queue.removeOldest();
        if (numbering != null && batch.isNumbered()) {
            numbering.leftGap();
        }
        if (target != null && Outcomes.needsRerouting(failure.code())) {
            shared.cluster().failed(partition, target, failure);
            shared.cluster().refreshInBackground(); // for the next batch
        }
        settle(batch, SendFailures.of(partition, batch, failure, target));
    }

    private void settle(ProducerBatch batch, RuntimeException failure) {
        shared.budget().release(batch.charged());
        batch.fail(failure);
    }

    private void renumber(BatchRecovery recovery) {
        if (numbering == null) {
            return;
        }
        try {
            if (recovery == BatchRecovery.REPLACE) {
                numbering.replace();
            } else {
                numbering.renew();
            }
            queue.sentBefore().forEach(numbering::number);
        } catch (RequestException e) {
            failures++; // the batch is rejected again, and then retried
        }
    }

    /** Looks up the current leader, and backs off unless it has changed. */
    private void findLeader(Failure failure) {
        failures++;
        lastFailure = failure;
        Leader asked = target;
        if (asked != null) {
            shared.cluster().failed(partition, asked, failure);
        }
        boolean isHinted = failure.leader().isPresent() && failures <= MAX_HINTS;
        if (!isHinted && Outcomes.needsRerouting(failure.code())) {
            shared.cluster().refresh();
        }
        boolean isNews = shared.cluster()
                .leader(partition)
                .filter(now -> asked == null || now.differsFrom(asked))
                .filter(now -> !now.hinted() || failures <= MAX_HINTS)
                .isPresent();
        if (!isNews) {
            Blocking.pause(shared.backoff().nanosAfter(failures), "the leader of " + partition);
        }
    }

    /** An isolated leader does not respond, so its requests are abandoned as soon as another leader is known. */
    private void checkLeader() {
        shared.cluster().refresh();
        Leader asked = target;
        if (asked == null) {
            return;
        }
        Optional<Leader> other = shared.cluster().leader(partition).filter(now -> now.differsFrom(asked));
        if (other.isPresent()) {
            Failure why = Failure.of(
                    ErrorCode.TIMEOUT, asked.address() + " did not respond, and another broker is now the leader");
            queue.abandon(new AppendOutcome.Failed(why, true));
        }
    }
}
