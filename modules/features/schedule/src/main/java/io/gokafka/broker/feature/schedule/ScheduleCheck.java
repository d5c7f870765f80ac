package io.gokafka.broker.feature.schedule;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.schedule.delivery.DeliveryServices;
import io.gokafka.broker.feature.schedule.delivery.Schedulers;
import io.gokafka.broker.feature.schedule.topic.ScheduleRules;
import io.gokafka.broker.feature.schedule.topic.Target;
import io.gokafka.broker.limit.StateLimit;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.partition.read.Decompression;
import io.gokafka.broker.partition.write.AppendCheck;
import io.gokafka.broker.topic.TopicConfig;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Checks the batches of schedule topics. Thread-safe. */
final class ScheduleCheck implements AppendCheck {

    /** Short, because a large compressed batch is checked on a thread that all topics share. */
    private static final Duration REGISTRY_TIMEOUT = Duration.ofSeconds(2);

    private final DeliveryServices services;
    private final Schedulers schedulers;
    private final StateLimit limit;
    private final RecentRejections rejections;

    ScheduleCheck(DeliveryServices services, Schedulers schedulers, StateLimit limit, RecentRejections rejections) {
        this.rejections = rejections;
        this.services = services;
        this.schedulers = schedulers;
        this.limit = limit;
    }

    @Override
    public void check(TopicPartition partition, TopicConfig config, RecordBatch batch, Duration timeout) {
        ClusterImage image = services.kernel().metadata().image();
        ClusterImage.Topic topic = image.topic(partition.topic())
                .orElseThrow(() ->
                        new RequestException(ErrorCode.UNKNOWN_TOPIC, "topic '" + partition.topic() + "' was deleted"));
        ScheduleRules rules = new ScheduleRules(
                partition,
                topic.partitionCount(),
                services.targets().find(image, topic.configs()),
                services.kernel().clock().millis(),
                Collections.min(List.of(timeout, REGISTRY_TIMEOUT)));

        try {
            int schedules = Decompression.withRecords(batch, rules::check);
            if (schedules > 0) {
                schedulers
                        .require(topic, partition.partition())
                        .waiting()
                        .checkRoom(batch, schedules)
                        .ifPresent(shortage -> {
                            throw limit.refusal(
                                    ErrorCode.STATE_LIMIT_REACHED, "new keys in " + partition, shortage, "slots");
                        });
            }
        } catch (RequestException e) {
            if (Target.REJECTIONS.contains(e.code())) {
                rejections.note(partition, e);
            }
            throw e;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new RequestException(ErrorCode.UNAVAILABLE, "the broker is shutting down; try again");
        }
    }
}
