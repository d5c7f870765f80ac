package io.gokafka.simulation.cluster;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.AcknowledgeType;
import io.gokafka.api.request.AlterGroupConfig;
import io.gokafka.api.request.AlterShareOffsets;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.DescribeShareOffsets;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.QueueFigures;
import io.gokafka.api.request.RequestException;
import io.gokafka.kit.queue.Allowance;
import io.gokafka.kit.queue.JobKeys;
import io.gokafka.kit.queue.QueueChecker;
import io.gokafka.kit.queue.QueueHistory;
import io.gokafka.kit.queue.QueueHistory.Counters;
import io.gokafka.kit.queue.QueueHistory.Job;
import io.gokafka.kit.queue.QueueHistory.Letter;
import io.gokafka.kit.queue.QueueSettings;
import io.gokafka.simulation.QueueMode;
import io.gokafka.simulation.check.ClientHistory;
import io.gokafka.simulation.check.ExactlyOnce;
import io.gokafka.simulation.check.Stored;
import io.gokafka.simulation.invariant.Violation;
import io.gokafka.simulation.kafka.Application;
import io.gokafka.simulation.kafka.Fetcher;
import io.gokafka.simulation.kafka.IdempotentWriter;
import io.gokafka.simulation.kafka.LedgerWriter;
import io.gokafka.simulation.kafka.Library;
import io.gokafka.simulation.kafka.QueueWorker;
import io.gokafka.simulation.kafka.ReceiptWorker;
import io.gokafka.simulation.runtime.Story;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** A topic with plain and transactional records, the workers of a share group with {@code read_committed}, and the group's dead-letter topic. */
final class QueueWorkload {
    private static final String GROUP = "workers";
    private static final String TOPIC = "jobs";
    private static final List<TopicPartition> JOBS =
            List.of(new TopicPartition(TOPIC, 0), new TopicPartition(TOPIC, 1));
    private static final TopicPartition DEAD_LETTERS = new TopicPartition("dlq.jobs", 0);
    private static final String DELAY = "delivery.delay.ms";
    private static final Duration WRITERS_PAUSE = Duration.ofMillis(900);
    private static final Duration WORKERS_PAUSE = Duration.ofMillis(200);
    private static final Duration TO_READ_ALL = Duration.ofMinutes(2);
    private static final Duration TO_COMPACT = Duration.ofSeconds(5);

    private static final int LARGE_BATCH_RECORDS = 500;

    /** How many workers use Kafka's protocol, and how many use receipts. */
    record Workers(int withSession, int sessionless) {}

    private final Cluster cluster;
    private final QueueMode mode;
    private final Workers mix;
    private final Optional<JobKeys> keys;
    private final ClientHistory history;
    private final Map<String, String> settings = new TreeMap<>();
    private final List<Application> writers;
    private final List<Application> workers = new ArrayList<>();
    private final Set<Allowance> allowances = EnumSet.of(Allowance.LOST_DELIVERIES, Allowance.REPEATED_DEATHS);
    private final Fetcher auditor;

    QueueWorkload(Cluster cluster, QueueMode mode, Workers mix) {
        this.cluster = cluster;
        this.mode = mode;
        this.mix = mix;
        boolean isLarge = mode == QueueMode.LARGE;
        keys = keysOf(mode, cluster.scenario().isCompacted());
        history = keys.map(each -> new ClientHistory(each::of)).orElseGet(ClientHistory::new);
        // Only a lock that outlasts an election shows whether the next leader keeps the lock.
        int lockMillis = cluster.any(mode == QueueMode.ORDERED ? List.of(300, 2_000, 6_000) : List.of(300, 800, 2_000));
        int pauseMillis = cluster.any(List.of(0, 50, 300));
        int deliveryLimit = cluster.any(List.of(2, 3, 5));
        settings.put("share.queue.topics", TOPIC);
        settings.put("share.auto.offset.reset", "earliest");
        settings.put("share.isolation.level", "read_committed");
        settings.put("share.record.lock.duration.ms", String.valueOf(lockMillis));
        settings.put("share.delivery.count.limit", String.valueOf(deliveryLimit));
        settings.put("share.retry.backoff.ms", String.valueOf(pauseMillis));
        settings.put("share.retry.backoff.max.ms", "1000");
        // A dead letter is known by its copied value, which a removed job lacks.
        boolean hasDeadLetters = cluster.any(List.of(true, true, true, false)) && !removesJobs();
        settings.put("errors.deadletterqueue.topic.name", hasDeadLetters ? DEAD_LETTERS.topic() : "");
        settings.put("errors.deadletterqueue.copy.record.enable", "true");
        if (cluster.scenario().faults().contains(Fault.CLOCK_JUMP)) {
            allowances.add(Allowance.CLOCK_JUMPS);
        }
        if (cluster.scenario().isCompacted()) {
            allowances.add(Allowance.REMOVED_MARKERS);
        }
        if (removesJobs()) {
            allowances.add(Allowance.UNSEEN_JOBS);
        }

        auditor = new Fetcher(Library.JAVA, cluster.newClientNode());
        writers = List.of(
                new IdempotentWriter(
                        "writer",
                        Library.JAVA,
                        cluster.newClientNode(),
                        history,
                        JOBS.getFirst(),
                        isLarge ? LARGE_BATCH_RECORDS : 2),
                new LedgerWriter(
                        "ledger",
                        cluster.any(List.of(Library.values())),
                        cluster.newClientNode(),
                        history,
                        cluster.scenario().transactionTimeout(),
                        JOBS));
        QueueWorker.Queue queue = new QueueWorker.Queue(
                GROUP, TOPIC, JOBS.size(), Duration.ofMillis(lockMillis), isLarge ? LARGE_BATCH_RECORDS : 12);
        for (int i = 1; i <= mix.withSession; i++) {
            workers.add(new QueueWorker("worker" + i, cluster.newClientNode(), history, queue, cluster::leaderTerm));
        }
        for (int i = 1; i <= mix.sessionless; i++) {
            workers.add(
                    new ReceiptWorker("receiver" + i, cluster.newClientNode(), history, queue, cluster::leaderTerm));
        }
    }

