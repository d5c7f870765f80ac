package io.gokafka.simulation.kafka;

import io.gokafka.api.request.Settlement.Outcome;
import io.gokafka.simulation.check.ClientHistory;
import io.gokafka.simulation.kafka.ReceiptClient.Held;
import io.gokafka.simulation.kafka.ReceiptClient.Received;
import io.gokafka.simulation.kafka.ReceiptClient.Verdict;
import io.gokafka.simulation.runtime.Story;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A sessionless worker. It settles jobs with every outcome, alone or as part of its next receive, and retries until it knows the result.
 * Now and then it cancels a receive, extends its locks, stalls beyond them, abandons its jobs, or uses an old receipt again.
 */
public final class ReceiptWorker extends Application {
    /** Zero is the queue's lock duration. The longest outlasts an election. */
    private static final List<Duration> LOCKS =
            List.of(Duration.ZERO, Duration.ofSeconds(1), Duration.ofSeconds(2), Duration.ofSeconds(8));

    private static final List<Duration> WAITS = List.of(Duration.ZERO, Duration.ofMillis(400), Duration.ofSeconds(1));
    private static final int MAX_RECEIVES_PER_STEP = 3;
    private static final int MAX_OLD_RECEIPTS = 20;

    private final QueueWorker.Queue queue;
    private final ReceiptClient client;
    private final List<Verdict> old = new ArrayList<>();
    private List<Verdict> unsettled = List.of();

    /** A worker that has not started. */
    public ReceiptWorker(
            String name, Dialer dialer, ClientHistory history, QueueWorker.Queue queue, LeaderTerms terms) {
        super(name, Library.JAVA, dialer, history);
        this.queue = queue;
        client = new ReceiptClient(name, dialer, queue, terms);
    }

    @Override
    boolean step() throws InterruptedException {
        if (!old.isEmpty() && blunders(2)) {
            reuse(any(old));
        }
        boolean isServed = false;
        for (int i = chance.below(MAX_RECEIVES_PER_STEP); i >= 0; i--) {
            isServed |= work();
        }
        if (!unsettled.isEmpty()) {
            unsettled = client.settle(unsettled);
        }
        return isServed;
    }

    private boolean work() throws InterruptedException {
        Duration lock = any(LOCKS);
        Duration wait = any(WAITS);
        Duration timeout =
                blunders(8) ? upTo(Duration.ofMillis(400 >> chance.below(8))) : wait.plus(Session.REQUEST_TIMEOUT);
        Received received = client.receive(unsettled, 1 + chance.below(queue.maxRecords()), wait, lock, timeout);
        unsettled = received.unsettled();
        List<Held> jobs = received.jobs();
        jobs.forEach(job -> history.delivered(job.delivery()));
        if (jobs.isEmpty()) {
            return received.isServed();
        }
        List<Verdict> verdicts =
                jobs.stream().map(job -> new Verdict(job, decide(job))).toList();
        if (blunders(14)) {
            Story.tell(() -> "abandons its jobs");
        } else {
            process(jobs, client.orDefault(lock));
            unsettled = verdicts;
        }
        verdicts.forEach(this::remember);
        return true;
    }

    private void process(List<Held> jobs, Duration lock) throws InterruptedException {
        if (blunders(14)) {
            Story.tell(() -> "stalls");
            Thread.sleep(lock.multipliedBy(9).dividedBy(10).plus(upTo(lock.dividedBy(2))));
        } else if (blunders(5)) {
            for (int i = chance.below(3); i >= 0; i--) {
                Thread.sleep(upTo(Duration.ofSeconds(1)));
                client.extend(jobs, any(LOCKS));
            }
            Thread.sleep(upTo(Duration.ofSeconds(2)));
        } else {
            Thread.sleep(upTo(Duration.ofMillis(100 >> chance.below(6))));
        }
    }

    private Outcome decide(Held job) {
        if (blunders(QueueWorker.isPoison(job.delivery()) ? 1 : 8)) {
            return Outcome.RELEASE;
        }
        if (blunders(10)) {
            return Outcome.RETURN;
        }
        return blunders(12) ? Outcome.REJECT : Outcome.ACCEPT;
    }

    /** Replaces a random receipt, so a few of them get very old. */
    private void remember(Verdict verdict) {
        if (old.size() < MAX_OLD_RECEIPTS) {
            old.add(verdict);
        } else {
            old.set(chance.below(old.size()), verdict);
        }
    }

    private void reuse(Verdict verdict) throws InterruptedException {
        if (chance.below(5) == 0) {
            client.extend(List.of(verdict.job()), any(LOCKS));
        } else if (verdict.job().delivery().isConfirmed() && chance.below(4) == 0) {
            var _ = client.settle(List.of(new Verdict(verdict.job(), any(List.of(Outcome.values())))));
        } else {
            var _ = client.settle(List.of(verdict));
        }
    }

    private Duration upTo(Duration max) {
        return Duration.ofNanos(chance.between(0, max.toNanos()));
    }

    private <T> T any(List<T> values) {
        return values.get(chance.below(values.size()));
    }
}
