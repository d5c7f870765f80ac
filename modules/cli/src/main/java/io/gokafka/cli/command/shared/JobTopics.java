package io.gokafka.cli.command.shared;

import io.gokafka.api.record.ScheduledRecords;
import io.gokafka.cli.error.CliException;
import java.util.Map;
import java.util.Optional;

/** Decides which topics a queue may take its jobs from. Pure. */
public final class JobTopics {
    private JobTopics() {}

    /** Throws {@link CliException} if these are a schedule topic's settings. */
    public static void check(String topic, Map<String, String> settings) {
        problem(topic, settings).ifPresent(problem -> {
            throw CliException.failed(problem);
        });
    }

    /** Why a topic with these settings cannot hold jobs, and what to do about it. */
    public static Optional<String> problem(String topic, Map<String, String> settings) {
        return ScheduledRecords.targetOf(settings)
                .map(target -> "topic " + topic
                        + " is a schedule topic, so a queue would receive jobs before they are due and treat tombstones as jobs; point the queue at the target topic "
                        + target);
    }
}