    private static Optional<JobKeys> keysOf(QueueMode mode, boolean isCompacted) {
        return switch (mode) {
            case UNORDERED -> Optional.empty();
            case ORDERED, CONTROL -> Optional.of(new JobKeys(12, 4, isCompacted));
            case LARGE -> Optional.of(new JobKeys(1_000, 100, isCompacted));
        };
    }

    private boolean removesJobs() {
        return keys.filter(JobKeys::isCompacted).isPresent();
    }

    private QueueSettings promised() {
        QueueSettings unordered = new QueueSettings(settings, Map.of());
        return keys.isPresent() ? unordered.orderedByKey() : unordered;
    }

    void start(Operator operator) throws InterruptedException {
        operator.createTopic(
                TOPIC,
                JOBS.size(),
                cluster.scenario().isCompacted()
                        ? Map.of("cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0.1")
                        : Map.of("retention.ms", "-1"));
        operator.createTopic(
                DEAD_LETTERS.topic(),
                1,
                Map.of(
                        "retention.ms",
                        "-1",
                        "errors.deadletterqueue.group.enable",
                        "true",
                        "message.timestamp.type",
                        "LogAppendTime",
                        DELAY,
                        "1h"));
        // The lowered delay has to pass through the metadata's snapshots and failovers.
        operator.insist(
                new AlterTopicConfig(
                        DEAD_LETTERS.topic(),
                        List.of(new AlterTopicConfig.Change(
                                DELAY, AlterTopicConfig.Operation.DELETE, Optional.empty())),
                        false,
                        false),
                ErrorCode.INVALID_CONFIG);
        Map<String, String> sent =
                mode == QueueMode.CONTROL ? settings : promised().group();
        List<AlterTopicConfig.Change> changes = sent.entrySet().stream()
                .map(each -> new AlterTopicConfig.Change(
                        each.getKey(), AlterTopicConfig.Operation.SET, Optional.of(each.getValue())))
                .toList();
        operator.insist(new AlterGroupConfig(GROUP, changes, false, false), ErrorCode.INVALID_CONFIG);
        if (mix.sessionless > 0) { // as "queues create" does; only a member creates the group by itself
            var _ = operator.answer(new FindCoordinator(GROUP)); // creates the topic of the groups
            operator.insist(new AlterShareOffsets(GROUP, Map.of()), ErrorCode.GROUP_NOT_EMPTY);
        }
        writers.forEach(writer -> writer.start(WRITERS_PAUSE));
        workers.forEach(worker -> worker.start(WORKERS_PAUSE));
    }

    /** Each list is served when one of its applications is. */
    List<List<Application>> services() {
        return List.of(List.of(writers.getFirst()), List.of(writers.getLast()), workers);
    }

    /**
     * Lets the workers go on without mistakes until so many jobs are accepted.
     *
     * @param enoughJobs the plain writer stops when so many jobs are committed, which bounds the backlog
     */
    void workUntil(int acceptedJobs, int enoughJobs) throws InterruptedException {
        if (history.acknowledged().size() >= enoughJobs) {
            writers.getFirst().stop();
        }
        workers.forEach(Application::beCareful);
        BrokersRun.await(() -> accepted() >= acceptedJobs
                ? Optional.empty()
                : Optional.of("fewer than " + acceptedJobs + " jobs are accepted"));
        workers.forEach(Application::beCareless);
    }

