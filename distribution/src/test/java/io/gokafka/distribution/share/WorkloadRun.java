package io.gokafka.distribution.share;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.distribution.fixture.Queue;
import io.gokafka.distribution.share.Workload.Job;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.jspecify.annotations.NullMarked;

/** Runs a {@link Workload} on a new queue, while nothing fails. */
@NullMarked
final class WorkloadRun {
    private final Queue queue;
    private final Workload workload;

    private WorkloadRun(Queue queue, Workload workload) {
        this.queue = queue;
        this.workload = workload;
    }

    /** Also asserts that no acknowledgment fails, and that an ordered queue runs each key's jobs in order. */
    static void assertEachJobRunsOnce(Kafka kafka, Workload workload, Function<Queue, Workers> start) {
        try (Queue queue = Queue.existing(kafka, Kafka.name("jobs"))) {
            WorkloadRun run = new WorkloadRun(queue, workload);
            run.createQueue();
            run.check(run.work(start));
        }
    }

    private void createQueue() {
        List<Integer> brokers =
                new ArrayList<>(Kafka.get(queue.admin.describeCluster().nodes()).stream()
                        .map(Node::id)
                        .limit(workload.brokers())
                        .toList());
        Map<Integer, List<Integer>> replicas = new HashMap<>();
        for (int partition = 0; partition < workload.partitions(); partition++) {
            replicas.put(partition, List.copyOf(brokers));
            Collections.rotate(brokers, 1);
        }
        Kafka.get(queue.admin
                .createTopics(List.of(new NewTopic(queue.name, replicas)))
                .all());
        if (workload.isOrdered()) {
            queue.kafka.cluster().run("queues", "create", queue.name, "--ordered-by-key");
        } else {
            queue.kafka.cluster().run("queues", "create", queue.name);
        }
        queue.set("share.record.lock.duration.ms", Long.toString(workload.lock().toMillis()));
    }

    private List<String> work(Function<Queue, Workers> start) {
        if (workload.isBacklog()) {
            produce();
        }
        Workers workers = start.apply(queue);
        try (workers) {
            if (!workload.isBacklog()) {
                Await.until(
                        () -> "all workers have joined; they logged " + workers.log(),
                        Kafka.TIMEOUT,
                        () -> queue.describe().members().size() == workload.workers());
                produce();
            }
            Duration work = Duration.ofMillis(
                    workload.jobs().stream().mapToLong(Job::millis).sum());
            // More lines than jobs are a failure already, which check() explains.
            Await.until(
                    () -> "all jobs are finished; the workers logged " + workers.log(),
                    Kafka.TIMEOUT.plus(work),
                    () -> {
                        int surplus = workers.log().size() - workload.jobs().size();
                        return surplus > 0 || (surplus == 0 && hasNoLag());
                    });
        }
        return workers.log();
    }

    private void produce() {
        try (var producer = queue.kafka.producer()) {
            workload.jobs().stream()
                    .map(job -> producer.send(new ProducerRecord<>(queue.name, "key-" + job.key(), job.value())))
                    .toList()
                    .forEach(Kafka::get);
        }
    }

    private boolean hasNoLag() {
        var offsets = Kafka.get(queue.admin
                .listShareGroupOffsets(Map.of(queue.name, new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo(queue.name));
        return offsets.size() == workload.partitions()
                && offsets.values().stream().allMatch(each -> each.lag().orElse(-1L) == 0);
    }

    private void check(List<String> log) {
        Map<String, Job> jobs = workload.jobs().stream().collect(toMap(job -> "attempt 1: " + job.value(), job -> job));
        Set<String> missing = new HashSet<>(jobs.keySet());
        List<String> unexpected = new ArrayList<>();
        for (String line : log) {
            if (!missing.remove(line)) {
                unexpected.add(line);
            }
        }
        assertEquals(List.of(), unexpected, "repeats and errors with " + workload);
        assertEquals(Set.of(), missing, "jobs that never ran with " + workload);
        if (workload.isOrdered()) {
            assertEquals(
                    workload.jobs().stream().collect(groupingBy(Job::key)),
                    log.stream()
                            .map(line -> Objects.requireNonNull(jobs.get(line)))
                            .collect(groupingBy(Job::key)),
                    "the order of each key with " + workload);
        }
    }
}
