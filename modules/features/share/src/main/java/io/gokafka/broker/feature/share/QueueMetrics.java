package io.gokafka.broker.feature.share;

import io.gokafka.api.request.KeyWaits;
import io.gokafka.api.request.QueueFigures;
import io.gokafka.api.request.QueueSummary;
import io.gokafka.broker.extension.FeatureMetrics;
import io.gokafka.broker.http.Exposition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Share group metrics, by group and topic. An unknown value has no sample. */
final class QueueMetrics {
    private record Row(String topic, QueueSummary sums, List<QueueFigures> partitions) {}

    private final List<Row> rows = new ArrayList<>();

    private QueueMetrics() {}

    static void writeTo(Exposition out, FeatureMetrics.Collected cluster) {
        QueueMetrics metrics = new QueueMetrics();
        cluster.queues().stream()
                .collect(Collectors.groupingBy(
                        each -> List.of(each.group(), each.topic()), LinkedHashMap::new, Collectors.toList()))
                .forEach((names, partitions) -> metrics.rows.add(new Row(
                        names.getLast(), QueueSummary.of(names.getFirst(), partitions, cluster.time()), partitions)));
        if (!metrics.rows.isEmpty()) {
            metrics.write(out);
        }
    }

    private void write(Exposition out) {
        add(out.gauge("gokafka_queue_waiting", "Records waiting to be delivered."), QueueSummary::waiting);
        add(out.gauge("gokafka_queue_in_flight", "Records currently held by workers."), QueueSummary::inFlight);
        add(
                out.gauge("gokafka_queue_oldest_age_seconds", "Age of the oldest unfinished record."),
                QueueSummary::oldestAgeSeconds);
        add(
                out.counter("gokafka_queue_retried_total", "Number of times a record was requeued for redelivery."),
                QueueSummary::retried);
        add(
                out.counter("gokafka_queue_dead_total", "Records that were rejected or reached the delivery limit."),
                QueueSummary::dead);
        add(
                out.gauge("gokafka_queue_dead_pending", "Dead records not yet written to the dead-letter topic."),
                QueueSummary::deadPending);
        add(
                out.gauge("gokafka_queue_delayed", "Records held back by the topic's delivery delay."),
                QueueSummary::delayed);
        add(
                out.counter("gokafka_queue_dropped_total", "Dead records dropped without a dead letter."),
                QueueSummary::dropped);
        add(
                out.counter("gokafka_queue_expired_total", "Records deleted before they were finished."),
                QueueSummary::expired);
        if (rows.stream().flatMap(row -> row.partitions().stream()).anyMatch(QueueFigures::orderedByKey)) {
            addRows(
                    out.gauge("gokafka_queue_blocked", "Records waiting for an earlier record with the same key."),
                    row -> QueueSummary.blocked(row.partitions()));
            addRows(
                    out.gauge("gokafka_queue_held_up", "1 if one key is blocking the other keys in a partition."),
                    row -> heldUp(row.partitions()));
        }
    }

    /** One partition is enough for a 1, so missing statistics never silence an alert. A 0 needs all partitions. */
    static OptionalLong heldUp(List<QueueFigures> partitions) {
        List<KeyWaits> known =
                partitions.stream().flatMap(each -> each.keyWaits().stream()).toList();
        if (known.stream().anyMatch(KeyWaits::holdsUpOthers)) {
            return OptionalLong.of(1);
        }
        return known.size() == partitions.size() ? OptionalLong.of(0) : OptionalLong.empty();
    }

    private void add(Exposition family, Function<QueueSummary, OptionalLong> figure) {
        addRows(family, row -> figure.apply(row.sums()));
    }

    private void addRows(Exposition family, Function<Row, OptionalLong> figure) {
        family.addEach(
                rows,
                row -> figure.apply(row)
                        .ifPresent(
                                value -> family.add(value, "group", row.sums().group(), "topic", row.topic())));
    }
}