    /** Stops the writers, lets the workers finish all records, and checks the rules. */
    void finish(Operator operator) throws InterruptedException {
        writers.forEach(Application::beCareful);
        workers.forEach(Application::beCareful);
        stop(writers);
        Map<TopicPartition, List<Stored>> logs = readJobs();
        if (!removesJobs()) {
            ExactlyOnce.check(history, logs, Map.of());
        }
        BrokersRun.await(() -> unfinished(operator, logs));
        stop(workers);
        if (removesJobs()) {
            // A job may have expired since the first read, or under a leader that has compacted earlier.
            Thread.sleep(TO_COMPACT);
            logs.putAll(readJobs());
        }
        List<Letter> letters = readAll(DEAD_LETTERS).stream()
                .map(each -> Letter.withCopyOf(each.value()))
                .toList();
        List<Job> jobs = new ArrayList<>();
        logs.forEach((partition, log) ->
                log.forEach(each -> jobs.add(Job.stored(each.value(), partition.partition(), each.offset(), 0))));
        List<Job> all = keys.map(each -> each.jobs(jobs, history.deliveries())).orElse(jobs);
        check(all, letters, List.of()).ifPresent(violation -> {
            throw new Violation(violation);
        });
        BrokersRun.await(() -> violation(operator, all, letters));
    }

    private Optional<String> check(List<Job> jobs, List<Letter> letters, List<Counters> counters) {
        QueueChecker checker = new QueueChecker(
                new QueueHistory(promised(), allowances, jobs, history.deliveries(), letters, counters, List.of()));
        if (keys.isPresent() && counters.isEmpty()) {
            Story.tell(checker::summary);
        }
        return mode == QueueMode.CONTROL
                ? checker.faultsOfControl().stream().findFirst()
                : checker.violations().stream().findFirst().map(Object::toString);
    }

    /** Is asked repeatedly, because the counters are unknown during an election. */
    private Optional<String> violation(Operator operator, List<Job> jobs, List<Letter> letters)
            throws InterruptedException {
        try {
            List<Counters> counters = figures(operator).stream()
                    .filter(each -> each.startOffset() >= 0
                            || jobs.stream().anyMatch(job -> job.partition() == each.partition()))
                    .map(each -> Counters.of(each, each.term()))
                    .toList();
            return check(jobs, letters, counters);
        } catch (RequestException e) {
            return Optional.of("the group's figures are not told: " + e.getMessage());
        }
    }

    private static void stop(List<Application> applications) throws InterruptedException {
        applications.forEach(Application::stop);
        BrokersRun.await(() -> applications.stream()
                .filter(each -> !each.hasEnded())
                .findFirst()
                .map(each -> each + " does not get its answers"));
    }

    private Map<TopicPartition, List<Stored>> readJobs() throws InterruptedException {
        Map<TopicPartition, List<Stored>> logs = new LinkedHashMap<>();
        for (TopicPartition partition : JOBS) {
            logs.put(partition, readAll(partition));
        }
        return logs;
    }

    private List<Stored> readAll(TopicPartition partition) throws InterruptedException {
        return Workload.readAll(auditor, partition, System.nanoTime() + TO_READ_ALL.toNanos());
    }

    /** Names a partition in which the group's start offset has not passed the last record. */
    private static Optional<String> unfinished(Operator operator, Map<TopicPartition, List<Stored>> logs)
            throws InterruptedException {
        List<QueueFigures> stats;
        try {
            stats = figures(operator);
        } catch (RequestException e) {
            return Optional.of("the group's offsets are not told: " + e.getMessage());
        }
        return stats.stream()
                .filter(each -> logs.getOrDefault(JOBS.get(each.partition()), List.of()).stream()
                        .anyMatch(record -> record.offset() >= each.startOffset()))
                .findFirst()
                .map(each -> "the workers do not finish their records: " + each);
    }

    private static List<QueueFigures> figures(Operator operator) throws InterruptedException {
        return operator.askCoordinator(new DescribeShareOffsets(GROUP, Optional.of(JOBS)))
                .partitions();
    }

    /** How many accepts the brokers have confirmed. */
    long accepted() {
        return history.deliveries().stream()
                .filter(each -> each.isConfirmed(AcknowledgeType.ACCEPT))
                .count();
    }

    @Override
    public String toString() {
        return settings.toString();
    }
}
