package io.gokafka.broker.feature.schedule;

import io.gokafka.broker.extension.FeatureMetrics;
import io.gokafka.broker.feature.schedule.delivery.ScheduleStatus;
import io.gokafka.broker.feature.schedule.delivery.Schedulers;
import io.gokafka.broker.http.Exposition;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Metrics and warnings for the partitions that this broker leads. Thread-safe and non-blocking. */
record ScheduleReports(Schedulers schedulers) implements FeatureMetrics {
    @Override
    public void writeTo(Exposition out, Collected cluster) {
        Map<String, List<ScheduleStatus>> topics = schedulers.statuses().stream()
                .filter(status -> !cluster.hidesTopic().test(status.partition().topic()))
                .collect(
                        Collectors.groupingBy(status -> status.partition().topic(), TreeMap::new, Collectors.toList()));
        out.gauge("gokafka_schedules_waiting", "Pending scheduled records in the partitions this broker leads.");
        topics.forEach((topic, all) ->
                out.add(all.stream().mapToLong(ScheduleStatus::waiting).sum(), "topic", topic));
        out.gauge(
                "gokafka_schedules_lateness_seconds",
                "How long the earliest pending record is overdue. 0 for a mirror topic.");
        topics.forEach((topic, all) -> out.add(
                all.stream()
                                .mapToLong(status -> status.lateness().toMillis())
                                .max()
                                .orElseThrow()
                        / 1000.0,
                "topic",
                topic));
        out.gauge(
                "gokafka_schedules_blocked",
                "1 while delivery needs operator action, for example because the target is missing or access is denied.");
        topics.forEach(
                (topic, all) -> out.add(all.stream().anyMatch(ScheduleStatus::isBlocked) ? 1 : 0, "topic", topic));
        out.counter(
                "gokafka_schedules_delivered_total",
                "Scheduled records delivered by this broker since it became leader.");
        topics.forEach((topic, all) -> all.forEach(status -> out.add(
                status.delivered(),
                "topic",
                topic,
                "partition",
                Integer.toString(status.partition().partition()))));
    }

    /** Names no topic, because the reader may not be allowed to see it. */
    List<String> warnings() {
        return schedulers.statuses().stream().anyMatch(ScheduleStatus::isBlocked)
                ? List.of(
                        "Scheduled records cannot be delivered. Run 'gokafka schedules list' to see which topics are affected and why.")
                : List.of();
    }
}
