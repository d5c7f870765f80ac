package io.gokafka.broker.feature.schedule;

import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.record.ScheduledRecords;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.CancelSchedule;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.ListSchedules;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.schedule.delivery.DeliveryServices;
import io.gokafka.broker.feature.schedule.delivery.ScheduleStatus;
import io.gokafka.broker.feature.schedule.delivery.Scheduler;
import io.gokafka.broker.feature.schedule.delivery.Schedulers;
import io.gokafka.broker.feature.schedule.index.PendingRecord;
import io.gokafka.broker.feature.schedule.index.PendingRecords;
import io.gokafka.broker.feature.schedule.index.ScheduleLog;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.request.Kernel;
import io.gokafka.broker.text.Printable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Handles {@link ListSchedules} and {@link CancelSchedule}. Thread-safe; blocks. */
record ScheduleHandlers(DeliveryServices services, Schedulers schedulers, RecentRejections rejections) {
    private static final Duration CANCEL_TIMEOUT = Duration.ofSeconds(10);

    ListSchedules.Result list(ListSchedules request) throws InterruptedException {
        if (request.limit() < 0 || request.limit() > ListSchedules.MAX_LIMIT) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "limit must be between 0 and " + ListSchedules.MAX_LIMIT + ", not " + request.limit());
        }
        ClusterImage.Topic topic = scheduleTopic(request.topic(), request.partition());
        Scheduler scheduler = provenLeader(topic, request.partition());
        PendingRecords.Listed page = request.key().isPresent()
                ? new PendingRecords.Listed(
                        scheduler.waiting().find(request.key().get()).record().stream()
                                .toList(),
                        false)
                : scheduler.waiting().list(request.fromTime(), request.fromOffset(), request.limit());
        ScheduleStatus status = scheduler.status();
        return new ListSchedules.Result(
                ScheduledRecords.targetOf(topic.configs()).orElseThrow(),
                status.waiting(),
                status.lateness(),
                status.problem(),
                describe(scheduler.log(), page.records()),
                page.hasMore(),
                rejections.of(status.partition()));
    }

    private List<ListSchedules.Schedule> describe(ScheduleLog log, List<PendingRecord> records) {
        try (var _ = services.reserve(records)) {
            Map<Long, Record> content = log.load(records);
            List<ListSchedules.Schedule> schedules = new ArrayList<>();
            for (PendingRecord waiting : records) {
                Record record = content.get(waiting.offset());
                if (record == null) {
                    throw new RequestException(
                            ErrorCode.UNAVAILABLE, "the records were compacted while being listed; try again");
                }
                schedules.add(new ListSchedules.Schedule(
                        Objects.requireNonNull(record.key()),
                        waiting.due(),
                        log.log().name().partition(),
                        waiting.offset(),
                        Objects.requireNonNull(record.value()).length));
            }
            return schedules;
        }
    }

    CancelSchedule.Result cancel(CancelSchedule request) throws InterruptedException {
        Kernel kernel = services.kernel();
        ClusterImage.Topic topic = scheduleTopic(request.topic(), request.partition());
        Scheduler scheduler = provenLeader(topic, request.partition());
        BooleanSupplier hasDelivered = scheduler.watchDeliveries();
        PendingRecords.Found found = scheduler.waiting().find(request.key());
        RecordBatch tombstone = RecordBatchBuilder.single(kernel.clock().millis(), request.key(), null, List.of());
        var _ = kernel.caller()
                .ask(
                        kernel.self(),
                        new Produce(
                                topic.name(),
                                Optional.of(topic.id()),
                                request.partition(),
                                Acks.ALL,
                                tombstone,
                                CANCEL_TIMEOUT),
                        CANCEL_TIMEOUT.multipliedBy(2));
        if (found.record().isEmpty()) {
            return new CancelSchedule.Result(
                    found.isCertain() ? CancelSchedule.Outcome.NOT_WAITING : CancelSchedule.Outcome.UNCERTAIN);
        }
        boolean wasInTime = found.record().get().due() > kernel.clock().millis()
                || (found.isCertain() && !hasDelivered.getAsBoolean());
        return new CancelSchedule.Result(
                wasInTime ? CancelSchedule.Outcome.CANCELLED : CancelSchedule.Outcome.UNCERTAIN);
    }

    /** A deposed leader would miss the latest records. Looking up the latest offset confirms leadership. */
    private Scheduler provenLeader(ClusterImage.Topic topic, int partition) {
        Scheduler scheduler = schedulers.require(topic, partition);
        var _ = scheduler.log().log().reader().offset(new ListOffsets.Query.Latest());
        return scheduler;
    }

    private ClusterImage.Topic scheduleTopic(String name, int partition) {
        ClusterImage image = services.kernel().metadata().image();
        ClusterImage.Topic topic = image.topic(name)
                .orElseThrow(() -> new RequestException(
                        ErrorCode.UNKNOWN_TOPIC,
                        "topic '" + Printable.text(name) + "' does not exist; see 'gokafka topics list'"));
        if (ScheduledRecords.targetOf(topic.configs()).isEmpty()) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "topic '" + name + "' has no schedule.target; specify the schedule topic, not its target");
        }
        if (partition < 0 || partition >= topic.partitionCount()) {
            throw new RequestException(
                    ErrorCode.UNKNOWN_PARTITION,
                    "topic '" + name + "' has no partition " + partition + " (valid range: 0 to "
                            + (topic.partitionCount() - 1) + ")");
        }
        image.refuseIfNotServed(topic);
        return topic;
    }
}
