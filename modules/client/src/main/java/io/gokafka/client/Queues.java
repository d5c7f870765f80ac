package io.gokafka.client;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.AlterShareOffsets;
import io.gokafka.api.request.DeleteShareOffsets;
import io.gokafka.api.request.DescribeQueues;
import io.gokafka.api.request.DescribeShareOffsets;
import io.gokafka.api.request.ExtendJobs;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Job;
import io.gokafka.api.request.QueueFigures;
import io.gokafka.api.request.ReceiptFailure;
import io.gokafka.api.request.ReceiveJobs;
import io.gokafka.api.request.SettleJobs;
import io.gokafka.api.request.Settlement;
import io.gokafka.client.cluster.Caller;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Receives and settles jobs, and manages share groups. {@link Groups} lists, describes and deletes share groups, and changes their settings. Every method blocks, and
 * fails with {@link io.gokafka.api.request.RequestException} or {@link OperationTimeoutException}.
 *
 * <p><b>Threading.</b> Thread-safe.
 *
 * {@snippet :
 * void work(GokafkaClient client) {
 *     while (true) {
 *         for (Job job : client.queues().receive("billing", 1, Duration.ofSeconds(20))) {
 *             System.out.println(job.record().offset());
 *             client.queues().settle("billing", Settlement.of(job, Settlement.Outcome.ACCEPT));
 *         }
 *     }
 * }
 *
 * long waiting(GokafkaClient client) {
 *     return client.queues().figures("billing").stream().mapToLong(QueueFigures::waiting).sum();
 * }
 * }
 */
public final class Queues {
    private final GokafkaClient client;
    private final Caller caller;
    private final JobCalls jobs;

    Queues(GokafkaClient client, Caller caller) {
        this.client = client;
        this.caller = caller;
        this.jobs = new JobCalls(caller);
    }

    /**
     * Locks and returns jobs for the queue's lock duration, as {@link #receive(ReceiveJobs)} does. Ask only for as many as you can start
     * right away, because all their locks run from now.
     *
     * @param maxJobs 1 to {@link ReceiveJobs#MAX_JOBS}
     * @param maxWait how long to wait for the first job, up to {@link ReceiveJobs#MAX_WAIT}
     * @return empty if the wait ended without a job
     */
    public List<Job> receive(String queue, int maxJobs, Duration maxWait) {
        return receive(new ReceiveJobs(queue, maxJobs, maxWait, Duration.ZERO, List.of()))
                .jobs();
    }

    /**
     * Locks and returns jobs, without joining the group. It fails over between brokers, and may take the operation timeout in addition to
     * the wait. Interrupting the thread cancels the request; a job whose response was already in transit is redelivered when its lock
     * expires.
     *
     * @throws IllegalArgumentException if the wait is out of range
     * @throws io.gokafka.api.request.RequestException with code {@code UNKNOWN_GROUP} if there is no such queue
     */
    public ReceiveJobs.Result receive(ReceiveJobs request) {
        return jobs.receive(request);
    }

    /**
     * Extends the locks of received jobs, as described in {@link ExtendJobs}.
     *
     * @param lock how long the jobs stay locked from now; zero for the queue's lock duration
     * @return the receipts that failed, as for {@link #settle(String, List)}
     */
    public List<ReceiptFailure> extend(String queue, List<String> receipts, Duration lock) {
        return jobs.extend(queue, receipts, lock);
    }

    /**
     * Settles one received job. After a timeout or a retriable error the outcome is unknown, and the call is safe to repeat.
     *
     * @throws io.gokafka.api.request.RequestException with code {@code INVALID_RECORD_STATE} if the worker no longer holds the job
     */
    public void settle(String queue, Settlement settlement) {
        throwFirst(settle(queue, List.of(settlement)).stream()
                .map(ReceiptFailure::failure)
                .toList());
    }

    /**
     * Settles received jobs, as described in {@link SettleJobs}. Receipts whose outcome is unknown are sent again until the operation
     * timeout.
     *
     * @return the receipts that failed, in request order. A retriable code means that the outcome is still unknown
     */
    public List<ReceiptFailure> settle(String queue, List<Settlement> settlements) {
        return jobs.settle(queue, settlements);
    }

    /** A share group's progress in each partition that it has used; empty if the group does not exist. */
    public List<QueueFigures> figures(String group) {
        return caller.ask(new DescribeShareOffsets(group, Optional.empty())).partitions();
    }

    /** The statistics of all share groups, sorted by group, topic and partition. Every reachable broker is asked. */
    public List<QueueFigures> figures() {
        return caller.askAllBrokers(new DescribeQueues(0)).stream()
                .flatMap(result -> result.partitions().stream())
                .sorted(Comparator.comparing(QueueFigures::group)
                        .thenComparing(QueueFigures::topic)
                        .thenComparingInt(QueueFigures::partition))
                .toList();
    }

    /**
     * Resets the start offsets of an empty share group, discarding its acknowledgements and delivery counts in these partitions. The group
     * is created if it does not exist.
     *
     * @param offsets the first offset to deliver in each partition, 0 or more
     * @throws io.gokafka.api.request.RequestException with code {@code GROUP_NOT_EMPTY} if the group has members, or with {@code
     *     UNKNOWN_TOPIC} or {@code UNKNOWN_PARTITION} if a partition does not exist, in which case the other offsets are still set
     */
    public void reset(String group, Map<TopicPartition, Long> offsets) {
        throwFirst(caller.ask(new AlterShareOffsets(group, offsets)).failures().values());
    }

    /**
     * Deletes an empty share group's progress in a topic.
     *
     * @throws io.gokafka.api.request.RequestException with code {@code GROUP_NOT_EMPTY}, {@code UNKNOWN_GROUP} or {@code UNKNOWN_TOPIC}
     */
    public void deleteOffsets(String group, String topic) {
        throwFirst(caller.ask(new DeleteShareOffsets(group, List.of(topic)))
                .failures()
                .values());
    }

    /**
     * Redrives a group's dead letters, as described in {@link Redrive}. It blocks for as long as that takes, and can be called again after
     * a failure.
     *
     * @throws io.gokafka.api.request.RequestException with code {@code INVALID_REQUEST} if the group has no dead-letter topic, or if the
     *     dead letters would reach other groups or name a topic that the group does not read; with code {@code RECORD_TOO_LARGE} if the
     *     target rejects a record
     * @throws ProducerFencedException if another redrive of the group has started
     */
    public Redrive.Result redrive(Redrive redrive) {
        return new RedriveRun(client, caller, redrive).run();
    }

    private static void throwFirst(Collection<Failure> failures) {
        failures.stream().findFirst().ifPresent(failure -> {
            throw failure.toException();
        });
    }
}
