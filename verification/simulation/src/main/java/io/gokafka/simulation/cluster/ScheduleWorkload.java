package io.gokafka.simulation.cluster;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ListSchedules;
import io.gokafka.api.request.RequestException;
import io.gokafka.kit.schedule.ScheduleHistory;
import io.gokafka.simulation.kafka.Application;
import io.gokafka.simulation.kafka.Fetcher;
import io.gokafka.simulation.kafka.Library;
import io.gokafka.simulation.kafka.ScheduleWriter;
import io.gokafka.simulation.kafka.TargetReader;
import io.gokafka.simulation.runtime.Story;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A schedule topic that is compacted eagerly, its writers, and the readers of its target. */
final class ScheduleWorkload {
    private static final String TARGET = "mails";
    private static final List<TopicPartition> MAILS =
            List.of(new TopicPartition(TARGET, 0), new TopicPartition(TARGET, 1));
    private static final Duration WRITERS_PAUSE = Duration.ofMillis(400);
    private static final Duration TO_READ_ALL = Duration.ofMinutes(2);
    private static final int KEYS_AT_ONCE = 100;

    private final Cluster cluster;
    private final Operator operator;
    private final ScheduleHistory history;
    private final List<ScheduleWriter> writers = new ArrayList<>();

    ScheduleWorkload(Cluster cluster, Operator operator, ScheduleHistory history) {
        this.cluster = cluster;
        this.operator = operator;
        this.history = history;
        writers.add(new ScheduleWriter("writer-j", Library.JAVA, cluster.newClientNode(), history));
        writers.add(new ScheduleWriter("writer-rd", Library.LIBRDKAFKA, cluster.newClientNode(), history));
    }

    /** Creates the topics, offers a number of keys, and starts the clients. */
    void start(int backlog) throws InterruptedException {
        operator.createTopic(TARGET, MAILS.size(), Map.of("retention.ms", "-1"));
        operator.createTopic(
                ScheduleWriter.TOPIC,
                ScheduleWriter.PARTITIONS,
                Map.of(
                        "cleanup.policy",
                        "compact",
                        "schedule.target",
                        TARGET,
                        "min.cleanable.dirty.ratio",
                        "0.01",
                        "segment.ms",
                        "1000",
                        "delete.retention.ms",
                        cluster.any(List.of("0", "200", "3000"))));
        MAILS.forEach(
                partition -> new TargetReader(cluster.newClientNode(), history, partition).start(Duration.ofMillis(1)));
        for (int keys = 0; keys < backlog; keys += KEYS_AT_ONCE) {
            cluster.any(writers).fill(KEYS_AT_ONCE);
        }
        writers.forEach(writer -> writer.start(WRITERS_PAUSE));
    }

    /** Whether a leader says that only a part of its records is in its memory. */
    boolean overflows() throws InterruptedException {
        return lists().stream().anyMatch(list -> list.problem().contains("only the earliest records fit"));
    }

    /** Stops the writers, and waits until the readers have all records that will ever be delivered. */
    void finish() throws InterruptedException {
        writers.forEach(Application::beCareful);
        writers.forEach(Application::stop);
        BrokersRun.await(() -> writers.stream()
                .filter(each -> !each.hasEnded())
                .findFirst()
                .map(each -> each + " does not get its answers"));
        BrokersRun.await(
                () -> history.missing(Long.MAX_VALUE).stream().findFirst().map(last -> last + " is not delivered"));
        BrokersRun.await(this::stillWaiting);
        Fetcher auditor = new Fetcher(Library.JAVA, cluster.newClientNode());
        List<String> stored = new ArrayList<>();
        for (TopicPartition partition : MAILS) {
            Workload.readAll(auditor, partition, System.nanoTime() + TO_READ_ALL.toNanos())
                    .forEach(record -> stored.add(record.value()));
        }
        Collections.sort(stored);
        BrokersRun.await(() -> history.deliveredValues().equals(stored)
                ? Optional.empty()
                : Optional.of("the readers' " + history.deliveredValues().size() + " records are not the target's "
                        + stored.size()));
    }

    private Optional<String> stillWaiting() throws InterruptedException {
        List<ListSchedules.Result> lists = lists();
        return lists.stream()
                                .filter(list ->
                                        list.waiting() == 0 && list.problem().isEmpty())
                                .count()
                        == ScheduleWriter.PARTITIONS
                ? Optional.empty()
                : Optional.of("records still wait: " + lists);
    }

    /** The answers of the partitions that have a leader. */
    private List<ListSchedules.Result> lists() throws InterruptedException {
        List<ListSchedules.Result> lists = new ArrayList<>();
        for (int partition = 0; partition < ScheduleWriter.PARTITIONS; partition++) {
            Optional<Machine> leader = leaderOf(partition);
            try {
                if (leader.isPresent()) {
                    lists.add(operator.ask(
                            leader.get(),
                            new ListSchedules(ScheduleWriter.TOPIC, partition, 0, 0, 1, Optional.empty())));
                }
            } catch (RequestException e) {
                Story.tell(() -> "no list: " + e.getMessage());
            }
        }
        return lists;
    }

    Optional<Machine> leaderOf(int partition) {
        TopicPartition name = new TopicPartition(ScheduleWriter.TOPIC, partition);
        return cluster.machines().stream()
                .filter(machine -> cluster.leaderTerm(
                                machine.address(Machine.KAFKA_PORT).host(), name)
                        .isPresent())
                .findFirst();
    }
}
