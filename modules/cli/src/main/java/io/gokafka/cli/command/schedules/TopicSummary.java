package io.gokafka.cli.command.schedules;

import io.gokafka.api.record.ScheduledRecords;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ListSchedules;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SchedulePage;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.OperationTimeoutException;
import java.util.List;
import java.util.Optional;

/**
 * One row in the list of schedule topics.
 *
 * @param page empty if the topic could not be read, in which case {@code problems} has the cause
 * @param hasFailed whether that cause is anything other than a missing permission
 */
record TopicSummary(String name, String target, Optional<SchedulePage> page, List<String> problems, boolean hasFailed) {
    /** An unreadable topic does not hide the others. */
    static TopicSummary read(GokafkaClient client, Metadata.Topic topic) {
        String target = ScheduledRecords.targetOf(topic.configs()).orElseThrow();
        try {
            SchedulePage page = client.schedules().list(topic.name(), 1);
            return new TopicSummary(topic.name(), target, Optional.of(page), page.problems(), false);
        } catch (RequestException | OperationTimeoutException e) {
            boolean isDenied = e instanceof RequestException rejection && rejection.code() == ErrorCode.TOPIC_DENIED;
            return new TopicSummary(
                    topic.name(),
                    target,
                    Optional.empty(),
                    List.of("cannot read the topic: " + e.getMessage()),
                    !isDenied);
        }
    }

    /** In epoch milliseconds. */
    Optional<Long> nextDue() {
        return page.flatMap(found -> found.schedules().stream().findFirst()).map(ListSchedules.Schedule::deliverAt);
    }
}
